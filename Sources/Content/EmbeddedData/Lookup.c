#include "EmbeddedFiles.h"

// The browser engine has no C library, and so no headers.
#if __STDC_HOSTED__
#include <stdio.h>
#else
// The page has the files that are not in the module. A file that it can't load is empty.
__attribute__((import_module("host"), import_name("file"))) const char *host_file(const char *path);
#endif

#include "Lists.h"

// Package.swift defines it for a release.
#ifndef SOURCES_DIGEST
#define SOURCES_DIGEST ""
#endif
static const struct EmbeddedFile about_build[] = {{"SourcesDigest", SOURCES_DIGEST}, {0}};

static const struct EmbeddedFile *const lists[] = {
    embedded_languages, embedded_themes, embedded_page, embedded_lessons,
    embedded_snippets, embedded_help, embedded_manual, embedded_stories, embedded_adapters,
    about_build,
};

// Paths in the lists are relative to this folder.
static const char *without_dots(const char *path) {
    while (path[0] == '.' && path[1] == '.' && path[2] == '/') path += 3;
    return path;
}

const char *embedded_text(const char *path) {
    for (unsigned list = 0; list < sizeof lists / sizeof *lists; list++) {
        for (const struct EmbeddedFile *file = lists[list]; file->path; file++) {
            if (__builtin_strcmp(without_dots(file->path), path) == 0) return file->text;
        }
    }
#if __STDC_HOSTED__
    fprintf(stderr, "%s is not among the embedded files\n", path);
    __builtin_trap();
#else
    return host_file(path);
#endif
}
