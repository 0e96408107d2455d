//go:build go1.22

// Package rand replaces math/rand/v2. Every generator ignores its seed and draws from the
// sequence that the current request has seeded.
package rand

import (
	"math/rand/v2"

	"raftarium/shared/protocol"
)

type (
	Rand    = rand.Rand
	Source  = rand.Source
	Zipf    = rand.Zipf
	PCG     struct{ rand.PCG }
	ChaCha8 struct{ rand.ChaCha8 }
)

func NewPCG(_, _ uint64) *PCG { return new(PCG) }
func (*PCG) Uint64() uint64   { return protocol.Random() }

func NewChaCha8([32]byte) *ChaCha8               { return new(ChaCha8) }
func (*ChaCha8) Uint64() uint64                  { return protocol.Random() }
func (*ChaCha8) Read(buffer []byte) (int, error) { return protocol.RandomBytes{}.Read(buffer) }

var global = New(nil)

func New(Source) *Rand { return rand.New(new(PCG)) }

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

func N[Int integer](n Int) Int {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return Int(global.Uint64N(uint64(n)))
}

func Uint() uint              { return uint(global.Uint64()) }
func Int() int                { return global.Int() }
func Int32() int32            { return global.Int32() }
func Int64() int64            { return global.Int64() }
func Uint32() uint32          { return global.Uint32() }
func Uint64() uint64          { return global.Uint64() }
func Float32() float32        { return global.Float32() }
func Float64() float64        { return global.Float64() }
func ExpFloat64() float64     { return global.ExpFloat64() }
func NormFloat64() float64    { return global.NormFloat64() }
func IntN(n int) int          { return global.IntN(n) }
func Int32N(n int32) int32    { return global.Int32N(n) }
func Int64N(n int64) int64    { return global.Int64N(n) }
func UintN(n uint) uint       { return global.UintN(n) }
func Uint32N(n uint32) uint32 { return global.Uint32N(n) }
func Uint64N(n uint64) uint64 { return global.Uint64N(n) }

func Perm(n int) []int                   { return global.Perm(n) }
func Shuffle(n int, swap func(i, j int)) { global.Shuffle(n, swap) }

func NewZipf(r *Rand, s, v float64, imax uint64) *Zipf { return rand.NewZipf(r, s, v, imax) }
