// What becomes of the calls that depend on time.
//
// The kernel is never given another time. A wait that began before a jump would end too late there, so we
// interrupt it when its time is up, and let the call return what it returns then.
#ifdef __linux__
#include "state.h"

#include <linux/futex.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/// Waits that are shorter than this, in nanoseconds, count as work: a jump would take longer. The runtime of Go
/// makes very many of them.
enum { shortest_wait = 100000 };

/// The longest sleep that the kernel never sees. Until it is over, the thread gets no signals but SIGKILL.
enum { longest_parking = 200000000 };

/// Returns the number of nanoseconds in the fraction's unit.
static int64_t unit_of(const timed_call *call) { return call->kind == WAITS_MICROSECONDS ? 1000 : 1; }

/// Returns the clock on which a wait has its end; -1 if the call says how long it takes.
static int clock_of_end(const registers *registers) {
    uint64_t first = argument_in(registers, 0), second_one = argument_in(registers, 1);
    int operation = second_one & FUTEX_CMD_MASK;
    switch (number_in(registers)) {
    case SYS_futex:
        if (operation == FUTEX_WAIT) return -1;
        return operation == FUTEX_LOCK_PI || second_one & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME
                                                                               : CLOCK_MONOTONIC;
    case SYS_clock_nanosleep: return second_one & TIMER_ABSTIME ? (int)first : -1;
    case 449: return (int)argument_in(registers, 4); // futex_waitv
    case 455: return (int)argument_in(registers, 5); // futex_wait
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive: return CLOCK_REALTIME;
    default: return -1;
    }
}

/// Returns the time that a call gives, in nanoseconds.
static int64_t given_time(const thread *thread) {
    uint64_t argument = argument_in(&thread->before, thread->call->argument);
    // Only the lower half counts.
    if (thread->call->kind == WAITS_MILLISECONDS) return (int32_t)argument * (int64_t)1000000;
    time_words words = {0};
    read_memory(thread->id, argument, &words, sizeof words);
    // No more than 250 years, so that nothing overflows.
    if (words.seconds > 8000000000) words.seconds = 8000000000;
    return words.seconds * second + words.fraction * unit_of(thread->call);
}

static void begin_wait(program_time *time, thread *thread, int64_t former_deadline) {
    const int64_t year = 31536000 * (int64_t)second;
    int clock = clock_of_end(&thread->before);
    int64_t rest = given_time(thread), moment = moment_of(time);
    thread->kernel_end = moment - time->lead + rest;
    if (clock >= 0) {
        // The others show the work of processors, which does not jump.
        if (!is_time(clock)) return;
        rest -= real_time(clock) + time->lead;
        thread->kernel_end = moment + rest;
    } else if (rest < shortest_wait) {
        thread->busy_until = real_time(CLOCK_MONOTONIC) + rest;
        return;
    }
    // Who waits for a year waits for something else.
    if (rest < year) thread->deadline = moment + rest;
    if (clock < 0 && former_deadline < thread->deadline) thread->deadline = former_deadline;
}

/// True if nothing but the time ends a wait, and that soon. The thread can then stay where it is, which saves half of
/// the work. Many nodes look for news every millisecond.
static bool can_park(const program_time *time, const thread *thread) {
    int number = number_in(&thread->before);
    return (number == SYS_nanosleep || number == SYS_clock_nanosleep) && !time->obstacle[0] &&
           thread->deadline != NEVER && thread->deadline - moment_of(time) < longest_parking;
}

/// Lets a thread go on as after its sleep.
static void leave_parking(thread *thread) {
    thread->is_parked = false;
    thread->is_active = true;
    thread->deadline = NEVER;
    set_result(&thread->before, thread->call->late);
    skip_call(thread->id, &thread->before);
    ptrace(PTRACE_CONT, thread->id, 0, 0);
}

