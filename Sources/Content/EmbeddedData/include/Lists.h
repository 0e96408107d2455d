#ifndef EMBEDDED_FILES_LISTS_H
#define EMBEDDED_FILES_LISTS_H

struct EmbeddedFile {
    const char *path;
    const char *text;
};

// Each list ends with a row whose path is NULL.
extern const struct EmbeddedFile embedded_adapters[];
extern const struct EmbeddedFile embedded_manual[];
extern const struct EmbeddedFile embedded_help[];
extern const struct EmbeddedFile embedded_languages[];
extern const struct EmbeddedFile embedded_page[];
extern const struct EmbeddedFile embedded_lessons[];
extern const struct EmbeddedFile embedded_snippets[];
extern const struct EmbeddedFile embedded_stories[];
extern const struct EmbeddedFile embedded_themes[];

#endif
