//go:build go1.25

package host

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftarium/shared/protocol"
)

// A profile says where a solution keeps Raft's variables. A calm run has verified everything in it,
// and what is nil is reported as unknown.
type profile struct {
	Error                    string // about the option --field
	Stage, Written, Untested string // as in the greeting
	HidesNoOps, KillPanics   bool
	Notes, Guessed           []string
	Role                     *roleLayout
	Vote                     *voteLayout
	Commit                   *field
	Log                      *logLayout
	Match                    *progressLayout
	Next                     *progressLayout
	Points                   []protocol.Point
	Messages                 map[string]*messageLayout // by rpc.key
}

// forgetIndexes drops the fields that can be compared with command indexes only through the log.
func (p *profile) forgetIndexes() { p.Log, p.Commit, p.Match, p.Next = nil, nil, nil, nil }

// variables returns what each verified field holds, by the last part of its name.
func (p *profile) variables() map[string]string {
	variables := map[string]string{}
	add := func(variable string, fields ...*field) {
		for _, f := range fields {
			if f != nil && f.Name != "" {
				variables[f.Name[strings.LastIndex(f.Name, ".")+1:]] = variable
			}
		}
	}
	add("commit", p.Commit)
	add("role", cmp.Or(p.Role, &roleLayout{}).Field)
	add("vote", cmp.Or(p.Vote, &voteLayout{}).Field)
	if p.Log != nil {
		add("log", p.Log.Slice, p.Log.Last)
		if c := p.Log.Compaction; c != nil {
			add("base", slices.Concat(c.BaseTerms, c.Bases)...)
		}
	}
	for variable, layout := range map[string]*progressLayout{"match": p.Match, "next": p.Next} {
		if layout != nil && len(layout.Element.Path) > 0 {
			add(variable, layout.Element)
		} else if layout != nil {
			add(variable, layout.List)
		}
	}
	return variables
}

// guessedFields lists the fields that the user has not named, as the greeting's "guessed" does.
func (p *profile) guessedFields(l *lab, chosen fieldOptions) (guessed []string) {
	add := func(meaning, option string, owner reflect.Type, f *field) {
		if f != nil && chosen[option] == "" {
			guessed = append(guessed, meaning+"="+bareType(owner).Name()+"."+f.Name)
		}
	}
	log := cmp.Or(p.Log, &logLayout{})
	for name, f := range map[string]*field{
		"role":   cmp.Or(p.Role, &roleLayout{}).Field,
		"vote":   cmp.Or(p.Vote, &voteLayout{}).Field,
		"commit": p.Commit,
		"log":    log.Slice,
		"base":   first(cmp.Or(log.Compaction, &compactionLayout{}).Bases),
		"match":  cmp.Or(p.Match, &progressLayout{}).List,
		"next":   cmp.Or(p.Next, &progressLayout{}).List,
	} {
		add(name, name, l.raftType, f)
	}
	for name, method := range l.methods {
		if layout := p.Messages[rpc{name, appendKind}.key()]; layout != nil {
			add("previous", name+".index", method.Type.In(1), layout.Index)
			add("previousTerm", name+".logTerm", method.Type.In(1), layout.LogTerm)
			add("success", name+".ok", method.Type.In(2), layout.OK)
		}
		if layout := p.Messages[rpc{name, voteKind}.key()]; layout != nil {
			add("last", name+".index", method.Type.In(1), layout.Index)
			add("lastTerm", name+".logTerm", method.Type.In(1), layout.LogTerm)
			add("granted", name+".ok", method.Type.In(2), layout.OK)
		}
	}
	slices.Sort(guessed)
	return guessed
}

func (p *profile) state(n *node) *protocol.State {
	state := &protocol.State{Role: p.role(n), Term: n.term, Commit: p.Commit.number(n.raft)}
	if p.Vote != nil {
		state.Vote = protocol.Known(p.Vote.read(n))
	}
	if p.Log != nil {
		state.Log = p.Log.read(n)
	}
	if n.isLeader {
		state.Match, state.Next = p.Match.read(n), p.Next.read(n)
		p.Match.noteNegatives(n, "match", state.Match, state)
		p.Next.noteNegatives(n, "next", state.Next, state)
	}
	p.Commit.noteNegative(n.raft, "commit", &state.Negative)
	return state
}

