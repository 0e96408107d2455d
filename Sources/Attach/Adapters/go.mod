module raftarium

// The adapters are compiled as part of the lab's module, and TinyKV selects this version.
go 1.13
