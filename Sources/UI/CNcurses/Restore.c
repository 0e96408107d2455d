// Restores the terminal however the program ends: normally, on a signal, or on a Swift trap.
//
// The handlers call only async-signal-safe functions: open, write, poll, tcflush, tcsetattr, dup2,
// pread, sigaction, sigprocmask, raise. ncurses itself restores only after SIGINT and SIGTERM.

#include "Shared.h"

#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <term.h>
#include <termios.h>
#include <unistd.h>

#include "CNcurses.h"

static struct termios saved_modes;
static char reset_string[512];
static size_t reset_length;
// The sequence that leaves the alternate screen, for exits that skip endwin.
static char leave_string[64];
static volatile sig_atomic_t is_armed;
// While the screen is open, standard error is buffered in memory and printed afterward.
static int buffered_errors = -1;
static int real_errors = -1;

// The signals that end a process: crashes first, then those sent by other processes.
static const int fatal_signals[] = {
    SIGSEGV, SIGBUS,  SIGILL,    SIGTRAP, SIGFPE,  SIGABRT, SIGSYS,  SIGHUP,    SIGQUIT, SIGTERM,
    SIGINT,  SIGPIPE, SIGALRM,   SIGUSR1, SIGUSR2, SIGPROF, SIGXCPU, SIGVTALRM, SIGXFSZ, SIGIO,
#ifdef SIGPWR
    SIGPWR,
#endif
};
enum { CRASH_COUNT = 7, FATAL_COUNT = sizeof fatal_signals / sizeof fatal_signals[0] };
// The message to print after a crash.
static char crash_text[2048];
static struct sigaction old_actions[FATAL_COUNT];
// How many of the fatal signals, from the first, are handled here.
static int handled_count;
// The signal that requested a graceful exit; 0 if none has.
static volatile sig_atomic_t exit_signal;
// The time that the program gets to save its state.
enum { GRACE_SECONDS = 2 };

size_t cc_copy_capability(char *text, size_t capacity, const char *capability) {
    size_t length = 0;
    if (!capability || capability == (char *)-1 || strlen(capability) >= capacity) capability = "";
    while (*capability) {
        const char *delay_end = strncmp(capability, "$<", 2) == 0 ? strchr(capability, '>') : NULL;
        if (delay_end) capability = delay_end + 1;
        else text[length++] = *capability++;
    }
    text[length] = 0;
    return length;
}

static void append(const char *text) {
    size_t room = sizeof reset_string - reset_length;
    reset_length += cc_copy_capability(reset_string + reset_length, room, text);
}

// Entering the alternate screen pushes the window title and leaving pops it. Pushes and pops must
// stay balanced.
size_t cc_leave_without_title(char *text, size_t capacity) {
    static const char title[] = "\033[23;0;0t";
    cc_copy_capability(text, capacity, tigetstr("rmcup"));
    char *match = strstr(text, title);
    if (match) memmove(match, match + strlen(title), strlen(match + strlen(title)) + 1);
    return strlen(text);
}

void cc_restore_prepare(const cc_options *options) {
    tcgetattr(STDIN_FILENO, &saved_modes);
    reset_length = 0;
    leave_string[0] = 0;
    const char *leave = tigetstr("rmcup");
    int is_xterm_like = leave && leave != (char *)-1 && strstr(leave, "?1049l");
    if (is_xterm_like) append("\033[?2026l");
    if (options->tells_background) append("\033[?2031l");
    // The user may enable the mouse later.
    append("\033[?1000l\033[?1002l\033[?1006l\033[?2004l");
    append(tigetstr("sgr0"));
    append(tigetstr("op"));
    append(tigetstr("rmkx"));
    append(tigetstr("cnorm"));
    if (leave && leave != (char *)-1 && !options->stays_on_screen) {
        cc_copy_capability(leave_string, sizeof leave_string, leave);
        return;
    }
    // Without an alternate screen, the last frame stays and the shell continues below it.
    append(tiparm(tigetstr("cup"), 998, 0));
    append("\r\n");
}

void cc_write_all(int file, const char *bytes, size_t length) {
    while (length > 0) {
        ssize_t count = write(file, bytes, length);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return;
        bytes += count;
        length -= (size_t)count;
    }
}

