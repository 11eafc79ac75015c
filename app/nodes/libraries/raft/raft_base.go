// The parts of a Raft node that are not rules: its state, messages, timers, key-value store and state reports.
//
// A node works in steps. Each message or timer is one step, which calls your rules in raft.go, applies the committed
// entries and ends with finishStep. A step holds the mutex, so the rules need no locks and no goroutines.
// send only queues a message until the step ends.
package main

import (
	"encoding/json"
	"math/rand"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"
)

const (
	heartbeatInterval  = 100 * time.Millisecond
	electionTimeoutMin = 250 * time.Millisecond
	electionTimeoutMax = 450 * time.Millisecond

	Follower  = "follower"
	Candidate = "candidate"
	Leader    = "leader"
)

// Command is a client's request. The zero Command does nothing.
type Command struct {
	Type   string `json:"type"` // read, write or cas
	Key    any    `json:"key"`
	Value  any    `json:"value,omitempty"`
	From   any    `json:"from,omitempty"`
	To     any    `json:"to,omitempty"`
	Client string `json:"client"`
	MsgID  int    `json:"msg_id"`
}

// LogEntry is an entry of the log, with the term in which a leader created it.
type LogEntry struct {
	Term    int     `json:"term"`
	Command Command `json:"command"`
}

// RequestVote asks for a vote, and describes the end of the candidate's log.
type RequestVote struct {
	Term         int `json:"term"`
	LastLogIndex int `json:"last_log_index"`
	LastLogTerm  int `json:"last_log_term"`
}

// Vote is the response to RequestVote.
type Vote struct {
	Term    int  `json:"term"`
	Granted bool `json:"granted"`
}

// AppendEntries has the leader's entries that follow PrevLogIndex. Without entries, it is a heartbeat.
type AppendEntries struct {
	Term         int        `json:"term"`
	PrevLogIndex int        `json:"prev_log_index"`
	PrevLogTerm  int        `json:"prev_log_term"`
	Entries      []LogEntry `json:"entries"`
	LeaderCommit int        `json:"leader_commit"`
}

// AppendResult is the response to AppendEntries.
type AppendResult struct {
	Term       int  `json:"term"`
	Success    bool `json:"success"`
	MatchIndex int  `json:"match_index"` // Up to here, the follower knows that its log equals the leader's.
}

type peerMessage interface {
	header() (kind string, term int)
}

func (m RequestVote) header() (string, int)   { return "request_vote", m.Term }
func (m Vote) header() (string, int)          { return "vote", m.Term }
func (m AppendEntries) header() (string, int) { return "append_entries", m.Term }
func (m AppendResult) header() (string, int)  { return "append_result", m.Term }

// Raft is the state of a node.
type Raft struct {
	node *Node // It has ID, IDs (all nodes) and Peers (the others).

	currentTerm int
	votedFor    string     // The node that got this node's vote in the current term, or "".
	log         []LogEntry // log[0] is a placeholder, so that the first entry has index 1.

	role        string
	leader      string          // The leader of the current term, or "" if it is not known.
	commitIndex int             // The entries up to here are applied at the end of each step.
	votes       map[string]bool // For a candidate: the nodes that voted for it.
	nextIndex   map[string]int  // For a leader: the first entry to send to each peer.
	matchIndex  map[string]int  // For a leader: the last entry that each peer is known to have.

	values        map[any]any // The key-value store.
	lastApplied   int
	executed      map[string]int // The MsgID of each client's latest applied command.
	waiting       map[string]int // The MsgID of each client's latest request to this leader.
	mutex         sync.Mutex
	outbox        []func()
	electionTimer *time.Timer
}

// Methods for the rules

// lastIndex returns the index of the last entry, or 0 if the log is empty.
func (r *Raft) lastIndex() int { return len(r.log) - 1 }

// send queues a RequestVote, Vote, AppendEntries or AppendResult. It may be lost, delayed or delivered twice.
func (r *Raft) send(peer string, message peerMessage) {
	text, err := json.Marshal(message)
	must(err)
	var fields map[string]json.RawMessage
	must(json.Unmarshal(text, &fields))
	kind, _ := message.header()
	body := Body{"type": kind}
	for name, value := range fields {
		body[name] = value
	}
	r.queue(peer, body)
}

// sendAppendEntries queues the entries from nextIndex[peer] on. A leader does this for each peer at every heartbeat.
//
// As in a real system, a request does not always reach the end of the log.
func (r *Raft) sendAppendEntries(peer string) {
	previous := max(0, min(r.nextIndex[peer]-1, r.lastIndex()))
	entries := r.log[previous+1:]
	if len(entries) > 1 && rand.Intn(3) == 0 {
		entries = entries[:rand.Intn(3)]
	}
	r.send(peer, AppendEntries{r.currentTerm, previous, r.log[previous].Term, entries, r.commitIndex})
}

// respond queues the response to a client. For a command in the log, this happens when it is applied.
func (r *Raft) respond(command Command, body Body) {
	r.queue(command.Client, merge(Body{"type": command.Type + "_ok", "in_reply_to": command.MsgID}, body))
}

