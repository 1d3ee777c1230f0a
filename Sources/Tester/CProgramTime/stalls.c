// Stalls of threads, which widen the windows of races.
//
// A stalled thread stays in its ptrace stop and counts as asleep, so the other threads and programs overtake it, and
// the stall takes no real time. Threads are stalled just before or after they write, because a program may wait there
// in real life as well.
//
// We do not preempt threads at arbitrary instructions, because such interrupts almost never hit the
// program's own code.
#ifdef __linux__
#include "state.h"

#include <sys/ptrace.h>
#include <sys/syscall.h>

enum { millisecond = 1000000 };

/// The longest stall of each size.
static const int64_t longest_stalls[stall_size_count] = {2 * millisecond, 20 * millisecond, 200 * millisecond};

/// The stalls of one size take at most one part in this many of a process's time, so that a busy one keeps up.
/// The three sizes together take at most three eighths.
enum { share_of_time = 8 };

/// Returns a random number below `bound`, with SplitMix64.
static int64_t draw(program_time *time, int64_t bound) {
    uint64_t word = time->stalls.random += 0x9E3779B97F4A7C15;
    word = (word ^ word >> 30) * 0xBF58476D1CE4E5B9;
    word = (word ^ word >> 27) * 0x94D049BB133111EB;
    return (int64_t)((word ^ word >> 31) % (uint64_t)bound);
}

void program_time_allow_stalls(program_time *time, uint64_t seed) {
    time->stalls = (stalls){.are_allowed = true, .random = seed};
    time->stalls.salt = (uint32_t)draw(time, (int64_t)1 << 32);
}

void program_time_set_stalling(program_time *time, bool is_on) {
    time->stalls.are_on = is_on && time->stalls.are_allowed;
    for (thread *one = time->threads; one && !is_on; one = one->next)
        if (one->stall_end) one->stall_end = moment_of(time);
}

/// Returns the length of a stall for a thread, and books it; 0 if its process has had its share.
static int64_t plan_stall(program_time *time, const thread *stalled) {
    int64_t size = draw(time, stall_size_count);
    int64_t *next = &find_thread(time, stalled->process)->next_stalls[size], moment = moment_of(time);
    if (moment < *next) return 0;
    int64_t length = 1 + draw(time, longest_stalls[size]);
    *next = moment + length * share_of_time;
    return length;
}

/// Leaves a stopped thread where it is for `length`. Returns false if that is 0.
static bool stall(program_time *time, thread *stalled, int64_t length) {
    if (!length || !time->stalls.are_on) return false;
    stalled->is_parked = true;
    stalled->stall_end = moment_of(time) + length;
    return true;
}

continuation begin_write(program_time *time, thread *writer) {
    int number = number_in(&writer->before);
    if (!time->stalls.are_on || (number != SYS_write && number != SYS_writev)) return GOES_ON;
    int64_t length = plan_stall(time, writer);
    if (draw(time, 2)) return stall(time, writer, length) ? IS_PARKED : GOES_ON;
    writer->planned_stall = length;
    return length ? STOPS_AFTER : GOES_ON;
}

bool stall_after_write(program_time *time, thread *writer) {
    int64_t length = writer->planned_stall;
    writer->planned_stall = 0;
    return stall(time, writer, length);
}

void end_stall(thread *stalled) {
    stalled->stall_end = 0;
    stalled->is_parked = false;
    stalled->is_active = true;
    ptrace(PTRACE_CONT, stalled->id, 0, 0);
}
#endif
