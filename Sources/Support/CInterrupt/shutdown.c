#include "CInterrupt.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <time.h>
#include <unistd.h>

// The grace period. It is extended while the program only waits for a processor, so that a busy
// machine does not cost the results.
static const long grace_ms = 700;
// A program that uses no processor time for this long is blocked.
static const long blocked_ms = 350;
static const int sample_ms = 25;

static int requests[2] = {-1, -1};
static void (*clean_up)(void);

static long microseconds(clockid_t clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec * 1000000L + now.tv_nsec / 1000;
}

// The processor time of all threads but the calling one, in microseconds.
static long work_us(void) {
    const long own = microseconds(CLOCK_THREAD_CPUTIME_ID);
    return microseconds(CLOCK_PROCESS_CPUTIME_ID) - own;
}

static void wait_for_grace_period(void) {
    const long start = microseconds(CLOCK_MONOTONIC), start_work = work_us();
    long last_progress = start, last_work = start_work;
    for (;;) {
        poll(NULL, 0, sample_ms);
        const long now = microseconds(CLOCK_MONOTONIC), work = work_us();
        // Less than a millisecond is the noise of timers and of this measurement.
        if (work - last_work > 1000) last_progress = now;
        last_work = work;
        if (now - start < grace_ms * 1000) continue;
        const bool has_had_its_time = work - start_work > grace_ms * 1000;
        if (has_had_its_time || now - last_progress > blocked_ms * 1000) return;
    }
}

static void *watch(void *unused) {
    unsigned char signal_number;
    while (read(requests[0], &signal_number, 1) != 1) {
        if (errno != EINTR) return unused;
    }
    wait_for_grace_period();
    if (clean_up != NULL) clean_up();
    shutdown_die_of(signal_number);
}

int shutdown_watch(void (*last_action)(void)) {
    if (requests[0] >= 0) return 0;
    clean_up = last_action;
    if (pipe(requests) != 0) return -1;
    fcntl(requests[0], F_SETFD, FD_CLOEXEC);
    fcntl(requests[1], F_SETFD, FD_CLOEXEC);
    fcntl(requests[1], F_SETFL, O_NONBLOCK);
    // The thread inherits this mask, so that it takes no signal that another thread waits for.
    sigset_t all, previous;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &previous);
    pthread_t thread;
    const int failure = pthread_create(&thread, NULL, watch, NULL);
    pthread_sigmask(SIG_SETMASK, &previous, NULL);
    return failure ? failure : pthread_detach(thread);
}

void shutdown_begin(int signal_number) {
    const unsigned char byte = (unsigned char)signal_number;
    const int saved_errno = errno;
    // Only the first request counts, so a full pipe does no harm.
    (void)!write(requests[1], &byte, 1);
    errno = saved_errno;
}

_Noreturn void shutdown_die_of(int number) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, number);
    signal(number, SIG_DFL);
    pthread_sigmask(SIG_UNBLOCK, &set, NULL);
    raise(number);
    // The first process of a container gets no signal that it does not handle.
    _exit(128 + number);
}
