//go:build go1.25

package monitor

import (
	"fmt"

	"raftarium/shared/protocol"
)

// A point in an accessor is reached all the time. The name "getTerm/1.2" stands for only the second
// arrival at "getTerm/1" after the node's next change of role or term.

// A changeWatch counts those arrivals.
type changeWatch struct {
	standing func() string
	before   string
	arrivals map[string]int // nil until the change
	reached  []protocol.Point
}

// WatchForChange begins to count arrivals once the text that standing returns has changed.
func (m *Monitor) WatchForChange(standing func() string) {
	guard.Lock()
	defer guard.Unlock()
	m.watch = &changeWatch{standing: standing, before: standing()}
}

// PointsSinceChange returns each arrival so far as a point of its own.
func (m *Monitor) PointsSinceChange() []protocol.Point {
	guard.Lock()
	defer guard.Unlock()
	if m.watch == nil {
		return nil
	}
	return m.watch.reached
}

// arrive returns the name of this arrival at a point, or "" before the change.
func (w *changeWatch) arrive(point protocol.Point) string {
	if w == nil || w.arrivals == nil && w.standing() == w.before {
		return ""
	}
	if w.arrivals == nil {
		w.arrivals = map[string]int{}
	}
	w.arrivals[point.Name]++
	point.Name, point.Weight = fmt.Sprintf("%s.%d", point.Name, w.arrivals[point.Name]), 0
	w.reached = append(w.reached, point)
	return point.Name
}