// Writes to a terminal even if nothing reads from it. After a timeout, pending output is discarded,
// so that a signal can still end the program.
static void write_with_timeout(int file, const char *bytes, size_t length) {
    // Reopen the terminal: other processes share the original and may not expect O_NONBLOCK.
    char name[] = "/proc/self/fd/1";
    name[sizeof name - 2] = (char)('0' + file);
    int own = open(name, O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    int output = own < 0 ? file : own;
    for (int flushes = 0; length > 0 && flushes < 3;) {
        ssize_t count = write(output, bytes, length);
        if (count >= 0) {
            bytes += count;
            length -= (size_t)count;
            continue;
        }
        if (errno == EINTR) continue;
        if (errno != EAGAIN) break;
        struct pollfd room = {.fd = output, .events = POLLOUT};
        if (poll(&room, 1, 300) != 0) continue;
        flushes++;
        tcflush(output, TCOFLUSH);
        // The flush may have cut an escape sequence short, so cancel it.
        ssize_t cancelled = write(output, "\030", 1);
        (void)cancelled;
    }
    if (own >= 0) close(own);
}

static void buffer_errors(void) {
    if (!isatty(STDERR_FILENO)) return;
    buffered_errors = cc_memory_file("errors");
    if (buffered_errors < 0) return;
    real_errors = dup(STDERR_FILENO);
    if (real_errors >= 0) dup2(buffered_errors, STDERR_FILENO);
}

static void flush_errors(void) {
    if (buffered_errors < 0) return;
    if (real_errors >= 0) {
        dup2(real_errors, STDERR_FILENO);
        close(real_errors);
        char block[1024];
        off_t offset = 0;
        ssize_t count;
        while ((count = pread(buffered_errors, block, sizeof block, offset)) > 0) {
            write_with_timeout(STDERR_FILENO, block, (size_t)count);
            offset += count;
        }
    }
    close(buffered_errors);
    buffered_errors = real_errors = -1;
}

void cc_restore_disarm(int leaves_screen) {
    if (!is_armed) return;
    is_armed = 0;
    write_with_timeout(STDOUT_FILENO, reset_string, reset_length);
    if (leaves_screen) write_with_timeout(STDOUT_FILENO, leave_string, strlen(leave_string));
    tcsetattr(STDIN_FILENO, TCSANOW, &saved_modes);
    flush_errors();
}

// Prints the crash message. Swift's handler, if there is one, follows with a backtrace that fills
// the screen, so the message is then repeated.
static void report_crash(const struct sigaction *previous, siginfo_t *info, ucontext_t *context) {
    write_with_timeout(STDERR_FILENO, crash_text, strlen(crash_text));
    int has_handler = (previous->sa_flags & SA_SIGINFO) && previous->sa_handler != SIG_DFL;
    if (!has_handler) return;
    // That handler needs signals of its own, and ctrl-c must be able to end it.
    cc_restore_finish();
    sigprocmask(SIG_SETMASK, &context->uc_sigmask, NULL);
    previous->sa_sigaction(info->si_signo, info, context);
    write_with_timeout(STDERR_FILENO, crash_text, strlen(crash_text));
    signal(info->si_signo, SIG_DFL);
}

static void on_fatal(int number, siginfo_t *info, void *context) {
    int saved_errno = errno;
    // Exit gracefully, as on the quit key, by ending the wait for input. If that takes too long,
    // the alarm ends the program.
    if ((number == SIGHUP || number == SIGTERM) && is_armed && !exit_signal) {
        exit_signal = number;
        cc_wake();
        alarm(GRACE_SECONDS);
        errno = saved_errno;
        return;
    }
    if (number == SIGALRM && exit_signal) number = exit_signal;
    cc_restore_disarm(1);
    for (int i = 0; i < FATAL_COUNT; i++) {
        if (fatal_signals[i] != number) continue;
        sigaction(number, &old_actions[i], NULL);
        if (i < CRASH_COUNT) report_crash(&old_actions[i], info, context);
    }
    errno = saved_errno;
    // A CPU fault recurs on return, with its original details. A sent signal is raised again.
#ifdef __linux__
    if (info->si_code <= 0 || info->si_code == SI_KERNEL) raise(number);
#else
    // Elsewhere, the sign of si_code doesn't tell the two apart: Darwin's SI_USER is positive.
    raise(number);
#endif
}

int cc_exit_requested(void) { return exit_signal != 0; }

void cc_go_as_asked(void) {
    if (!exit_signal) return;
    alarm(0);
    signal(exit_signal, SIG_DFL);
    raise(exit_signal);
}

static void handle_fatal_signals(int count) {
    static char stack[64 * 1024];
    stack_t current;
    if (sigaltstack(NULL, &current) == 0 && (current.ss_flags & SS_DISABLE)) {
        stack_t own = {.ss_sp = stack, .ss_size = sizeof stack};
        sigaltstack(&own, NULL);
    }
    struct sigaction action;
    memset(&action, 0, sizeof action);
    action.sa_sigaction = on_fatal;
    action.sa_flags = SA_ONSTACK | SA_SIGINFO;
    sigfillset(&action.sa_mask);
    for (; handled_count < count; handled_count++) {
        sigaction(fatal_signals[handled_count], NULL, &old_actions[handled_count]);
        // What the caller ignores, as nohup does with SIGHUP, stays ignored.
        if (old_actions[handled_count].sa_handler == SIG_IGN) continue;
        sigaction(fatal_signals[handled_count], &action, NULL);
    }
}

void cc_restore_arm(void) {
    handle_fatal_signals(FATAL_COUNT);
    buffer_errors();
    is_armed = 1;
}

void cc_tell_after_crash(const char *text) {
    // Write the first byte last, so that a handler always sees a terminated string.
    crash_text[0] = 0;
    size_t length = strnlen(text, sizeof crash_text - 1);
    memcpy(crash_text + 1, text + 1, length > 0 ? length - 1 : 0);
    crash_text[length] = 0;
    crash_text[0] = text[0];
    handle_fatal_signals(CRASH_COUNT);
}

void cc_restore_finish(void) {
    for (int i = 0; i < handled_count; i++) sigaction(fatal_signals[i], &old_actions[i], NULL);
    handled_count = 0;
}
