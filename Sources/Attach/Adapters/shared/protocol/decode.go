package protocol

import (
	"bytes"
	"encoding/base64"
	"errors"
	"strconv"
)

// decode reads a request without reflection, because every step of a fuzzing run passes through it.
// It relies on how Raftarium writes requests to these adapters: as one flat object without spaces,
// in whose strings there is no comma and no escape.
func (r *Request) decode(line []byte) (err error) {
	for rest := bytes.Trim(line, "{}"); len(rest) > 0 && err == nil; {
		field := rest
		if comma := bytes.IndexByte(rest, ','); comma >= 0 {
			field, rest = rest[:comma], rest[comma+1:]
		} else {
			rest = nil
		}
		colon := bytes.IndexByte(field, ':')
		if colon < 2 || colon == len(field)-1 {
			return errors.New("expected a name and a value: " + string(field))
		}
		name, value := field[1:colon-1], field[colon+1:]
		switch value[0] {
		case '"':
			err = r.setText(name, value[1:len(value)-1])
		case 't':
			r.setNumber(name, 1)
		default:
			var number int64
			number, err = strconv.ParseInt(string(value), 10, 64)
			r.setNumber(name, number)
		}
	}
	return err
}

func (r *Request) setText(name, text []byte) (err error) {
	switch string(name) {
	case "do":
		r.Do = string(text)
	case "point":
		r.Point = string(text)
	case "op":
		r.Op = string(text)
	case "key":
		r.Key = string(text)
	case "value":
		r.Value = string(text)
	case "data":
		r.Data, err = base64.StdEncoding.DecodeString(string(text))
	}
	return err
}

func (r *Request) setNumber(name []byte, number int64) {
	switch string(name) {
	case "node":
		r.Node = int(number)
	case "draw":
		r.Draw = number
	case "from":
		r.From = int(number)
	case "call":
		r.Call = number
	case "reply":
		r.Reply = number
	case "strict":
		r.Strict = true
	case "more":
		r.More = true
	case "brief":
		r.Brief = true
	case "trace":
		r.Trace = true
	case "last":
		r.Last = true
	case "command":
		r.Command = number
	case "writes":
		r.Writes = int(number)
	case "unreachable":
		r.Unreachable = uint64(number)
	case "nodes":
		r.Nodes = int(number)
	case "base":
		r.Base = int(number)
	case "snapshotEvery":
		r.SnapshotEvery = int(number)
	case "max-inflight":
		r.MaxInflight = int(number)
	case "max-message-bytes":
		r.MaxMessageBytes = int(number)
	case "pre-vote":
		r.PreVote = true
	case "check-quorum":
		r.CheckQuorum = true
	}
}
