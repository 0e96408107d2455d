#include "Lists.h"

// Each language in the Languages folder needs a row here, and its code in BuiltInLanguages.swift.
const struct EmbeddedFile embedded_languages[] = {
#define PATH "../Languages/en.toml"
#include "File.h"
// The browser engine loads the others when they are needed.
#if __STDC_HOSTED__
#define PATH "../Languages/zh.toml"
#include "File.h"
#endif
    {0},
};
