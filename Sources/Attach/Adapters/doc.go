// Package raftarium is the root of the Go code that `raftarium attach` builds with the user's Raft.
//
//	shared      the protocol, the tracer, and seeded replacements for math/rand
//	instrument  the program that adds pause points and tracing to copies of the user's files
//	mit         the adapter for MIT's lab, which needs Go 1.25
//	host        the ready loop for TinyKV's and etcd's raft, and the tests that --test writes
//	badger      an in-memory stand-in for TinyKV's storage engine
//	_intree     the files that use a lab's own names, and so compile only inside its tree
//
// The build (GoOverlay.swift) adds each imported package to the user's module and rewrites the
// imports. A file named stub.go declares what the build or the user's code provides, and is left
// out. Go ignores _intree; Tests/EndToEnd/test_intree_adapters.py vets it.
//
// After you add or remove a file, run `UPDATE=1 go test .` to update the list of embedded files.
package raftarium
