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

func AnnotatePointColor(tag, description, details, color string)                        {}
func AnnotateIntervalColor(tag string, start int64, description, details, color string) {}
func AnnotateContinuousColor(tag, description, details, color string)                   {}
func AnnotateTest(description string, servers int)                                      {}
func AnnotateCheckerBegin(details string)                                               {}
func AnnotateCheckerEnd(description, details, color string)                             {}
func AnnotateCheckerSuccess(description, details string)                                {}
func AnnotateCheckerFailure(description, details string)                                {}
func AnnotateCheckerNeutral(description, details string)                                {}
func AnnotateCheckerFailureBeforeExit(description, details string)                      {}
func AnnotateConnection(isConnected []bool)                                             {}
func AnnotateTwoPartitions(one, other []int)                                            {}
func AnnotateClearFailure()                                                             {}
func AnnotateShutdown(servers []int)                                                    {}
func AnnotateShutdownAll()                                                              {}
func AnnotateRestart(servers []int)                                                     {}
func AnnotateRestartAll()                                                               {}
func SetAnnotationFinalized()                                                           {}
func GetAnnotationFinalized() bool                                                      { return false }

const (
	COLOR_INFO, COLOR_NEUTRAL, COLOR_SUCCESS = "info", "neutral", "success"
	COLOR_FAILURE, COLOR_FAULT, COLOR_USER   = "failure", "fault", "user"
	TAG_CHECKER, TAG_PARTITION, TAG_INFO     = "checker", "partition", "info"
)
