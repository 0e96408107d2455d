// What the page gives to the browser engine.
#include <stdint.h>

#include "EmbeddedFiles.h"

#define HOST(name) __attribute__((import_module("host"), import_name(#name))) host_##name

/// Milliseconds since some start.
double HOST(clock)(void);
/// Each cell is four numbers: scalar, foreground, background, and modifiers with the width.
void HOST(draw)(const uint32_t *_Nonnull cells, int width, int height, int cursor);
/// Delays the frames that follow.
void HOST(pause)(int milliseconds);
