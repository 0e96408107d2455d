package raft

func apply(applyCh, done chan int) {
	applyCh <- 1
	select {
	case applyCh <- 2:
	default:
	}
	select {
	case index := <-done:
		applyCh <- index
	}
	switch <-done {
	case 0:
		applyCh <- 3
	}
}