// role trusts GetState about leaders. Without a field, the node's messages show the other roles.
func (p *profile) role(n *node) string {
	if n.isLeader {
		n.campaign.role = ""
		return protocol.Leader
	}
	if p.Role != nil {
		if role := p.Role.Roles[p.Role.value(n)]; role != "" && role != protocol.Leader {
			return role
		}
	}
	if n.campaign.role != "" && n.campaign.term == n.term {
		return n.campaign.role
	}
	return protocol.Follower
}

type roleLayout struct {
	Field *field
	Roles map[string]string // by the field's value
}

func (r *roleLayout) value(n *node) string {
	v := r.Field.value(n.raft)
	if number, ok := integer(v); ok {
		return strconv.FormatInt(number, 10)
	}
	return v.String()
}

type voteLayout struct {
	Field *field
	Term  *field // of the vote, if the solution doesn't reset it in a new term
}

// read returns the number of the node that got the vote, or 0.
func (v *voteLayout) read(n *node) int64 {
	vote := v.Field.number(n.raft).Value
	isCurrent := v.Term == nil || v.Term.number(n.raft).Value == n.term
	if !isCurrent || n.term == 0 || vote > int64(n.server.clusterSize) {
		return 0
	}
	return vote
}

// A messageLayout describes the arguments and the reply of one RPC.
type messageLayout struct {
	Term, Index, LogTerm, Entries, Commit *field
	ReplyTerm, OK                         *field
	// Whether an AppendEntries without entries names a predecessor too. It is unknown if the calm run
	// has ended early.
	ChecksHeartbeats protocol.Flag
	otherReplyFields []*field // nil until it is needed
}

// layout returns an RPC's layout and the name of its kind.
func (p *profile) layout(rpc rpc, args reflect.Value) (*messageLayout, string) {
	layout := p.Messages[rpc.key()]
	if layout == nil && rpc.kind == preVoteKind {
		layout = p.Messages[rpc.asVote().key()]
	}
	if layout == nil {
		return &messageLayout{}, rpc.method
	}
	if entries := layout.Entries.value(args); entries.IsValid() && entries.Len() == 0 &&
		layout.Index != nil && !layout.ChecksHeartbeats.Value {
		heartbeat := *layout
		heartbeat.Index, heartbeat.LogTerm = nil, nil
		if !layout.ChecksHeartbeats.IsKnown {
			return &heartbeat, kindNames[rpc.kind]
		}
		heartbeat.Entries = nil
		return &heartbeat, kindNames[heartbeatKind]
	}
	return layout, cmp.Or(kindNames[rpc.kind], rpc.method)
}

func (r rpc) asVote() rpc { return rpc{r.method, voteKind} }

func (p *profile) request(rpc rpc, args reflect.Value) protocol.Message {
	layout, kind := p.layout(rpc, args)
	message := protocol.Message{
		Kind:    kind,
		Term:    layout.Term.number(args),
		Index:   layout.Index.number(args),
		LogTerm: layout.LogTerm.number(args),
		Commit:  layout.Commit.number(args),
	}
	layout.Term.noteNegative(args, "term", &message.Negative)
	layout.Index.noteNegative(args, "index", &message.Negative)
	layout.LogTerm.noteNegative(args, "logTerm", &message.Negative)
	layout.Commit.noteNegative(args, "commit", &message.Negative)
	if entries := layout.Entries.value(args); entries.IsValid() {
		message.Count = protocol.Known(int64(entries.Len()))
	}
	return message
}

func (p *profile) reply(rpc rpc, args, reply reflect.Value) protocol.Message {
	layout, kind := p.layout(rpc, args)
	message := protocol.Message{
		Kind: kind + "Reply",
		Term: layout.ReplyTerm.number(reply),
		OK:   layout.OK.flag(reply),
	}
	layout.ReplyTerm.noteNegative(reply, "term", &message.Negative)
	entries := layout.Entries.value(args)
	message.SaysMore = message.OK.Value && entries.IsValid() && entries.Len() > 0 && layout.saysMore(reply)
	return message
}

// saysMore reports whether a reply has a value in a field whose meaning is unknown.
func (l *messageLayout) saysMore(reply reflect.Value) bool {
	if l.otherReplyFields == nil {
		l.otherReplyFields = slices.DeleteFunc(fieldsOf(reply.Type()), func(f *field) bool {
			return f.Name == l.OK.Name || l.ReplyTerm != nil && f.Name == l.ReplyTerm.Name
		})
	}
	return slices.ContainsFunc(l.otherReplyFields, func(f *field) bool {
		value := f.value(reply)
		if !value.IsValid() {
			return false
		}
		meansNone := value.CanInt() && value.Int() < 0
		return !value.IsZero() && !meansNone
	})
}
