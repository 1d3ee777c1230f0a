// The pace of the programs, for somebody who watches them.
//
// While all of them sleep, their time can go on as slowly as one likes. The kernel does not know of that, and would
// end their waits too early. So such threads are stopped, and begin their waits again afterwards. A wait until a set
// moment is no problem: the programs are ahead of the machine by a reserve, so the moment comes too late there.
#ifdef __linux__
#include "state.h"

#include <sys/ptrace.h>

/// The time by which the programs are ahead from the start, so that their clocks show the right hour.
static const int64_t day = 86400 * (int64_t)second;
/// Time is held back for no less than this, in nanoseconds.
enum { shortest_hold = 200000 };

void program_time_set_speed(program_time *time, int64_t thousandths) {
    if (!time->threads && !time->reserve) time->lead = time->reserve = day;
    time->pace.speed = thousandths;
    time->pace.allowed = moment_of(time);
    time->pace.allowed_at = real_time(1);
}

/// Works out the moment up to which the pace allows time to go on. Work takes real time, so it may be ahead. That is
/// made up for, but not for long.
static int64_t allowed_moment(program_time *time, int64_t moment) {
    pace *pace = &time->pace;
    if (pace->speed < 0) return NEVER;
    int64_t now = real_time(1), longest = pace->speed * 100000;
    int64_t passed = now - pace->allowed_at > second ? second : now - pace->allowed_at;
    pace->allowed += passed * pace->speed / 1000;
    pace->allowed_at = now;
    if (pace->allowed > moment + longest) pace->allowed = moment + longest;
    if (pace->allowed < moment - longest) pace->allowed = moment - longest;
    return pace->allowed;
}

int64_t time_until_allowed(const program_time *time, int64_t moment) {
    const pace *pace = &time->pace;
    if (!pace->speed) return NEVER;
    if (pace->speed < 0 || pace->allowed >= moment) return 0;
    return (moment - pace->allowed) * 1000 / pace->speed;
}

/// Stops the threads whose waits would end too early, and the clock of the programs.
static void hold(program_time *time, int64_t next) {
    pace *pace = &time->pace;
    bool begins = pace->held == NEVER;
    if (begins) advance_timers(time, -day);
    for (thread *one = time->threads; one; one = one->next) {
        if (one->is_held || one->is_paused || one->has_ended || !ends_early(one)) continue;
        one->is_held = true;
        ptrace(PTRACE_INTERRUPT, one->id, 0, 0);
    }
    if (!begins) return;
    // On a busy machine, some waits may have ended before. Their programs must not see an earlier time.
    pace->real_start = real_time(1);
    pace->start = pace->held = pace->real_start + time->lead;
    pace->next = next;
}

void program_time_release(program_time *time) {
    pace *pace = &time->pace;
    if (pace->held == NEVER) return;
    int64_t now = real_time(1), lead = pace->held - now;
    // Time cannot be held back for longer than the reserve. It then jumps, as after a machine has slept.
    if (lead < 0) lead = 0;
    int64_t progress = pace->held - pace->start;
    pace->held = NEVER;
    advance_clocks(time, lead - time->lead);
    advance_timers(time, day + progress - (now - pace->real_start));
    for (thread *one = time->threads; one; one = one->next) {
        if (one->is_stopped) {
            resume_wait(time, one);
            ptrace(PTRACE_CONT, one->id, 0, 0);
        }
        one->is_held = one->is_stopped = false;
    }
}

int64_t go_towards(program_time *time, int64_t next, int64_t end) {
    pace *pace = &time->pace;
    bool is_slow = pace->speed >= 0 && pace->speed < 1000, was_held = pace->held != NEVER;
    if (was_held && !is_slow) {
        program_time_release(time);
        return moment_of(time);
    }
    if (was_held) next = pace->next;
    int64_t moment = moment_of(time), allowed = allowed_moment(time, moment), goal = next < end ? next : end;
    if (goal > allowed) goal = allowed;
    if (goal < moment) goal = moment;
    // A wait that is nearly over is not worth the trouble, unless time stands still.
    if (is_slow && (was_held || !pace->speed || next > moment + shortest_hold)) {
        hold(time, next);
        if (pace->held < goal) pace->held = goal;
        goal = pace->held;
        if (goal >= next && pace->speed) program_time_release(time);
    } else if (goal > moment) {
        // The programs learn the time before a timer wakes them.
        advance_clocks(time, goal - moment);
        advance_timers(time, goal - moment);
    }
    return goal;
}
#endif
