// Declarations that are internal to this module.
#ifndef CC_SHARED_H
#define CC_SHARED_H

#define _GNU_SOURCE
#define NCURSES_WIDECHAR 1

#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <wchar.h>

#include "CNcurses.h"

// Portable.c

// Creates an in-memory or unlinked file; -1 on failure.
int cc_memory_file(const char *name);
// Creates a nonblocking, close-on-exec pipe.
int cc_nonblocking_pipe(int ends[2]);

// Restore.c

// Copies a terminfo string without its delays, such as $<2>, so that it can be written directly.
// Returns the length. The copy is empty if the string is missing or too long.
size_t cc_copy_capability(char *text, size_t capacity, const char *capability);
// Saves the terminal modes, and builds the reset sequence from the current terminfo entry.
void cc_restore_prepare(const cc_options *options);
// The sequence that leaves the alternate screen without popping the title. Returns its length, or
// 0.
size_t cc_leave_without_title(char *text, size_t capacity);
// From now on, a fatal signal restores the terminal first.
void cc_restore_arm(void);
// Restores the terminal modes and standard error. May be called more than once.
// leaves_screen: whether to leave the alternate screen too, because endwin was not called.
void cc_restore_disarm(int leaves_screen);
// Removes the handlers.
void cc_restore_finish(void);
// Whether a signal requested a graceful exit.
int cc_exit_requested(void);

// Input.c

// Set by handlers; read and cleared by cc_read_keys.
extern volatile sig_atomic_t cc_was_resized;
extern volatile sig_atomic_t cc_was_continued;
// Installs handlers for resize, stop and continue, which end a wait through a self-pipe.
int cc_input_start(void);
void cc_input_stop(void);
// Ends a wait for keys; handlers may call it.
void cc_wake(void);

// CNcurses.c

// Resizes the screen to the kernel's window size.
void cc_adopt_size(void);
// Call after entering the alternate screen: returns to the main screen if the options say so.
void cc_stay_on_screen(void);
// Enables the modes that ncurses does not manage: bracketed paste, mouse, background reports.
void cc_switch_modes_on(void);

// Output.c

// The stream for ncurses: the terminal, or an in-memory file while a frame is drawn.
FILE *cc_output_open(void);
void cc_output_close(void);
// Buffers the output of ncurses until cc_output_release.
void cc_output_buffer(void);
// The sequences around a frame. Each may be empty, and together they must be short.
typedef struct {
    const char *begin;
    const char *end;
    // Hide the cursor during a frame that the terminal may show in parts.
    const char *hide_cursor;
    const char *show_cursor;
} cc_frame_marks;
// Writes the buffered frame and its marks at once. Returns the number of bytes.
int cc_output_release(const cc_frame_marks *marks);

// Restore.c

// Writes all bytes, retrying after interruptions.
void cc_write_all(int file, const char *bytes, size_t length);

// DirectColor.c

// Derives an entry with 256 or CC_DIRECT colors from the current one, and installs it for newterm.
// Returns its name, or NULL if the current entry already has those colors or has none.
const char *cc_color_entry(int colors);
void cc_color_entry_uninstall(void);

#endif
