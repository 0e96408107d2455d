// Package rand replaces math/rand. Every generator ignores its seed and draws from the
// sequence that the current request has seeded.
package rand

import (
	"math/rand"

	"raftarium/shared/protocol"
)

type (
	Rand     = rand.Rand
	Source   = rand.Source
	Source64 = rand.Source64
	Zipf     = rand.Zipf
)

type drawn struct{}

func (drawn) Seed(int64)     {}
func (drawn) Int63() int64   { return int64(protocol.Random() >> 1) }
func (drawn) Uint64() uint64 { return protocol.Random() }

var global = rand.New(drawn{})

func New(Source) *Rand       { return rand.New(drawn{}) }
func NewSource(int64) Source { return drawn{} }
func Seed(int64)             {}

func Read(buffer []byte) (int, error) { return protocol.RandomBytes{}.Read(buffer) }

func Int() int             { return global.Int() }
func Int31() int32         { return global.Int31() }
func Int63() int64         { return global.Int63() }
func Uint32() uint32       { return global.Uint32() }
func Uint64() uint64       { return global.Uint64() }
func Float32() float32     { return global.Float32() }
func Float64() float64     { return global.Float64() }
func ExpFloat64() float64  { return global.ExpFloat64() }
func NormFloat64() float64 { return global.NormFloat64() }
func Intn(n int) int       { return global.Intn(n) }
func Int31n(n int32) int32 { return global.Int31n(n) }
func Int63n(n int64) int64 { return global.Int63n(n) }

func Perm(n int) []int                   { return global.Perm(n) }
func Shuffle(n int, swap func(i, j int)) { global.Shuffle(n, swap) }

func NewZipf(r *Rand, s, v float64, imax uint64) *Zipf { return rand.NewZipf(r, s, v, imax) }