/// Tells the time in the place of the kernel.
static void tell_time(program_time *time, thread *thread) {
    registers *now = &thread->before;
    int number = number_in(now);
    int clock = number == SYS_clock_gettime ? (int)argument_in(now, 0) : CLOCK_REALTIME;
    uint64_t address = argument_in(now, thread->call->argument);
    int64_t shown = real_time(clock) + time->lead, unit = number == SYS_clock_gettime ? 1 : 1000;
    time_words words = {shown / second, shown % second / unit};
    bool is_only_seconds = thread->call->call.arm64 < 0;
    size_t size = is_only_seconds ? sizeof words.seconds : sizeof words;
    bool succeeds = !address || write_memory(thread->id, address, &words, size);
    set_result(now, !succeeds ? -EFAULT : is_only_seconds ? words.seconds : 0);
    skip_call(thread->id, now);
}

/// True if a call starts a timer that sends a signal, and does not stop one.
static bool starts_signal(const thread *thread) {
    const registers *now = &thread->before;
    time_words interval_and_time[2] = {{0}};
    if (thread->call->argument == 0) return argument_in(now, 0) != 0;
    if (number_in(now) == SYS_setitimer && argument_in(now, 0) != ITIMER_REAL) return false;
    if (number_in(now) == SYS_timer_settime && !counts_time(thread)) return false;
    read_memory(thread->id, argument_in(now, thread->call->argument), interval_and_time, sizeof interval_and_time);
    return interval_and_time[1].seconds || interval_and_time[1].fraction;
}

/// True if a call gives a socket a time-out, and does not take one away.
static bool sets_time_out(const thread *thread) {
    time_words words = {0};
    read_memory(thread->id, argument_in(&thread->before, thread->call->argument), &words, sizeof words);
    return words.seconds || words.fraction;
}

/// True if a call may reach another program, and not only the kernel.
static bool may_reach_program(const thread *thread) {
    const registers *now = &thread->before;
    int number = number_in(now);
    uint64_t address = argument_in(now, 1);
    uint16_t family = AF_UNSPEC;
    if (number == SYS_accept || number == SYS_accept4) return true;
    if (number == SYS_sendto) address = argument_in(now, 4);
    // The address is the first member of the message.
    if (number == SYS_sendmsg || number == SYS_sendmmsg)
        if (!read_memory(thread->id, address, &address, sizeof address)) return false;
    if (address) read_memory(thread->id, address, &family, sizeof family);
    return family == AF_UNIX || family == AF_INET || family == AF_INET6 || family == AF_VSOCK;
}

/// Lets go of the timers whose descriptors a call closes.
static void close_files(program_time *time, const thread *thread) {
    enum { close_range = 436 };
    unsigned first = argument_in(&thread->before, thread->call->argument);
    bool is_range = number_in(&thread->before) == close_range;
    forget_timers(time, thread->process, first, is_range ? (unsigned)argument_in(&thread->before, 1) : first);
}

static void refuse_io_uring(program_time *time, thread *thread) {
    // libuv asks for a ring right after it has created its epoll instance, and works as well without. That must not
    // excuse each failure of a program in Node.js.
    if (!thread->epoll_freshness) note_refusal(time, thread->process, "uses io_uring, which a traced program cannot");
    set_result(&thread->before, -ENOSYS);
    skip_call(thread->id, &thread->before);
}

/// Gives up on a program whose memory we may not read, as after PR_SET_DUMPABLE: its time-outs are unknown.
static void check_access(program_time *time, const thread *thread) {
    if (errno != EPERM) return;
    const char *reason = "does not let a tracer read its memory";
    stop_jumps(time, thread->process, reason);
    if (time->lead) note_refusal(time, thread->process, reason);
}

