// Package worker names the work that the raft worker leaves to others.
package worker

type Task interface{}
