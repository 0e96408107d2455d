//go:build go1.25

//go:debug asynctimerchan=0

// The adapter for MIT's Raft lab. Virtual time needs the timers of Go 1.23, which the directive
// above selects whatever the lab's go.mod says.
package main

import (
	"raftarium/mit/host"
	raft "raftarium/raft"
)

// The build adds the values of the option --field here.
var fields = map[string]string{}

// The build puts the year of the checkout's tester here.
const testerYear = 0

func main() { host.Main(raft.Make, fields, testerYear) }
