#ifndef C_PROGRAM_TIME_H
#define C_PROGRAM_TIME_H

#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/// The time that programs and the thread that started them have in common.
///
/// It passes as usual while any of them works, and jumps when all of them sleep. The programs are traced, so
/// only the thread that created the time may call the functions.
typedef struct program_time program_time;

/// Tries whether the system allows virtual time. Returns the reason if it does not, and otherwise NULL.
const char *program_time_probe(void);

/// Creates a time without programs. Returns NULL if `program_time_probe` has a reason against that.
program_time *program_time_create(void);

/// Frees a time whose programs have been killed.
void program_time_free(program_time *time);

/// Returns the moment on the programs' clock that nobody sets, in nanoseconds.
int64_t program_time_moment(const program_time *time);

/// Returns the time that the programs have seen beyond the real one, in nanoseconds; less than zero if it was held
/// back for longer than it has jumped.
int64_t program_time_skipped(const program_time *time);

/// Sets the speed at which time goes on while all programs sleep, in thousandths of the machine's: 0 to let it stand
/// still, and less to let it jump. Whoever wants that must say so before the first program starts, whose dates are
/// then a day late.
void program_time_set_speed(program_time *time, int64_t thousandths);

/// Lets the programs react to something from outside while time is held back. Must be called before it happens.
void program_time_release(program_time *time);

/// Prepares stalls of threads, whose lengths and places are drawn from `seed`. Must be called before the first
/// program starts.
void program_time_allow_stalls(program_time *time, uint64_t seed);

/// Begins or ends the time in which threads are stalled now and then, for up to 0.2 s each. Does nothing unless
/// stalls are allowed.
void program_time_set_stalling(program_time *time, bool is_on);

/// Returns the longest time that a thread has waited for a processor between two moments at which all slept, in
/// nanoseconds, and forgets it.
int64_t program_time_take_lateness(program_time *time);

/// Returns the reason why the time does not jump, which then passes as usual; NULL while it jumps. A long wait for
/// something outside, such as a file lock, is a reason only as long as it lasts.
const char *program_time_obstacle(const program_time *time);

/// Returns the first thing that a program has asked for and did not get, because it is traced; NULL if there is none.
const char *program_time_refusal(const program_time *time);

/// Takes in a process that has just been forked, and waits in `program_time_enter`. Returns 0 or the system's
/// error number.
int program_time_admit(program_time *time, pid_t process);

/// Lets the kernel report the calls of this process that depend on time, also after it becomes another
/// program. Returns 0 or the system's error number.
int program_time_enter(const program_time *time);

/// Lets the programs work until a stream is ready, but at most for this time. Returns the number of ready
/// streams.
int program_time_wait(program_time *time, struct pollfd *streams, nfds_t count, int64_t microseconds);

/// Returns true if an admitted process has ended, with its status as from `waitpid`. Waits for that if `waits`
/// is true.
bool program_time_end(program_time *time, pid_t process, bool waits, int *status);

/// A system call that depends on time.
typedef struct {
    /// The kernel's name, such as `ppoll`; NULL after the last call.
    const char *name;
    /// The numbers on both kinds of processors; -1 if there is no such call.
    short x86_64, arm64;
} program_time_call;

/// Returns the call at a place in the table of all that the tracer knows.
program_time_call program_time_known_call(int place);

#endif
