"""Mistakes that students make in the Raft tutorial, as edits of the solutions."""

from typing import NamedTuple

from tests.nodes.lab.stages import Edits


class Mistake(NamedTuple):
    """A mistake. `rule` is a pattern for the message of the stage's command."""

    stage: int
    rule: str
    python: Edits | None
    go: Edits | None


MISTAKES = {
    "votes-twice": Mistake(
        1,
        "One vote per term",
        {"self.voted_for in (None, candidate)": "True"},
        {'r.votedFor == "" || r.votedFor == candidate': "true"},
    ),
    "counts-duplicate-votes": Mistake(
        1,
        "One leader per term|each counted once",
        {"self.votes.add(voter)": "self.votes.add(len(self.votes))"},
        {"r.votes[voter] = true": "r.votes[string(rune(len(r.votes)))] = true"},
    ),
    "counts-stale-votes": Mistake(
        1,
        "One leader per term",
        {" and vote.term == self.current_term": ""},
        {" && vote.Term == r.currentTerm": ""},
    ),
    "keeps-leading-in-a-higher-term": Mistake(
        1, "One leader per term", {"            self.role = FOLLOWER\n": ""}, {"\t\tr.role = Follower\n": ""}
    ),
    "heartbeat-does-not-reset-the-timer": Mistake(
        1,
        "heartbeats must reset",
        {"FOLLOWER, leader\n        self.reset_election_timer()": "FOLLOWER, leader"},
        {"Follower, leader\n\tr.resetElectionTimer()": "Follower, leader"},
    ),
    "no-up-to-date-check": Mistake(
        2, "election restriction", {" and self.is_up_to_date(request)": ""}, {" && r.isUpToDate(request)": ""}
    ),
    "no-consistency-check": Mistake(
        2,
        "Log matching",
        {" or self.log[previous].term != request.prev_log_term": ""},
        {" || r.log[previous].Term != request.PrevLogTerm": ""},
    ),
    "truncates-on-a-stale-request": Mistake(
        2,
        "Agreement on committed entries|commit rule",
        {"        for index, entry in": "        del self.log[previous + 1 :]\n        for index, entry in"},
        {"\tfor i, entry := range": "\tr.log = r.log[:previous+1]\n\tfor i, entry := range"},
    ),
    "commits-an-earlier-term": Mistake(
        2,
        "before a majority had an entry of term",
        {" and self.log[index].term == self.current_term": ""},
        {" && r.log[index].Term == r.currentTerm": ""},
    ),
    "commits-beyond-the-request": Mistake(
        2,
        "Agreement on committed entries",
        {
            "        previous = request.prev_log_index\n": "        previous = request.prev_log_index\n"
            "        self.commit_index = max(self.commit_index, min(request.leader_commit, self.last_index))\n"
        },
        {
            "\tprevious := request.PrevLogIndex\n": "\tprevious := request.PrevLogIndex\n"
            "\tr.commitIndex = max(r.commitIndex, min(request.LeaderCommit, r.lastIndex()))\n"
        },
    ),
    "commits-to-the-end-of-its-log": Mistake(
        2,
        "Agreement on committed entries",
        {"request.leader_commit, matched": "request.leader_commit, self.last_index"},
        None,
    ),
    "keeps-match-index": Mistake(
        2,
        "while at most",
        {"dict.fromkeys(self.node.peers, 0)": "self.match_index or dict.fromkeys(self.node.peers, 0)"},
        None,
    ),
    "does-not-count-itself": Mistake(
        2, "(?s)cut off.*including its own", {"sorted([self.last_index,": "sorted([0,"}, None
    ),
    "follower-never-commits": Mistake(
        2, "did not commit them", {"min(request.leader_commit, matched)": "0"}, None
    ),
    "reads-locally": Mistake(
        2,
        "not-linearizable",
        {
            "        self.log.append(": '        if command["type"] == "read":\n'
            "            return self.respond(command, self._execute(command))\n        self.log.append("
        },
        {
            "\tr.log = append(r.log, Log": '\tif command.Type == "read" {\n'
            "\t\tr.respond(command, r.execute(command))\n\t\treturn\n\t}\n\tr.log = append(r.log, Log"
        },
    ),
    "does-not-save-the-term": Mistake(
        3,
        "Terms must never decrease",
        {"self.current_term = term\n        self.voted_for = vote": "self.voted_for = vote"},
        {"\tr.currentTerm = saved.Term\n": ""},
    ),
    "does-not-save-the-vote": Mistake(
        3,
        "One vote per term",
        {"        self.voted_for = vote\n": ""},
        {"\tr.votedFor = saved.Vote\n": ""},
    ),
    "does-not-save-the-log": Mistake(
        3,
        "Leader completeness|Agreement on committed entries",
        {"        self.log += [Entry(*entry) for entry in entries]\n": ""},
        {"\tr.log = slices.Clone(saved.Log)\n": ""},
    ),
    "replies-before-saving": Mistake(
        3,
        "Terms must never decrease|One vote per term",
        {"        state = [": "        self.flush()\n        state = ["},
        {"\tif r.currentTerm != saved.Term": "\tr.flush()\n\tif r.currentTerm != saved.Term"},
    ),
    "overwrites-its-file": Mistake(
        3,
        "Terms must never decrease|One (vote|leader) per term|Leader completeness",
        None,
        {
            ' + ".new"': "",
            "\t\tmust(os.Rename(file.Name(), r.statePath()))\n": "",
            "os.IsNotExist(err)": "!json.Valid(text)",
        },
    ),
    "no-fsync": Mistake(
        3,
        "Terms must never decrease|One (vote|leader) per term|Leader completeness",
        None,
        {"\t\tmust(file.Sync())\n": "", "os.IsNotExist(err)": "!json.Valid(text)"},
    ),
}
