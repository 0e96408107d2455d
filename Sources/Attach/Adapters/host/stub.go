package raft

import (
	"errors"

	zzprotocol "raftarium/shared/protocol"
)

// The user's package declares these.
var ErrCompacted, ErrUnavailable = errors.New("compacted"), errors.New("unavailable")

// A binding in _intree declares the rest.

const zzEntriesKept = 0

type zzStorage struct{ disk *zzDisk }

var (
	zzNewRaft  func(id uint64, disk *zzDisk, options zzOptions) zzRaft
	zzDecode   func(wire []byte) interface{}
	zzGreeting func() zzprotocol.Greeting
)
