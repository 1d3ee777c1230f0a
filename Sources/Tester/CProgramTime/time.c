// The time that programs and the thread that started them have in common.
#include "CProgramTime.h"

#include <errno.h>
#include <stddef.h>

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include "state.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

int64_t real_time(int clock) {
    struct timespec time = {0};
    clock_gettime(clock, &time);
    return time.tv_sec * (int64_t)second + time.tv_nsec;
}

bool read_memory(pid_t process, uint64_t address, void *data, size_t size) {
    struct iovec here = {data, size}, there = {(void *)address, size};
    return process_vm_readv(process, &here, 1, &there, 1, 0) == (ssize_t)size;
}

bool write_memory(pid_t process, uint64_t address, const void *data, size_t size) {
    struct iovec here = {(void *)data, size}, there = {(void *)address, size};
    return process_vm_writev(process, &here, 1, &there, 1, 0) == (ssize_t)size;
}

void name_program(remark text, pid_t process, const char *reason) {
    char name[32];
    if (text[0]) return;
    read_file(process, "comm", name, sizeof name);
    name[strcspn(name, "\n")] = 0;
    snprintf(text, sizeof(remark), "'%s' %s", name[0] ? name : "a program", reason);
}

void stop_jumps(program_time *time, pid_t process, const char *reason) {
    name_program(time->obstacle, process, reason);
}

void note_refusal(program_time *time, pid_t process, const char *reason) {
    name_program(time->refusal, process, reason);
}

// MARK: Beginning and end

int program_time_admit(program_time *time, pid_t process) {
    const int options = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC |
                        PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK;
    // Unlike other ways to trace, this one lets pauses be pauses.
    if (ptrace(PTRACE_SEIZE, process, 0, options)) return errno;
    find_thread(time, process)->is_admitted = true;
    return 0;
}

bool program_time_end(program_time *time, pid_t process, bool waits, int *status) {
    if (has_events(time)) take_events(time, false);
    for (;;) {
        thread *thread = time->threads;
        while (thread && thread->id != process) thread = thread->next;
        if (!thread) return false;
        if (thread->has_ended) {
            *status = thread->status;
            remove_thread(time, process);
            return true;
        }
        if (!waits || !take_events(time, true)) return false;
    }
}

program_time *new_time(void) {
    watch_events();
    program_time *time = calloc(1, sizeof *time);
    if (!time) abort();
    time->pace = (pace){.speed = -1, .held = NEVER};
    return time;
}

program_time *program_time_create(void) {
    if (program_time_probe()) {
        errno = ENOTSUP;
        return NULL;
    }
    program_time *time = new_time();
    // This thread ends the waits of programs, so it must be on time. The kernel tells another thread of an event
    // if this one does not want to know.
    prctl(PR_SET_TIMERSLACK, 1, 0, 0, 0);
    sigset_t events;
    sigemptyset(&events);
    sigaddset(&events, SIGCHLD);
    pthread_sigmask(SIG_UNBLOCK, &events, NULL);
    return time;
}

void program_time_free(program_time *time) {
    // Nobody else could let them go on, or wait for their ends.
    for (thread *one = time->threads; one;) {
        bool lives = !one->has_ended && syscall(SYS_tgkill, one->process, one->id, SIGKILL) == 0;
        one = !lives ? one->next : take_events(time, true) ? time->threads : NULL;
    }
    while (time->threads) remove_thread(time, time->threads->id);
    free(time->timers);
    free(time);
}

int64_t program_time_moment(const program_time *time) { return moment_of(time); }

int64_t program_time_skipped(const program_time *time) {
    return moment_of(time) - real_time(CLOCK_MONOTONIC) - time->reserve;
}

int64_t program_time_take_lateness(program_time *time) {
    int64_t lateness = time->lateness;
    time->lateness = 0;
    // Otherwise, a slow start of the programs would count when they first all sleep, which may be later.
    forget_delays(time);
    return lateness;
}

const char *program_time_obstacle(const program_time *time) {
    return time->obstacle[0] ? time->obstacle : time->long_wait[0] ? time->long_wait : NULL;
}

const char *program_time_refusal(const program_time *time) { return time->refusal[0] ? time->refusal : NULL; }

// MARK: Waiting

/// The longest real time for which a call waits while time is held back, in nanoseconds.
enum { longest_hold = 10000000 };

/// Returns the moment after `start` at which the first thread ends its wait, or `end` if that comes first.
static int64_t next_deadline(const program_time *time, int64_t start, int64_t end) {
    for (const thread *one = time->threads; one; one = one->next) {
        int64_t deadline = one->stall_end ? one->stall_end : one->deadline;
        if (deadline < end && deadline > start && !one->is_paused) end = deadline;
    }
    return end;
}

