// Package tester replaces all of the tester since 2025 except its Persister. These are the functions that
// the lab suggests calling from Raft. They draw the tester's timeline, which `attach` doesn't have.
package tester

func Annotate(tag, description, details string)                             {}
func AnnotateInterval(tag string, start int64, description, details string) {}
func AnnotateContinuous(tag, description, details string)                   {}
func AnnotateContinuousEnd(tag string)                                      {}
func AnnotateInfo(description, details string)                              {}
func GetAnnotateTimestamp() int64                                           { return 0 }
func AnnotatePoint(tag, description, details string)                        {}
func AnnotateInfoInterval(start int64, description, details string)         {}
func GetAnnotatorTimestamp() int64                                          { return 0 }
func PostAnnotatorInfoInterval(start int64, description, details string)    {}
