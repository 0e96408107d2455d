// Linux-specific calls, with fallbacks for other systems.

#include "Shared.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/mman.h>

int cc_memory_file(const char *name) { return memfd_create(name, MFD_CLOEXEC); }

int cc_nonblocking_pipe(int ends[2]) { return pipe2(ends, O_NONBLOCK | O_CLOEXEC); }

int cc_open_keyboard(void) { return open("/dev/tty", O_RDWR | O_CLOEXEC); }
#else
// An unlinked temporary file.
int cc_memory_file(const char *name) {
    (void)name;
    char path[] = "/tmp/raftarium-XXXXXX";
    int file = mkstemp(path);
    if (file < 0) return -1;
    unlink(path);
    fcntl(file, F_SETFD, FD_CLOEXEC);
    return file;
}

int cc_nonblocking_pipe(int ends[2]) {
    if (pipe(ends) != 0) return -1;
    for (int i = 0; i < 2; i++) {
        fcntl(ends[i], F_SETFD, FD_CLOEXEC);
        fcntl(ends[i], F_SETFL, O_NONBLOCK);
    }
    return 0;
}

// On macOS, poll does not work on /dev/tty, but it does on the terminal's own device.
int cc_open_keyboard(void) {
    const char *name = ttyname(STDOUT_FILENO);
    return open(name ? name : "/dev/tty", O_RDWR | O_CLOEXEC);
}
#endif

#ifdef __GLIBC__
#include <malloc.h>

// By default, glibc returns each frame's buffers to the system, and the next frame waits for them.
void cc_keep_free_memory(void) {
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
    mallopt(M_TRIM_THRESHOLD, 8 << 20);
}
#else
void cc_keep_free_memory(void) {}
#endif
