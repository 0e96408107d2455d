//go:build go1.25

// Package time replaces time. The clock is already virtual in a synctest bubble. This package
// makes it less exact, as a real clock is, and lets no two timers fire at the same moment.
package time

import (
	"time"

	"raftarium/mit/monitor"
)

func Now() Time             { return monitor.Now() }
func Since(t Time) Duration { return Now().Sub(t) }
func Until(t Time) Duration { return t.Sub(Now()) }

func Sleep(d Duration) {
	if d = lengthen(d); d > 0 {
		monitor.Wait("time.Sleep", 0, func() { time.Sleep(d) })
	}
}

func lengthen(d Duration) Duration {
	if d <= 0 {
		monitor.Spin()
		return d
	}
	return monitor.Lengthen(d)
}

type Timer struct {
	C     <-chan Time
	timer *time.Timer
}

func NewTimer(d Duration) *Timer {
	timer := time.NewTimer(lengthen(d))
	return &Timer{timer.C, timer}
}

func AfterFunc(d Duration, f func()) *Timer { return &Timer{nil, time.AfterFunc(lengthen(d), f)} }
func After(d Duration) <-chan Time          { return NewTimer(d).C }
func (t *Timer) Reset(d Duration) bool      { return t.timer.Reset(lengthen(d)) }
func (t *Timer) Stop() bool                 { return t.timer.Stop() }

type Ticker struct {
	C      <-chan Time
	ticker *time.Ticker
}

func NewTicker(d Duration) *Ticker {
	ticker := time.NewTicker(lengthen(d))
	return &Ticker{ticker.C, ticker}
}

func Tick(d Duration) <-chan Time  { return time.Tick(lengthen(d)) }
func (t *Ticker) Reset(d Duration) { t.ticker.Reset(lengthen(d)) }

func (t *Ticker) Stop() {
	if t.ticker != nil {
		t.ticker.Stop()
	}
}

// The rest of the package is unchanged.

type (
	Duration   = time.Duration
	Location   = time.Location
	Month      = time.Month
	ParseError = time.ParseError
	Time       = time.Time
	Weekday    = time.Weekday
)

const (
	Nanosecond, Microsecond, Millisecond = time.Nanosecond, time.Microsecond, time.Millisecond
	Second, Minute, Hour                 = time.Second, time.Minute, time.Hour

	January, February, March, April = time.January, time.February, time.March, time.April
	May, June, July, August         = time.May, time.June, time.July, time.August
	September, October              = time.September, time.October
	November, December              = time.November, time.December

	Sunday, Monday, Tuesday, Wednesday = time.Sunday, time.Monday, time.Tuesday, time.Wednesday
	Thursday, Friday, Saturday         = time.Thursday, time.Friday, time.Saturday

	Layout, ANSIC, UnixDate, RubyDate = time.Layout, time.ANSIC, time.UnixDate, time.RubyDate
	RFC822, RFC822Z, RFC850           = time.RFC822, time.RFC822Z, time.RFC850
	RFC1123, RFC1123Z                 = time.RFC1123, time.RFC1123Z
	RFC3339, RFC3339Nano, Kitchen     = time.RFC3339, time.RFC3339Nano, time.Kitchen
	Stamp, StampMilli                 = time.Stamp, time.StampMilli
	StampMicro, StampNano             = time.StampMicro, time.StampNano
	DateTime, DateOnly, TimeOnly      = time.DateTime, time.DateOnly, time.TimeOnly
)

var (
	Local, UTC                       = time.Local, time.UTC
	Date, Unix, UnixMilli, UnixMicro = time.Date, time.Unix, time.UnixMilli, time.UnixMicro
	Parse, ParseDuration             = time.Parse, time.ParseDuration
	ParseInLocation, FixedZone       = time.ParseInLocation, time.FixedZone
	LoadLocation                     = time.LoadLocation
	LoadLocationFromTZData           = time.LoadLocationFromTZData
)