/// Takes note of a call from the table of calls.
static continuation begin_known_call(program_time *time, thread *thread, int64_t former_deadline) {
    const registers *now = &thread->before;
    switch (thread->call->kind) {
    case WAITS_NANOSECONDS:
    case WAITS_MICROSECONDS:
    case WAITS_MILLISECONDS:
        errno = 0;
        begin_wait(time, thread, former_deadline);
        check_access(time, thread);
        thread->is_parked = can_park(time, thread);
        if (thread->is_parked) return IS_PARKED;
        // Some calls write the rest of the time over the time, which is wrong after a jump.
        return thread->call->rest == thread->call->argument && thread->deadline != NEVER ? STOPS_AFTER : GOES_ON;
    case TELLS_TIME:
        if (!is_inside_clocks(time, thread, now)) tell_time(time, thread);
        break;
    case STARTS_TIMER_FILE: shift_expiry(time, thread); return STOPS_AFTER;
    case STARTS_SIGNAL:
        if (!starts_signal(thread)) break;
        stop_jumps(time, thread->process, "uses a timer that sends a signal");
        if (number_in(now) == SYS_timer_settime) shift_expiry(time, thread);
        return STOPS_AFTER;
    case TALKS:
        if (!may_reach_program(thread)) break;
        // The answer to a connection takes real time.
        if (number_in(now) == SYS_connect) thread->busy_until = NEVER;
        return STOPS_AFTER;
    case SETS_SOCKET_OPTION:
        if (sets_time_out(thread))
            stop_jumps(time, thread->process, "gives a socket a time-out (SO_RCVTIMEO or SO_SNDTIMEO)");
        break;
    case CLOSES_FILE: close_files(time, thread); break;
    // On Ubuntu, libuv reads and closes a file with the kernel's version before it asks for io_uring.
    case CREATES_EPOLL: thread->epoll_freshness = 2; break;
    case TRACES: note_refusal(time, thread->process, "uses ptrace, which fails among traced programs"); break;
    case IS_REFUSED: refuse_io_uring(time, thread); break;
    }
    return GOES_ON;
}

continuation begin_call(program_time *time, thread *thread) {
    registers former = thread->before;
    if (!read_registers(thread->id, &thread->before)) return GOES_ON;
    const registers *now = &thread->before;
    bool is_again = thread->is_repeated && place_in(now) == place_in(&former) && stack_in(now) == stack_in(&former);
    int64_t former_deadline = is_again ? thread->deadline : NEVER;
    // Only arm64 reports this call, by which the kernel would resume a wait with its old time-out.
    if (number_in(now) == SYS_restart_syscall) {
        if (!is_again) {
            thread->before = former;
            return GOES_ON;
        }
        change_call(thread->id, &thread->before, number_in(&former));
    }
    thread->is_repeated = false;
    thread->deadline = NEVER;
    thread->busy_until = 0;
    // Writes are reported for stalls, and a seccomp filter of the program itself may report any call.
    thread->call = call_with_number(number_in(now));
    if (!thread->call) return begin_write(time, thread);
    if (thread->call->kind != IS_REFUSED && thread->epoll_freshness) thread->epoll_freshness--;
    return begin_known_call(time, thread, former_deadline);
}

/// Writes the rest of a wait where the program will look for it. Returns false if that is impossible.
static bool write_rest(const thread *thread, int64_t rest) {
    uint64_t address = argument_in(&thread->before, thread->call->rest);
    if (rest < 0) rest = 0;
    time_words words = {rest / second, rest % second / unit_of(thread->call)};
    return !address || write_memory(thread->id, address, &words, sizeof words);
}

void end_call(program_time *time, thread *thread) {
    registers now;
    if (!thread->call || !read_registers(thread->id, &now)) return;
    int64_t result = result_in(&now);
    bool is_over = result >= 0 || result < first_repetition || result > last_repetition;
    switch (thread->call->kind) {
    case STARTS_TIMER_FILE:
        restore_expiry(thread, result);
        if (result == 0) note_timer(time, (descriptor){thread->process, (int)argument_in(&thread->before, 0)});
        break;
    case STARTS_SIGNAL: restore_expiry(thread, result); break;
    case TALKS:
        thread->busy_until = 0;
        if (result >= 0 || result == -EINPROGRESS)
            stop_jumps(time, thread->process, "talks to another program over a socket");
        break;
    default:
        if (is_over && thread->deadline != NEVER) write_rest(thread, thread->deadline - moment_of(time));
    }
    // Otherwise, a signal follows.
    if (is_over) thread->deadline = NEVER;
}

/// True if something has interrupted the wait of a thread that has a deadline.
static bool is_wait_interrupted(const thread *thread, const registers *now) {
    int argument = thread->call->argument;
    // A wait without end may begin at the same place, and differs in the time.
    bool has_same_time = argument == 0 || argument_in(now, argument) == argument_in(&thread->before, argument);
    return has_same_time && is_interrupted(now, &thread->before);
}

