// Package metapb describes stores and regions.
package metapb

type Store struct{ Id uint64 }

type Peer struct{ Id, StoreId uint64 }

type RegionEpoch struct{ ConfVer, Version uint64 }

type Region struct {
	Id          uint64
	RegionEpoch *RegionEpoch
	Peers       []*Peer
}
