// Package errorpb says why a request failed.
package errorpb

type Error struct{ Message string }

func (e *Error) String() string { return e.Message }