bool end_wait(program_time *time, thread *thread) {
    registers now;
    if (thread->deadline > moment_of(time) || !read_registers(thread->id, &now)) return false;
    if (!is_wait_interrupted(thread, &now)) return false;
    bool tells_rest = thread->call->rest == thread->call->argument && write_rest(thread, 0);
    // Those with sets of files have to empty them, so they are made again, without time.
    if (tells_rest && thread->call->rest == 4) repeat(&now, &thread->before);
    else return_from(&now, &thread->before, thread->call->late);
    write_registers(thread->id, &now);
    thread->deadline = NEVER;
    return true;
}

bool ends_early(const thread *thread) {
    // A moment that the program has given is still to come for the kernel, because the programs are ahead.
    return thread->deadline != NEVER && !thread->is_parked && clock_of_end(&thread->before) < 0 &&
           thread->kernel_end < real_time(CLOCK_MONOTONIC) + second;
}

void resume_wait(program_time *time, thread *thread) {
    registers now;
    if (end_wait(time, thread) || !read_registers(thread->id, &now)) return;
    thread->is_repeated = thread->deadline != NEVER && is_wait_interrupted(thread, &now);
    if (thread->is_repeated) {
        if (thread->call->rest >= 0 && clock_of_end(&thread->before) < 0)
            write_rest(thread, thread->deadline - moment_of(time));
        repeat(&now, &thread->before);
    } else if (!repeat_other(&now)) {
        return;
    }
    write_registers(thread->id, &now);
}

void interrupt_wait(program_time *time, thread *thread, bool is_noticed) {
    registers now;
    if (!read_registers(thread->id, &now)) return;
    bool is_timed = thread->deadline != NEVER && is_wait_interrupted(thread, &now);
    if (is_timed && thread->call->rest >= 0 && clock_of_end(&thread->before) < 0)
        write_rest(thread, thread->deadline - moment_of(time));
    // Only because of us did the kernel interrupt the call for such a signal.
    if (is_noticed) return;
    if (is_timed && result_in(&now) == -EINTR) repeat(&now, &thread->before);
    else if (!repeat_other(&now)) return;
    thread->is_repeated = is_timed;
    write_registers(thread->id, &now);
}

/// The state of a wait.
typedef enum { WAITS, HAS_ENDED, IS_UNCLEAR } wait_state;

/// Looks whether the thread is still in the wait that it began latest.
static wait_state state_of_wait(const thread *thread) {
    enum { restart_syscall = 219, restart_syscall_arm64 = 128 };
    char text[256];
    ssize_t length = pread(thread->position, text, sizeof text - 1, 0);
    if (length <= 0) return errno == ESRCH ? HAS_ENDED : WAITS;
    text[length] = 0;
    // It may work already, or work still on its way to sleep.
    if (text[0] == 'r') return IS_UNCLEAR;
    char *place = text;
    long number = strtol(place, &place, 10);
    uint64_t values[8] = {0};
    for (int index = 0; index < 8 && *place; index++) values[index] = strtoull(place, &place, 16);
    if (number < 0) return HAS_ENDED;
    int argument = thread->call->argument;
    bool is_same = number == number_in(&thread->before) || number == restart_syscall ||
                   number == restart_syscall_arm64;
    // See `is_wait_interrupted`.
    bool has_same_time = argument == 0 || values[argument] == argument_in(&thread->before, argument);
    return is_same && has_same_time && values[6] == stack_in(&thread->before) && values[7] == place_in(&thread->before)
               ? WAITS
               : HAS_ENDED;
}

void wake(thread *thread) {
    thread->is_woken = true;
    ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
}

bool wake_threads(program_time *time, int64_t moment) {
    bool are_over = false;
    for (thread *one = time->threads; one; one = one->next) {
        if (one->stall_end) {
            if (one->stall_end <= moment) end_stall(one);
            continue;
        }
        if (one->deadline > moment || one->is_paused || one->is_woken) continue;
        if (one->is_parked) {
            leave_parking(one);
            continue;
        }
        wait_state state = state_of_wait(one);
        if (state == HAS_ENDED) {
            one->deadline = NEVER;
            are_over = true;
        }
        if (state != WAITS || one->kernel_end <= real_time(CLOCK_MONOTONIC)) continue;
        wake(one);
    }
    return are_over;
}
#endif
