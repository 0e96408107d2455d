package raft

// An iteration reports the value that it got, which indexing the field again would not give.
func (rf *Raft) Elements() {
	var box struct {
		name    string
		votes   map[int]int
		copied  [2]int
		pointer *[2]int
	}
	box.name, box.votes, box.pointer = "é", map[int]int{1: 7}, &box.copied
	for i, letter := range box.name {
		_, _ = i, letter
	}
	for peer, vote := range box.votes {
		delete(box.votes, peer+vote-7)
	}
	for _, term := range box.copied {
		box.copied[1] = term + 5
	}
	for _, term := range box.pointer {
		box.pointer = nil
		_ = term
	}
}
