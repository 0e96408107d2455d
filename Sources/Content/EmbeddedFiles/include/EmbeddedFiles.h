#ifndef EMBEDDED_FILES_H
#define EMBEDDED_FILES_H

// Reads the files that the target EmbeddedData embeds in the binary.

/// The text of an embedded file, such as `Themes/mono.toml`, in static memory. An unknown path is a
/// programming error and aborts.
const char *_Nonnull embedded_text(const char *_Nonnull path)
    __attribute__((swift_name("embeddedText(_:)")));

/// The number of bytes before the first of these characters, or before the end. The C library scans
/// many bytes at a time.
long length_before_any(const char *_Nonnull text, const char *_Nonnull characters)
    __attribute__((swift_name("lengthBeforeAny(_:_:)")));

/// The same for a whole string.
long length_before_text(const char *_Nonnull text, const char *_Nonnull needle)
    __attribute__((swift_name("lengthBeforeText(_:_:)")));

#endif
