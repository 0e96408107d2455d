#include "Lists.h"

// Each theme in the Themes folder needs a row here, and its name in BuiltInThemes.swift.
const struct EmbeddedFile embedded_themes[] = {
#define PATH "../../../Themes/default-dark.toml"
#include "File.h"
#define PATH "../../../Themes/default-light.toml"
#include "File.h"
#define PATH "../../../Themes/cvd-dark.toml"
#include "File.h"
#define PATH "../../../Themes/cvd-light.toml"
#include "File.h"
#define PATH "../../../Themes/high-contrast.toml"
#include "File.h"
#define PATH "../../../Themes/mono.toml"
#include "File.h"
    {0},
};
