// Startup and shutdown, colors, and drawing cells.

#include "Shared.h"

#include <curses.h>
#include <fcntl.h>
#include <langinfo.h>
#include <limits.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/ioctl.h>
#include <term.h>
#include <unistd.h>
#include <wchar.h>

#include "CNcurses.h"

static SCREEN *screen;
static char substitute[32];
static int color_count;
static int has_default_colors;
static int has_italics;
static int is_synchronized;
static int stays_on_screen;
static int reports_background;
static int uses_mouse;
static int cursor_state;

// Finds a terminfo entry: TERM's, or else a widely supported one. initscr would exit on an unknown
// TERM, which is common over ssh from a new terminal.
static const char *find_entry(void) {
    const char *term = getenv("TERM");
    const char *names[] = {term, "xterm-256color", "xterm", "vt100"};
    substitute[0] = 0;
    for (int i = 0; i < 4; i++) {
        int error;
        if (!names[i] || !*names[i] || setupterm(names[i], STDOUT_FILENO, &error) != OK) continue;
        if (i > 0) snprintf(substitute, sizeof substitute, "%s", names[i]);
        return names[i];
    }
    return NULL;
}

// Deletes the text from `begin` through `end` in a capability of the current entry.
static void strip_capability(const char *name, const char *begin, const char *end) {
    char *capability = tigetstr((char *)name);
    int exists = capability && capability != (char *)-1;
    char *start = exists ? strstr(capability, begin) : NULL;
    char *rest = start ? strstr(start, end) : NULL;
    if (rest) memmove(start, rest + strlen(end), strlen(rest + strlen(end)) + 1);
}

// On xterm, every attribute change also exits the alternate character set, which costs three bytes.
// This program never enters it.
static void strip_alternate_charset(void) {
    strip_capability("sgr", "%?%p9%t\033(0", "%e\033(B%;");
    strip_capability("sgr0", "\033(B", "\033(B");
}

// On exit, ncurses sends "oc", which resets the terminal's palette. The program never changes the
// palette, so that would only discard the user's own.
static void keep_palette(void) {
    char *reset = tigetstr("oc");
    if (reset && reset != (char *)-1) reset[0] = 0;
}

static void start_colors(void) {
    keep_palette();
    color_count = has_default_colors = 0;
    if (!has_colors() || start_color() != OK) return;
    color_count = COLORS;
    has_default_colors = use_default_colors() == OK;
}

static void set_modes(void) {
    raw();
    noecho();
    nonl();
    intrflush(stdscr, FALSE);
    typeahead(-1);
    scrollok(stdscr, FALSE);
}

void cc_use_mouse(int is_on) {
    uses_mouse = is_on;
    // Columns beyond 223 can be reported only in mode 1006, whatever the entry says.
    // Mode 1002 adds dragging. A terminal that lacks it stays in mode 1000.
    cc_write(is_on ? "\033[?1000h\033[?1002h\033[?1006h" : "\033[?1006l\033[?1002l\033[?1000l");
}

// Reads keys from the terminal even if standard input is redirected or closed.
static int attach_keyboard(void) {
    if (isatty(STDIN_FILENO)) return 1;
    int keyboard = cc_open_keyboard();
    if (keyboard < 0) return 0;
    int is_attached = keyboard == STDIN_FILENO || dup2(keyboard, STDIN_FILENO) == STDIN_FILENO;
    if (keyboard != STDIN_FILENO) close(keyboard);
    return is_attached;
}

// ncurses always enters the alternate screen. Leave it, and make room below the shell's output. The
// next frame is redrawn in full.
void cc_stay_on_screen(void) {
    if (!stays_on_screen) return;
    char leave[64];
    ssize_t written = write(STDOUT_FILENO, leave, cc_leave_without_title(leave, sizeof leave));
    for (int i = 0; i < LINES; i++) written = write(STDOUT_FILENO, "\n", 1);
    (void)written;
    cc_invalidate();
}

void cc_switch_modes_on(void) {
    cc_write("\033[?2004h");
    if (reports_background) cc_write("\033[?2031h");
    if (uses_mouse) cc_use_mouse(1);
}