/// Waits for streams, for events of programs, and for the next moment at which one of them must wake.
static void pause_until(program_time *time, struct pollfd *streams, nfds_t count, int64_t end) {
    int64_t now = real_time(CLOCK_MONOTONIC), moment = now + time->lead;
    int64_t longest = next_deadline(time, moment, end) - moment;
    // Nobody tells us when the last thread falls asleep, so we look often at first, and less often if it takes
    // long. The system may also give the news of an event to another thread that waits for one.
    int64_t pause = time->obstacle[0] ? 2000000 : (now - time->latest_stillness) / 8;
    pause = pause < 30000 ? 30000 : pause > 1000000 ? 1000000 : pause;
    if (pause > longest && longest > 0) pause = longest;
    if (!has_events(time)) ppoll(streams, count, &(struct timespec){0, pause}, NULL);
}

/// Returns the moment at which the first program ends a wait; NEVER if none does.
static int64_t next_waking(const program_time *time) {
    int64_t timer = next_timer(time);
    return next_deadline(time, INT64_MIN, timer == NEVER ? NEVER : moment_of(time) + timer);
}

int program_time_wait(program_time *time, struct pollfd *streams, nfds_t count, int64_t microseconds) {
    const pace *pace = &time->pace;
    int64_t end = moment_of(time) + microseconds * 1000, latest = real_time(CLOCK_MONOTONIC) + longest_hold;
    for (;;) {
        take_events(time, false);
        int ready = poll(streams, count, 0);
        if (ready > 0 || microseconds <= 0) return ready;
        if (time->obstacle[0]) program_time_release(time);
        // A program that has just ended seems to sleep, and its parent wakes only when we have taken the event.
        bool is_still = !time->obstacle[0] && (pace->held != NEVER || (all_sleep(time) && !has_pending_event()));
        // After the last one fell asleep, everything that they have written is there.
        if (is_still) ready = poll(streams, count, 0);
        if (ready > 0) return ready;
        int64_t moment = moment_of(time), next = end;
        if (is_still) {
            time->latest_stillness = real_time(CLOCK_MONOTONIC);
            find_lost_timers(time);
            next = next_waking(time);
            moment = go_towards(time, next, end);
            if (pace->held != NEVER) next = pace->next;
        }
        bool are_over = pace->held == NEVER && wake_threads(time, moment);
        if (moment >= end) return 0;
        if (are_over) continue;
        int64_t pause = time_until_allowed(time, next < end ? next : end);
        if (!is_still || !pause) {
            pause_until(time, streams, count, end);
            continue;
        }
        // Nothing happens before, and somebody may want another pace.
        int64_t rest = latest - real_time(CLOCK_MONOTONIC);
        if (rest <= 0) return 0;
        ppoll(streams, count, &(struct timespec){0, pause < rest ? pause : rest}, NULL);
    }
}

#else

// Only Linux lets a process change the time of others.

program_time *program_time_create(void) {
    errno = ENOTSUP;
    return NULL;
}

void program_time_free(program_time *time) { (void)time; }
int64_t program_time_moment(const program_time *time) { return time ? 0 : 0; }
int64_t program_time_skipped(const program_time *time) { return time ? 0 : 0; }
void program_time_set_speed(program_time *time, int64_t thousandths) { (void)time, (void)thousandths; }
void program_time_release(program_time *time) { (void)time; }
int64_t program_time_take_lateness(program_time *time) { return time ? 0 : 0; }
const char *program_time_obstacle(const program_time *time) { return time ? "" : NULL; }
const char *program_time_refusal(const program_time *time) { return time ? NULL : NULL; }
int program_time_admit(program_time *time, pid_t process) { return time && process ? ENOTSUP : ENOTSUP; }
int program_time_enter(const program_time *time) { return time ? ENOTSUP : ENOTSUP; }
void program_time_allow_stalls(program_time *time, uint64_t seed) { (void)time, (void)seed; }
void program_time_set_stalling(program_time *time, bool is_on) { (void)time, (void)is_on; }

int program_time_wait(program_time *time, struct pollfd *streams, nfds_t count, int64_t microseconds) {
    (void)time;
    return poll(streams, count, (int)(microseconds / 1000));
}

bool program_time_end(program_time *time, pid_t process, bool waits, int *status) {
    (void)time, (void)process, (void)waits, (void)status;
    return false;
}
#endif
