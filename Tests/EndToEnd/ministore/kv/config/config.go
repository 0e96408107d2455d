// Package config has the settings of a store.
package config

type Config struct {
	RaftHeartbeatTicks, RaftElectionTimeoutTicks int
	// The leader compacts the log when it has this many applied entries.
	RaftLogGcCountLimit uint64
}

func NewTestConfig() *Config {
	return &Config{RaftHeartbeatTicks: 2, RaftElectionTimeoutTicks: 10, RaftLogGcCountLimit: 1 << 20}
}
