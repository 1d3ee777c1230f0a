#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "forks.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/syscall.h>
#endif

bool make_pipe(int ends[2]) {
#ifdef __linux__
    return pipe2(ends, O_CLOEXEC) == 0;
#else
    if (pipe(ends) != 0) return false;
    fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    fcntl(ends[1], F_SETFD, FD_CLOEXEC);
    return true;
#endif
}

pid_t fork_without_signals(void) {
    // If SIGCHLD is ignored, which a process inherits, the system discards the exit status of children.
    struct sigaction action;
    if (sigaction(SIGCHLD, NULL, &action) == 0 && action.sa_handler == SIG_IGN) signal(SIGCHLD, SIG_DFL);
    sigset_t all, mask;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &mask);
    pid_t child = fork();
    int error = errno;
    if (child != 0) pthread_sigmask(SIG_SETMASK, &mask, NULL);
    errno = error;
    return child;
}

static void close_from(int first) {
#ifdef SYS_close_range
    if (syscall(SYS_close_range, first, ~0u, 0) == 0) return;
#endif
    // The limit may be a billion, but descriptors are handed out from the lowest on.
    struct rlimit limit;
    int end = getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < 65536 ? (int)limit.rlim_cur : 65536;
    for (int descriptor = first; descriptor < end; descriptor++) close(descriptor);
}

bool keep_only(int kept[], int count) {
    // If this process was started without standard streams, one may have the number that another is to get.
    for (int index = 0; index < count; index++) {
        int moved = kept[index] < count ? fcntl(kept[index], F_DUPFD, count) : kept[index];
        if (moved < 0) return false;
        kept[index] = moved;
    }
    for (int index = 0; index < count; index++) {
        if (dup2(kept[index], index) < 0) return false;
        kept[index] = index;
    }
    close_from(count);
    return true;
}
