package protocol

import (
	"encoding/base64"
	"encoding/json"
	"strconv"
)

// encoder writes JSON without reflection, because every step of a fuzzing run passes through it.
type encoder struct{ bytes []byte }

// separate adds a comma, except at the start of an object or array, or after a key.
func (e *encoder) separate() {
	if n := len(e.bytes); n > 0 {
		if last := e.bytes[n-1]; last != '{' && last != '[' && last != ':' {
			e.bytes = append(e.bytes, ',')
		}
	}
}

func (e *encoder) open(bracket byte) {
	e.separate()
	e.bytes = append(e.bytes, bracket)
}

func (e *encoder) close(bracket byte) { e.bytes = append(e.bytes, bracket) }

func (e *encoder) key(name string) {
	e.open('"')
	e.bytes = append(append(e.bytes, name...), '"', ':')
}

func (e *encoder) integer(name string, value int64) {
	e.key(name)
	e.bytes = strconv.AppendInt(e.bytes, value, 10)
}

func (e *encoder) number(name string, number Number) {
	if number.IsKnown {
		e.integer(name, number.Value)
	}
}

func (e *encoder) flag(name string, flag Flag) {
	if flag.IsKnown {
		e.key(name)
		e.bytes = strconv.AppendBool(e.bytes, flag.Value)
	}
}

func (e *encoder) integers(name string, values []int64) {
	e.key(name)
	e.open('[')
	for _, value := range values {
		e.separate()
		e.bytes = strconv.AppendInt(e.bytes, value, 10)
	}
	e.close(']')
}

// word writes a role or a Go identifier, neither of which needs escaping.
func (e *encoder) word(name, value string) {
	e.key(name)
	e.bytes = append(append(append(e.bytes, '"'), value...), '"')
}

func (e *encoder) binary(name string, value []byte) {
	e.key(name)
	e.open('"')
	start := len(e.bytes)
	e.bytes = append(e.bytes, make([]byte, base64.StdEncoding.EncodedLen(len(value)))...)
	base64.StdEncoding.Encode(e.bytes[start:], value)
	e.close('"')
}

// reflected writes a rare value with encoding/json.
func (e *encoder) reflected(name string, value interface{}) {
	e.key(name)
	encoded, _ := json.Marshal(value)
	e.bytes = append(e.bytes, encoded...)
}

func (e *encoder) state(state *State) {
	e.key("state")
	e.open('{')
	e.word("role", state.Role)
	e.integer("term", state.Term)
	e.number("vote", state.Vote)
	e.number("commit", state.Commit)
	if log := state.Log; log != nil {
		e.key("log")
		e.open('{')
		e.integer("base", log.Base)
		e.number("baseTerm", log.BaseTerm)
		e.integers("terms", log.Terms)
		if len(log.Commands) == len(log.Terms) {
			e.integers("commands", log.Commands)
		}
		e.close('}')
	}
	if state.Match != nil {
		e.integers("match", state.Match)
	}
	if state.Next != nil {
		e.integers("next", state.Next)
	}
	if len(state.Negative) > 0 {
		e.reflected("negative", state.Negative)
	}
	e.close('}')
}

func (e *encoder) message(message *Message) {
	e.open('{')
	e.integer("to", int64(message.To))
	if message.Kind != "" {
		e.word("kind", message.Kind)
	}
	e.number("term", message.Term)
	e.number("index", message.Index)
	e.number("logTerm", message.LogTerm)
	e.number("count", message.Count)
	e.number("commit", message.Commit)
	e.flag("ok", message.OK)
	e.flag("saysMore", Flag{true, message.SaysMore})
	e.number("call", Number{message.Call, message.Call != 0})
	e.number("reply", Number{message.Reply, message.Reply != 0})
	e.binary("data", message.Data)
	if len(message.Negative) > 0 {
		e.reflected("negative", message.Negative)
	}
	e.close('}')
}

func (e *encoder) applied(applied *Applied) {
	e.open('{')
	e.integer("index", applied.Index)
	e.number("command", Number{applied.Command, !applied.Snapshot})
	e.flag("snapshot", Flag{true, applied.Snapshot})
	if applied.Commands != nil {
		e.integers("commands", applied.Commands)
	}
	e.close('}')
}

// effects writes all fields of an answer except its state.
func (e *encoder) effects(answer *Answer) {
	e.flag("busy", Flag{true, answer.Busy})
	e.number("accepted", answer.Accepted)
	e.number("restored", answer.Restored)
	if len(answer.Send) > 0 {
		e.key("send")
		e.open('[')
		for i := range answer.Send {
			e.message(&answer.Send[i])
		}
		e.close(']')
	}
	if len(answer.Applied) > 0 {
		e.key("applied")
		e.open('[')
		for i := range answer.Applied {
			e.applied(&answer.Applied[i])
		}
		e.close(']')
	}
	if len(answer.Problems) > 0 {
		e.reflected("problems", answer.Problems)
	}
	if answer.Blocked != nil {
		e.reflected("blocked", answer.Blocked)
	}
	if len(answer.Paused) > 0 {
		e.reflected("paused", answer.Paused)
	}
	if answer.Store != nil {
		e.reflected("store", answer.Store)
	}
	if answer.trace != nil {
		e.reflected("trace", answer.trace)
	}
	if answer.Error != "" {
		e.reflected("abort", answer.Error)
	}
}
