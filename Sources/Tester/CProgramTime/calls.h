#ifndef CALLS_H
#define CALLS_H

#include "CProgramTime.h"

/// The ways in which a system call depends on time.
typedef enum {
    /// It waits. An argument points to the time in seconds and nanoseconds, or is NULL for ever.
    WAITS_NANOSECONDS,
    /// The same, in seconds and microseconds.
    WAITS_MICROSECONDS,
    /// It waits. An argument has the time in milliseconds; less than zero is for ever.
    WAITS_MILLISECONDS,
    /// It starts a timer that a program reads as a file.
    STARTS_TIMER_FILE,
    /// It starts a timer that sends a signal.
    STARTS_SIGNAL,
    /// It tells the time.
    TELLS_TIME,
    /// It talks to another program, which may be outside.
    TALKS,
    /// It may give a socket a time-out.
    SETS_SOCKET_OPTION,
    /// It closes a descriptor, which may be that of a timer.
    CLOSES_FILE,
    /// It creates an epoll instance.
    CREATES_EPOLL,
    /// It traces a program, which fails for one that we trace.
    TRACES,
    /// It is refused, as in most containers, so that programs do without: the kernel would wait for them.
    IS_REFUSED
} call_kind;

/// The place of a call in `all_calls` by its name.
typedef struct {
    program_time_call call;
    call_kind kind;
    /// The argument with the time, from 0 on. For `TALKS`, one without which nobody is talked to; -1 for none.
    /// For `CLOSES_FILE`, the descriptor.
    signed char argument;
    /// The result of a wait whose time is up.
    short late;
    /// The argument that points to where the kernel writes the rest of the time; -1 for none.
    signed char rest;
} timed_call;

/// All calls that depend on time; the last one has no name.
extern const timed_call all_calls[];

/// Returns the number of a call on this kind of processor; -1 if there is none.
static inline int call_number(const timed_call *call) {
#if defined(__x86_64__)
    return call->call.x86_64;
#else
    return call->call.arm64;
#endif
}

/// Returns the call with this number on this kind of processor; NULL if it is not in `all_calls`.
const timed_call *call_with_number(int number);

static inline bool is_wait(const timed_call *call) { return call->kind <= WAITS_MILLISECONDS; }

/// The kernel reports the closing of descriptors below this one. Some programs close a million, just in case.
enum { first_unwatched_file = 1024 };

/// True if the clock with this number shows the time, and not the work of a processor: REALTIME, MONOTONIC,
/// their RAW and COARSE kinds, BOOTTIME and TAI. `clock_functions.S` has the same bits.
static inline bool is_time(int clock) { return clock >= 0 && clock < 12 && (0x8F3 >> clock & 1); }

#endif
