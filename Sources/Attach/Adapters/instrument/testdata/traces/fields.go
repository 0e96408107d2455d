package raft

type Role int

const (
	Follower Role = iota
	Leader
)

const nobody = -1

type Entry struct{ Index, Term int }

type Raft struct {
	role           Role
	term, votedFor int
	log            []Entry
	match          []int
}

func Make() *Raft {
	rf := &Raft{match: make([]int, 2)}
	rf.votedFor = nobody
	return rf
}

func (rf *Raft) Writes() {
	rf.term, rf.role = 2, Leader // A comment is not part of the line's text.
	rf.log = append(rf.log,
		Entry{1, rf.term})
	peer := 1
	rf.match[peer]++
	hidden := &rf.votedFor
	*hidden = peer
	var reply Entry
	rf.Save(&reply)
}

func (rf *Raft) Save(reply *Entry) { reply.Term = rf.term }

func (rf *Raft) OutOfRange() {
	index := 5
	rf.term = rf.log[index].Term
}
