// Package y has the helpers of badger that TinyKV uses.
package y

import "fmt"

type ValueStruct struct{ Value []byte }

func Assert(holds bool) { AssertTruef(holds, "Assert failed") }

func AssertTruef(holds bool, format string, arguments ...interface{}) {
	if !holds {
		panic(fmt.Sprintf(format, arguments...))
	}
}

func Check(err error) { AssertTruef(err == nil, "%v", err) }

func SafeCopy(to, from []byte) []byte { return append(to[:0], from...) }
func Copy(from []byte) []byte         { return append([]byte{}, from...) }
