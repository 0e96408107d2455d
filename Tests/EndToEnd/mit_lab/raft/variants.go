package raft

import "os"

// The tests choose a variant through the environment, so that Go compiles this package only once.
var (
	bug   = os.Getenv("LAB_BUG")
	stage = os.Getenv("LAB_STAGE")
	// A choice that departs from Figure 2 or from most solutions, but is correct.
	habit       = os.Getenv("LAB_HABIT")
	usesPreVote = os.Getenv("LAB_PRE_VOTE") != ""

	replicates = stage != "elections"
	persists   = replicates && stage != "replication"
	compacts   = persists && stage != "persistence"
)