// errorBody returns the body of an error response.
func errorBody(code Code, text string) Body {
	return Body{"type": "error", "code": code, "text": text}
}

// resetElectionTimer postpones onElectionTimeout by a new random timeout.
func (r *Raft) resetElectionTimer() {
	r.electionTimer.Reset(electionTimeoutMin + time.Duration(rand.Int63n(int64(electionTimeoutMax-electionTimeoutMin))))
}

// statePath returns the name of a file that survives a crash of this node.
func (r *Raft) statePath() string {
	return filepath.Join(os.Getenv("HOME"), "raft-"+r.node.ID+".json")
}

// flush reports the state to Synod, and sends the queued messages.
func (r *Raft) flush() {
	entries := make([]Entry, r.lastIndex())
	for i, entry := range r.log[1:] {
		entries[i] = Entry{Term: entry.Term, Value: entry.Command}
	}
	r.node.Report(State{Role: r.role, Term: r.currentTerm, VotedFor: r.votedFor, Commit: r.commitIndex, Log: entries})
	for _, send := range r.outbox {
		send()
	}
	r.outbox = nil
}

// Steps

func main() {
	r := &Raft{
		node: NewNode(), log: []LogEntry{{}}, role: Follower,
		votes: map[string]bool{}, nextIndex: map[string]int{}, matchIndex: map[string]int{},
		values: map[any]any{}, executed: map[string]int{}, waiting: map[string]int{},
	}
	r.mutex.Lock() // No step runs before the end of init.
	r.node.On("init", r.onInit)
	onPeerMessage(r, r.onRequestVote)
	onPeerMessage(r, r.onVote)
	onPeerMessage(r, r.onAppendEntries)
	onPeerMessage(r, r.onAppendResult)
	for _, kind := range []string{"read", "write", "cas", "forward"} {
		r.node.On(kind, r.onRequest)
	}
	r.node.Run()
}

func (r *Raft) onInit(Message) (Body, error) {
	defer r.mutex.Unlock()
	r.load()
	r.flush()
	r.electionTimer = time.AfterFunc(time.Hour, func() { r.step(r.onElectionTimer) })
	r.resetElectionTimer()
	go func() {
		for range time.Tick(heartbeatInterval) {
			r.onHeartbeatTimer()
		}
	}()
	return nil, nil
}

func (r *Raft) step(rule func()) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	rule()
	r.applyCommitted()
	r.finishStep()
}

func (r *Raft) queue(dest string, body Body) {
	r.outbox = append(r.outbox, func() { r.node.Send(dest, body) })
}

func (r *Raft) onElectionTimer() {
	r.resetElectionTimer()
	if r.role != Leader {
		r.onElectionTimeout()
	}
}

func (r *Raft) onHeartbeatTimer() {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.role == Leader {
		for _, peer := range r.node.Peers {
			r.sendAppendEntries(peer)
		}
		r.finishStep()
	}
}

func onPeerMessage[M peerMessage](r *Raft, rule func(string, M)) {
	kind, _ := (*new(M)).header()
	r.node.On(kind, func(received Message) (Body, error) {
		var message M
		received.Decode(&message)
		_, term := message.header()
		r.step(func() {
			r.observeTerm(term)
			rule(received.Src, message)
		})
		return nil, nil
	})
}

// Clients

// onRequest passes a request to the leader. A forwarded one is never refused, because a copy may have been accepted.
func (r *Raft) onRequest(request Message) (Body, error) {
	var body struct {
		Command
		Forwarded *Command `json:"command"`
	}
	request.Decode(&body)
	command := body.Command
	command.Client = request.Src
	if body.Forwarded != nil {
		command = *body.Forwarded
	}
	r.step(func() {
		switch {
		case r.role == Leader:
			r.waiting[command.Client] = max(r.waiting[command.Client], command.MsgID)
			r.onCommand(command)
		case body.Forwarded != nil:
		case r.leader != "":
			r.queue(r.leader, Body{"type": "forward", "command": command})
		default:
			r.respond(command, errorBody(TemporarilyUnavailable, "no leader is known"))
		}
	})
	runtime.Goexit() // Returning would respond now, before the command is committed.
	return nil, nil
}

func (r *Raft) applyCommitted() {
	for r.lastApplied < min(r.commitIndex, r.lastIndex()) {
		r.lastApplied++
		// A command that is in the log twice is executed once.
		if command := r.log[r.lastApplied].Command; command.MsgID > r.executed[command.Client] {
			r.executed[command.Client] = command.MsgID
			if response := r.execute(command); r.waiting[command.Client] == command.MsgID {
				r.respond(command, response)
			}
		}
	}
}

func (r *Raft) execute(command Command) Body {
	value, exists := r.values[command.Key]
	switch {
	case command.Type == "write":
		r.values[command.Key] = command.Value
	case !exists:
		return errorBody(KeyDoesNotExist, "no such key")
	case command.Type == "read":
		return Body{"value": value}
	case value != command.From:
		return errorBody(PreconditionFailed, "the key has another value")
	default:
		r.values[command.Key] = command.To
	}
	return nil
}
