// The rules of Raft, for you to write. Figure 2 of https://raft.github.io/raft.pdf summarises them.
//
// Read raft_base.go first: it has the state, the messages and the methods that you call. Then replace each TODO.
package main

// Stage 1: elections

// observeTerm handles the term of a peer's message. It runs before the message's own handler.
//
// A higher term replaces this node's term. The node is then a follower, without a vote or a known leader.
func (r *Raft) observeTerm(term int) {
	// TODO: stage 1
}

// onElectionTimeout starts an election. It runs on a follower or candidate whose timer was not reset in time.
//
// Become a candidate in the next term, vote for yourself, and send RequestVote to each peer.
func (r *Raft) onElectionTimeout() {
	// TODO: stage 1
}

// onRequestVote responds with a Vote.
//
// Grant it only in the current term, to one candidate per term, and if isUpToDate agrees.
// Granting a vote resets the election timer.
func (r *Raft) onRequestVote(candidate string, request RequestVote) {
	// TODO: stage 1
}

// onVote counts a vote, which may be late or a duplicate.
//
// A candidate that a majority of all nodes has voted for in its current term becomes the leader, and calls
// startLeading. Heartbeats are then sent for you.
func (r *Raft) onVote(voter string, vote Vote) {
	// TODO: stage 1
}

// onAppendEntries responds with an AppendResult.
//
// Reject a request of an earlier term. Any other comes from the current leader: become its follower, set
// r.leader, reset the election timer, and respond with the result of storeEntries.
func (r *Raft) onAppendEntries(leader string, request AppendEntries) {
	// TODO: stage 1
}

// Stage 2: replication

// isUpToDate returns whether a candidate's log is recent enough for this node's vote.
//
// Compare the terms of the last entries, and if they are equal, their indexes. A tie is enough.
func (r *Raft) isUpToDate(request RequestVote) bool {
	return true // TODO: stage 2
}

// startLeading sets nextIndex and matchIndex for each peer. A new leader knows nothing about their logs.
func (r *Raft) startLeading() {
	// TODO: stage 2
}

// onCommand appends a client's command to the leader's log, and calls sendAppendEntries for each peer.
//
// The client gets its response when the entry is committed. Reads are commands too.
func (r *Raft) onCommand(command Command) {
	panic("onCommand is not written yet") // TODO: stage 2
}

// storeEntries copies the current leader's entries into the log, and follows its commit index.
//
// Fail unless the log has an entry at PrevLogIndex with the term PrevLogTerm. The MatchIndex of a
// failure can be commitIndex, because every leader has the committed entries.
//
// Requests can arrive out of order. So remove entries only from the first one whose term differs from the
// leader's, and never lower commitIndex. Commit no further than this request shows the logs to match.
func (r *Raft) storeEntries(request AppendEntries) AppendResult {
	return AppendResult{Term: r.currentTerm} // TODO: stage 2
}

// onAppendResult records a peer's progress, if this node still leads the term of the result.
//
// After a success, raise matchIndex and nextIndex, and call advanceCommit. After a failure, lower
// nextIndex, and send again only if that changed it. Otherwise duplicated results multiply.
func (r *Raft) onAppendResult(peer string, result AppendResult) {
	// TODO: stage 2
}

// advanceCommit raises the leader's commitIndex to the last entry that a majority of all nodes has.
//
// That entry must be of the current term. Older entries are committed only along with it.
func (r *Raft) advanceCommit() {
	// TODO: stage 2
}

// Stage 3: persistence

// load restores what finishStep saved. It runs at every start, before the first step.
//
// At the first start, the file r.statePath() does not exist.
func (r *Raft) load() {
	// TODO: stage 3
}

// finishStep saves the term, the vote and the log in r.statePath() if they have changed, and then calls flush.
//
// A message is a promise that must survive a crash, and a crash can lose whatever File.Sync has not written.
// To replace a file safely, write and sync another one, and rename it.
func (r *Raft) finishStep() {
	r.flush() // TODO: stage 3
}