int cc_start(const cc_options *options) {
    if (screen) return CC_STARTED;
    if (!isatty(STDOUT_FILENO)) return CC_NOT_A_TERMINAL;
    if (!attach_keyboard()) return CC_NO_KEYBOARD;
    cc_missing_locale();
    cc_keep_free_memory();
    // Use the kernel's window size, not stale values in the environment.
    unsetenv("LINES");
    unsetenv("COLUMNS");
    const char *name = find_entry();
    if (!name) return CC_UNKNOWN;
    const char *move_cursor = tigetstr("cup");
    if (!move_cursor || move_cursor == (char *)-1) return CC_NO_CURSOR;
    const char *italic = tigetstr("sitm");
    has_italics = italic && italic != (char *)-1;
    is_synchronized = options->is_synchronized;
    stays_on_screen = options->stays_on_screen;
    reports_background = options->tells_background;
    uses_mouse = options->uses_mouse;
    cc_restore_prepare(options);
    // Replace a direct-color entry with ours, which can express black.
    int colors = options->colors == 0 && tigetnum("colors") > 256 ? CC_DIRECT : options->colors;
    const char *custom = colors > 0 ? cc_color_entry(colors) : NULL;
    // Install the handlers first: ncurses does not replace existing ones.
    cc_restore_arm();
    FILE *output = cc_output_open();
    if (output && cc_input_start() == 0) screen = newterm(custom ? custom : name, output, stdin);
    if (!screen && custom) screen = newterm(name, output, stdin);
    cc_color_entry_uninstall();
    if (!screen) {
        cc_output_close();
        cc_input_stop();
        cc_restore_disarm(0);
        cc_restore_finish();
        return CC_UNKNOWN;
    }
    set_term(screen);
    strip_alternate_charset();
    set_modes();
    start_colors();
    curs_set(0);
    cursor_state = 0;
    // Until the screen has been left and reentered once, ncurses flushes on every cursor move.
    def_prog_mode();
    endwin();
    refresh();
    cc_stay_on_screen();
    cc_switch_modes_on();
    static int is_registered;
    if (!is_registered) is_registered = atexit(cc_stop) == 0;
    return CC_STARTED;
}

void cc_stop(void) {
    if (!screen) return;
    endwin();
    cc_restore_disarm(0);
    cc_input_stop();
    cc_restore_finish();
    delscreen(screen);
    screen = NULL;
    cc_output_close();
}

void cc_adopt_size(void) {
    struct winsize size;
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0) return;
    if (size.ws_row > 0 && size.ws_col > 0) resize_term(size.ws_row, size.ws_col);
}

void cc_invalidate(void) { clearok(curscr, TRUE); }

void cc_size(int *width, int *height) { getmaxyx(stdscr, *height, *width); }

int cc_colors(void) { return color_count; }

int cc_pair(int foreground, int background) {
    // alloc_pair fails badly on terminals without color.
    if (color_count == 0) return 0;
    if (!has_default_colors) {
        if (foreground < 0) foreground = COLOR_WHITE;
        if (background < 0) background = COLOR_BLACK;
    }
    if (foreground < 0 && background < 0) return 0;
    int pair = alloc_pair(foreground, background);
    return pair < 0 ? 0 : pair;
}

static attr_t attributes(uint8_t modifiers) {
    attr_t result = A_NORMAL;
    if (modifiers & 1) result |= A_BOLD;
    if (modifiers & 2) result |= A_DIM;
    if (modifiers & 4) result |= A_UNDERLINE;
    if (modifiers & 8) result |= A_REVERSE;
    if (modifiers & 16) result |= has_italics ? A_ITALIC : A_UNDERLINE;
    return result;
}

// Draws at most PART_LIMIT cells of a row.
enum { PART_LIMIT = 256 };
static void put_part(int row, int column, const cc_cell *cells, int count) {
    cchar_t line[2 * PART_LIMIT];
    int length = 0;
    // The right half of a wide character is drawn with its left half.
    while (count > 0 && cells->width == 0) {
        cells++;
        count--;
        column++;
    }
    for (int i = 0; i < count; i++) {
        const cc_cell *cell = &cells[i];
        if (cell->width == 0) continue;
        wchar_t text[4] = {(wchar_t)cell->scalar, (wchar_t)cell->first_mark,
                           (wchar_t)cell->second_mark, 0};
        int copies = 1;
        // If the C library disagrees about the width, columns would shift, so draw "?".
        if (cell->scalar >= 0x300 && wcwidth(text[0]) != cell->width) {
            text[0] = L'?';
            text[1] = 0;
            copies = cell->width;
        }
        if (text[1] && wcwidth(text[1]) != 0) text[1] = 0;
        if (text[1] && text[2] && wcwidth(text[2]) != 0) text[2] = 0;
        int pair = cell->pair;
        for (int copy = 0; copy < copies; copy++) {
            setcchar(&line[length++], text, attributes(cell->modifiers), 0, &pair);
        }
    }
    mvadd_wchnstr(row, column, line, length);
}

