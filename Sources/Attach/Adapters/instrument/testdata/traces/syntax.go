package raft

var double = func(n int) int { return 2 * n }

func (rf *Raft) Declarations() {
	var (
		count = len(rf.match)
		last  = rf.match[count-1]
	)
	votes := make(chan struct{ granted bool }, double(1))
	handlers := map[int]func(term uint64){}
	entry := Entry{Term: last}
	if bool, nil := 1, 2; bool < nil {
		entry := copy(rf.match, rf.match[entry.Term:])
		_, _, _ = entry, votes, handlers
	}
}

//line table.y:100
func (rf *Raft) Statements() {
	var term interface{} = rf.term
	queue := make(chan int, 1)
again:
	rf.term++
	switch term := term.(type) {
	case int:
		select {
		case queue <- term:
			goto again
		default:
		}
	}
	for i := 0; ; i++ {
		break
	}
}
