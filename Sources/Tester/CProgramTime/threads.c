// The threads of all programs, and the question of whether all sleep.
#ifdef __linux__
#include "state.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

int open_file(pid_t id, const char *name, int mode) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/%s", id, name);
    return open(path, mode | O_CLOEXEC);
}

/// Reads the start of one of the kernel's files. Returns false if the thread has ended.
static bool read_start(int file, char *text, size_t size) {
    ssize_t length = pread(file, text, size - 1, 0);
    text[length > 0 ? length : 0] = 0;
    return length > 0;
}

void read_file(pid_t id, const char *name, char *text, size_t size) {
    int file = open_file(id, name, O_RDONLY);
    read_start(file, text, size);
    if (file >= 0) close(file);
}

uint64_t described_number(pid_t id, const char *name, int base) {
    char text[4096];
    read_file(id, "status", text, sizeof text);
    const char *place = strstr(text, name);
    return place ? strtoull(place + strlen(name), NULL, base) : 0;
}

int follow_file(program_time *time, pid_t id, const char *name, int mode) {
    int file = open_file(id, name, mode);
    if (file < 0 && (errno == EMFILE || errno == ENFILE)) stop_jumps(time, id, "has too many threads to follow");
    return file;
}

thread *find_thread(program_time *time, pid_t id) {
    thread *found = time->threads;
    while (found && found->id != id) found = found->next;
    if (found) return found;
    found = calloc(1, sizeof *found);
    if (!found) abort();
    char state[40];
    snprintf(state, sizeof state, "task/%d/stat", id);
    *found = (thread){
        .next = time->threads,
        .id = id,
        .process = described_number(id, "\nTgid:", 10),
        .deadline = NEVER,
        .is_active = true,
        .state = follow_file(time, id, state, O_RDONLY),
        .schedule = follow_file(time, id, "schedstat", O_RDONLY),
        .position = follow_file(time, id, "syscall", O_RDONLY),
        .blocked_count = -1,
        .memory = -1,
    };
    time->threads = found;
    if (found->process == id) find_clocks(time, found);
    return found;
}

void remove_thread(program_time *time, pid_t id) {
    thread **link = &time->threads;
    while (*link && (*link)->id != id) link = &(*link)->next;
    thread *ended = *link;
    if (!ended) return;
    *link = ended->next;
    if (ended->process == id) forget_timers(time, id, 0, ~0u);
    int files[] = {ended->state, ended->schedule, ended->position, ended->memory};
    for (size_t index = 0; index < sizeof files / sizeof *files; index++)
        if (files[index] >= 0) close(files[index]);
    free(ended);
}

/// Returns the work of a thread; nothing if it has ended.
static work work_of(const thread *thread) {
    char text[100], *place = text;
    work work = {0};
    if (!read_start(thread->schedule, text, sizeof text)) return work;
    // The first number is the time for which it ran.
    strtoll(place, &place, 10);
    work.delay = strtoll(place, &place, 10);
    work.count = strtoll(place, &place, 10);
    return work;
}

/// Returns the letter of the thread's state, such as R or S; X if it has ended.
static char state_of(const thread *thread) {
    char text[100];
    if (!read_start(thread->state, text, sizeof text)) return 'X';
    const char *name_end = strrchr(text, ')');
    return name_end ? name_end[2] : 'R';
}

/// True if the thread's state is sleep or its end. Work on a disk is none of them.
static bool is_asleep(const thread *thread) { return strchr("SZX", state_of(thread)); }

/// True if the thread neither works nor was woken.
static bool is_blocked(program_time *time, thread *thread) {
    // While a wake-up is on its way to another processor, only the state shows it, and the file of calls does not.
    if (state_of(thread) == 'R') return false;
    if (!thread->is_active) return true;
    char text[64];
    // Some programs hide their calls.
    if (!read_start(thread->position, text, sizeof text)) return is_asleep(thread);
    return text[0] != 'r' && sleeps_in_call(time, thread, text);
}

void note_pause(thread *thread) {
    thread->latest_work = work_of(thread);
    thread->is_active = false;
}

void forget_delays(program_time *time) {
    for (thread *one = time->threads; one; one = one->next) one->still_delay = work_of(one).delay;
}

/// Returns true if all threads that may have worked sleep now.
static bool have_fallen_asleep(program_time *time) {
    int64_t now = real_time(CLOCK_MONOTONIC);
    for (thread **link = &time->threads, *one; (one = *link); link = &one->next) {
        if (one->has_ended || one->is_parked || !one->is_active) continue;
        one->latest_work = work_of(one);
        if (one->busy_until <= now && is_asleep(one)) continue;
        // The next look begins with it, because it probably still works then.
        *link = one->next;
        one->next = time->threads;
        time->threads = one;
        return false;
    }
    return true;
}

/// Returns true if no thread has worked since the latest look at it, or is about to.
static bool have_all_slept(program_time *time) {
    bool have_slept = true;
    for (thread *one = time->threads; one; one = one->next) {
        if (one->has_ended || one->is_parked) continue;
        // The count comes last: a thread that was woken may run and sleep again between the two readings.
        if (is_blocked(time, one) && work_of(one).count == one->latest_work.count) continue;
        one->is_active = true;
        have_slept = false;
    }
    return have_slept;
}

/// Threads that have worked are looked at twice, and the others once, since they slept at the end of the latest call
/// that returned true. If no number has changed, all of them slept between both looks: somebody who was woken
/// before would still wait for a processor.
bool all_sleep(program_time *time) {
    if (!have_fallen_asleep(time)) return false;
    // The second look may find more threads that have worked, and sleep again.
    if (!have_all_slept(time) && !(have_fallen_asleep(time) && have_all_slept(time))) return false;
    for (thread *one = time->threads; one; one = one->next) {
        int64_t delay = one->latest_work.delay - one->still_delay;
        if (delay > time->lateness) time->lateness = delay;
        if (delay > 0) one->still_delay = one->latest_work.delay;
        one->is_active = false;
    }
    time->long_wait[0] = 0;
    return true;
}
#endif
