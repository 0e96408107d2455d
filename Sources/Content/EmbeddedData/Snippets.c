#include "Lists.h"

// What `raftarium explain --snippet` prints.
const struct EmbeddedFile embedded_snippets[] = {
#define PATH "../Snippets/lab.go"
#include "File.h"
#define PATH "../Snippets/tinykv.go"
#include "File.h"
#define PATH "../Snippets/stat.rs"
#include "File.h"
#define PATH "../Snippets/Stat.java"
#include "File.h"
#define PATH "../Snippets/stat.py"
#include "File.h"
    {0},
};
