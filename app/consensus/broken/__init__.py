"""The planted bugs that Raft and Multi-Paxos share."""
