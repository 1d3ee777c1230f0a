// The timers of programs.
//
// To move a timer file (timerfd) at a jump, we have a descriptor of our own for it. That must not outlive those of
// the programs: the timer would stay in their epoll sets, and fire.
#ifdef __linux__
#include "state.h"

#include <linux/kcmp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

// MARK: Absolute expiries

/// Returns the address of `it_value` in the call by which a thread sets a timer.
static uint64_t expiry_address(const thread *thread) { return argument_in(&thread->before, 2) + sizeof(time_words); }

void shift_expiry(program_time *time, thread *thread) {
    // While time is held back, the lead is not up to date, and all timers are set aside.
    program_time_release(time);
    time_words given;
    if (!(argument_in(&thread->before, 1) & TIMER_ABSTIME) || !time->lead ||
        !read_memory(thread->id, expiry_address(thread), &given, sizeof given))
        return;
    // Zero stops the timer, and the kernel refuses or never reaches the others.
    if ((!given.seconds && !given.fraction) || (uint64_t)given.seconds > 8000000000 ||
        (uint64_t)given.fraction >= second)
        return;
    int64_t expiry = given.seconds * second + given.fraction - time->lead;
    time_words shifted = expiry > 0 ? (time_words){expiry / second, expiry % second} : (time_words){0, 1};
    if (write_memory(thread->id, expiry_address(thread), &shifted, sizeof shifted)) thread->given_expiry = given;
}

void restore_expiry(thread *thread, int64_t result) {
    time_words given = thread->given_expiry;
    thread->given_expiry = (time_words){0, 0};
    // The kernel may have written the timer's previous setting to the same place.
    bool is_replaced = result == 0 && argument_in(&thread->before, 2) == argument_in(&thread->before, 3);
    if ((given.seconds || given.fraction) && !is_replaced)
        write_memory(thread->id, expiry_address(thread), &given, sizeof given);
}

bool counts_time(const thread *thread) {
    char text[4096] = "\n", title[32];
    read_file(thread->process, "timers", text + 1, sizeof text - 1);
    snprintf(title, sizeof title, "\nID: %d\n", (int)argument_in(&thread->before, 0));
    const char *entry = strstr(text, title), *line = entry ? strstr(entry, "ClockID:") : NULL;
    // Some kernels do not list timers.
    return !line || is_time(atoi(line + strlen("ClockID:")));
}

// MARK: Timer files

/// Returns our own descriptor for a file of a process; -1 if that is not allowed.
static int copy_file(pid_t process, int file) {
    int handle = syscall(SYS_pidfd_open, process, 0);
    int copy = handle < 0 ? -1 : syscall(SYS_pidfd_getfd, handle, file, 0);
    if (handle >= 0) close(handle);
    return copy;
}

/// Returns 0 if two of our descriptors stand for the same open file; less if the system does not tell.
static long compare_files(int file, int other) {
    return syscall(SYS_kcmp, getpid(), getpid(), KCMP_FILE, file, other);
}

/// Returns the time until a timer ends; 0 if it does not run.
static int64_t rest_of(int timer) {
    struct itimerspec rest = {0};
    timerfd_gettime(timer, &rest);
    return rest.it_value.tv_sec * (int64_t)second + rest.it_value.tv_nsec;
}

/// Lets a running timer end after `rest`.
static void set_rest(int timer, int64_t rest) {
    struct itimerspec value = {0};
    if (rest < 1) rest = 1;
    timerfd_gettime(timer, &value);
    value.it_value = (struct timespec){rest / second, rest % second};
    timerfd_settime(timer, 0, &value, NULL);
}

void note_timer(program_time *time, descriptor file) {
    for (int place = 0; place < time->timer_count; place++) {
        descriptor known = time->timers[place].file;
        if (known.process == file.process && known.number == file.number) return;
    }
    if (file.number >= first_unwatched_file) return stop_jumps(time, file.process, "has too many timers to follow");
    int own = copy_file(file.process, file.number);
    long difference = own < 0 ? -1 : 1;
    // A timer may have several descriptors, also in several processes.
    for (int place = 0; place < time->timer_count && difference > 0; place++)
        difference = compare_files(time->timers[place].own, own);
    if (difference < 0) stop_jumps(time, file.process, "has a timer that may not be followed here");
    if (difference <= 0) {
        if (own >= 0) close(own);
        return;
    }
    time->timers = realloc(time->timers, (time->timer_count + 1) * sizeof *time->timers);
    if (!time->timers) abort();
    time->timers[time->timer_count++] = (timer_file){file, own};
}

void forget_timers(program_time *time, pid_t process, unsigned first, unsigned last) {
    for (int place = 0; place < time->timer_count; place++) {
        timer_file timer = time->timers[place];
        unsigned number = timer.file.number;
        if (timer.file.process != process || number < first || number > last) continue;
        program_time_release(time);
        // A timer that does not run is noticed again when somebody sets it.
        if (rest_of(timer.own)) time->has_lost_timers = true;
        close(timer.own);
        time->timers[place--] = time->timers[--time->timer_count];
    }
}

static bool note_found_timer(program_time *time, descriptor file, const void *context) {
    (void)context;
    note_timer(time, file);
    return false;
}

void find_lost_timers(program_time *time) {
    if (time->has_lost_timers) find_descriptor(time, "anon_inode:[timerfd]", note_found_timer, NULL);
    time->has_lost_timers = false;
}

int64_t next_timer(const program_time *time) {
    int64_t next = NEVER;
    for (int place = 0; place < time->timer_count; place++) {
        int64_t rest = rest_of(time->timers[place].own);
        if (rest && rest < next) next = rest;
    }
    return next;
}

void advance_timers(const program_time *time, int64_t span) {
    for (int place = 0; place < time->timer_count; place++) {
        int timer = time->timers[place].own;
        struct pollfd unread = {.fd = timer, .events = POLLIN};
        int64_t rest = rest_of(timer);
        // Setting a timer would take away an end that the program has not read yet.
        if (!rest || poll(&unread, 1, 0) != 0) continue;
        set_rest(timer, rest - span);
        // The next look at the programs must not come before this wakes one of them.
        if (rest <= span) poll(&unread, 1, 1);
    }
}
#endif
