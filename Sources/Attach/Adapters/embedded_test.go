package raftarium

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const listPath = "../../Content/EmbeddedData/Adapters.c"

const listFormat = `#include "Lists.h"

// Attach/Adapters/embedded_test.go writes this list. AdapterFiles.swift reads it, so it embeds itself.
const struct EmbeddedFile embedded_adapters[] = {
#define PATH "Adapters.c"
#include "File.h"
%s    {0},
};
`

func isEmbedded(path string) bool {
	isGo := strings.HasSuffix(path, ".go") || strings.HasSuffix(path, ".go.in")
	isTest := strings.HasSuffix(path, "_test.go") || strings.Contains(path, "testdata/")
	return isGo && !isTest && path != "doc.go" && filepath.Base(path) != "stub.go"
}

func TestEveryFileIsEmbedded(t *testing.T) {
	var rows string
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if isEmbedded(path) {
			rows += fmt.Sprintf("#define PATH \"../../Attach/Adapters/%s\"\n#include \"File.h\"\n", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	wanted := fmt.Sprintf(listFormat, rows)
	if list, _ := os.ReadFile(listPath); string(list) == wanted {
		return
	}
	if os.Getenv("UPDATE") != "1" {
		t.Fatal("Adapters.c is out of date. Run: UPDATE=1 go test .")
	}
	if err := os.WriteFile(listPath, []byte(wanted), 0o644); err != nil {
		t.Fatal(err)
	}
}