void cc_put_row(int row, int column, const cc_cell *cells, int count) {
    for (int start = 0; start < count; start += PART_LIMIT) {
        int rest = count - start;
        put_part(row, column + start, cells + start, rest < PART_LIMIT ? rest : PART_LIMIT);
    }
}

int cc_flush(int cursor_x, int cursor_y) {
    int is_visible = cursor_x >= 0 && cursor_y >= 0;
    leaveok(stdscr, !is_visible);
    if (is_visible) move(cursor_y, cursor_x);
    cc_output_buffer();
    // Hide the cursor before drawing, and show it once it is in position.
    if (!is_visible && cursor_state) curs_set(0);
    wnoutrefresh(stdscr);
    doupdate();
    int stays_visible = is_visible && cursor_state;
    if (is_visible && !cursor_state) curs_set(1);
    cursor_state = is_visible;
    char hide[33], show[33];
    cc_copy_capability(hide, sizeof hide, tigetstr("civis"));
    cc_copy_capability(show, sizeof show, tigetstr("cnorm"));
    cc_frame_marks marks = {
        .begin = is_synchronized ? "\033[?2026h" : "",
        .end = is_synchronized ? "\033[?2026l" : "",
        .hide_cursor = stays_visible ? hide : "",
        .show_cursor = stays_visible ? show : "",
    };
    return cc_output_release(&marks);
}

void cc_write(const char *text) { cc_write_all(STDOUT_FILENO, text, strlen(text)); }

const char *cc_capability(const char *name) {
    const char *text = tigetstr((char *)name);
    return text && text != (char *)-1 ? text : "";
}

const char *cc_substitute(void) { return substitute; }

const char *cc_terminal_name(void) {
    const char *name = getenv("TERM");
    return name ? name : "";
}

int cc_entry_colors(void) {
    if (screen) return color_count;
    int count = find_entry() ? tigetnum("colors") : 0;
    return count < 0 ? 0 : count;
}

// The locale that the environment requests, in setlocale's order of precedence.
static const char *requested_locale(void) {
    const char *names[] = {"LC_ALL", "LC_CTYPE", "LANG"};
    for (int i = 0; i < 3; i++) {
        const char *value = getenv(names[i]);
        if (value && *value) return value;
    }
    return "";
}

// On macOS, the locale is named "UTF-8".
static void use_utf8(void) {
    if (!setlocale(LC_CTYPE, "C.UTF-8")) setlocale(LC_CTYPE, "UTF-8");
}

static int starts_with_utf8(const char *text) {
    return strncasecmp(text, "utf-8", 5) == 0 || strncasecmp(text, "utf8", 4) == 0;
}

const char *cc_missing_locale(void) {
    static char missing[64];
    missing[0] = 0;
    const char *requested = requested_locale();
    // This fails if any category's locale is missing, but only LC_CTYPE determines the encoding.
    setlocale(LC_ALL, "");
    int exists = setlocale(LC_CTYPE, "") != NULL;
    // Containers set no locale, and ssh from macOS forwards only the name of the encoding.
    int is_generic = !*requested || starts_with_utf8(requested);
    if (is_generic) use_utf8();
    if (exists || is_generic) return missing;
    snprintf(missing, sizeof missing, "%s", requested);
    // The locale may have been forwarded over ssh. Any UTF-8 locale has the same characters.
    const char *set = strchr(requested, '.');
    if (set && starts_with_utf8(set + 1)) use_utf8();
    return missing;
}

int cc_has_wide_text(void) {
    cc_missing_locale();
    char bytes[MB_LEN_MAX];
    return wctomb(bytes, L'\u4E2D') > 0;
}

int cc_is_utf8(void) {
    cc_missing_locale();
    return strcmp(nl_langinfo(CODESET), "UTF-8") == 0;
}
