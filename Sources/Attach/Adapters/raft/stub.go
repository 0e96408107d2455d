// Package raft stands for the user's package.
package raft

// Make is the constructor in MIT's lab. Its signature varies from year to year.
var Make interface{}

// ZZServe comes with the files that the build adds to a package of TinyKV or etcd.
var ZZServe func()
