// Package snap keeps the keys and values of each snapshot in a file.
package snap

import (
	"bytes"
	"fmt"
	"os"

	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/util/engine_util"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"github.com/Connor1996/badger"
	"github.com/Connor1996/badger/table"
	"github.com/Connor1996/badger/y"
)

var dataPrefix = engine_util.KeyWithCF(engine_util.CfDefault, nil)

type SnapKey struct{ RegionID, Term, Index uint64 }

func SnapKeyFromSnap(snapshot *eraftpb.Snapshot) (SnapKey, error) {
	var data rspb.RaftSnapshotData
	err := data.Unmarshal(snapshot.Data)
	return SnapKey{data.Region.Id, snapshot.Metadata.Term, snapshot.Metadata.Index}, err
}

type SnapManager struct{ folder string }

func NewSnapManager(folder string) *SnapManager { return &SnapManager{folder} }

func (m *SnapManager) Init() error { return os.MkdirAll(m.folder, 0o700) }

func (m *SnapManager) path(origin string, key SnapKey) string {
	return fmt.Sprintf("%s/%s-%d-%d-%d", m.folder, origin, key.RegionID, key.Term, key.Index)
}

// Build saves the data that a transaction sees.
func (m *SnapManager) Build(key SnapKey, txn *badger.Txn) error {
	if err := m.Init(); err != nil {
		return err
	}
	file, err := os.Create(m.path("built", key))
	if err != nil {
		return err
	}
	builder := table.NewExternalTableBuilder(file, nil, nil)
	defer builder.Close()
	engine_util.ForEach(txn, dataPrefix, func(key, value []byte) {
		y.Assert(builder.Add(key, y.ValueStruct{Value: value}) == nil)
	})
	return builder.Finish()
}

// Apply replaces the data in a database with that of a received snapshot.
func (m *SnapManager) Apply(key SnapKey, kv *badger.DB) error {
	file, err := os.Open(m.path("received", key))
	if err != nil {
		return err
	}
	defer file.Close()
	var batch engine_util.WriteBatch
	batch.DeletePrefix(kv, dataPrefix)
	batch.MustWriteToDB(kv)
	_, err = kv.IngestExternalFiles([]*os.File{file})
	return err
}

// A Snapshot is a file on its way from one store to another.
type Snapshot struct {
	bytes.Buffer
	path string
}

func (m *SnapManager) GetSnapshotForSending(key SnapKey) (*Snapshot, error) {
	snapshot := &Snapshot{path: m.path("built", key)}
	data, err := os.ReadFile(snapshot.path)
	snapshot.Write(data)
	return snapshot, err
}

func (m *SnapManager) GetSnapshotForReceiving(key SnapKey, _ []byte) (*Snapshot, error) {
	return &Snapshot{path: m.path("received", key)}, m.Init()
}

func (s *Snapshot) Exists() bool {
	_, err := os.Stat(s.path)
	return err == nil
}

func (s *Snapshot) Save() error { return os.WriteFile(s.path, s.Bytes(), 0o600) }
