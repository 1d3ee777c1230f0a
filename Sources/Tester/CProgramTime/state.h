#ifndef STATE_H
#define STATE_H

#include "calls.h"
#include "registers.h"

#include <stddef.h>

/// A time that never comes.
#define NEVER INT64_MAX
enum { second = 1000000000 };

/// The work of a thread so far.
typedef struct {
    /// The number of times that it has run.
    int64_t count;
    /// The time that it has waited for a processor, in nanoseconds.
    int64_t delay;
} work;

/// A time as the kernel has it: seconds with nanoseconds or microseconds.
typedef struct {
    int64_t seconds, fraction;
} time_words;

/// What a thread that is blocked in a system call does. All but sleep takes real time.
typedef enum { SLEEPS, AWAITS_FILE, AWAITS_LOCK, AWAITS_NAMED_PIPE, AWAITS_SYSTEM } blocking;

/// The number of orders of magnitude that stalls have.
enum { stall_size_count = 3 };

/// A thread of a program.
typedef struct thread {
    struct thread *next;
    pid_t id;
    /// The number of its process, which is that of its first thread.
    pid_t process;

    // MARK: Its wait

    /// The wait that it has begun latest. It may have ended since.
    const timed_call *call;
    /// The registers at its beginning.
    registers before;
    /// The moment at which its time is up.
    int64_t deadline;
    /// The real time at which the kernel ends the wait by itself, which is later if time has jumped.
    int64_t kernel_end;
    /// The real time until which it waits for so short that this counts as work.
    int64_t busy_until;
    /// True if it was interrupted, because its time is up.
    bool is_woken;
    /// True if the kernel makes the call again, after a signal that the program does not notice.
    bool is_repeated;
    /// True if it waits for SIGCONT.
    bool is_paused;
    /// True if it is stopped before a sleep, which the kernel will never see, or for a stall.
    bool is_parked;
    /// True if it must stop while time is held back, and if it has.
    bool is_held, is_stopped;
    /// Above zero if it has just created an epoll instance. Each reported call but `io_uring_setup` counts it down.
    int epoll_freshness;
    /// The expiry that it gives to a timer, while the kernel sees another in its place; zero otherwise.
    time_words given_expiry;

    // MARK: Its stall

    /// The moment at which its stall ends; 0 if it is not stalled.
    int64_t stall_end;
    /// The length of the stall that follows its write; 0 for none.
    int64_t planned_stall;

    // MARK: Its sleep

    /// The kernel's files about it: its state, the number of times that it ran, and its call.
    int state, schedule, position;
    /// True if it may have worked since the latest moment at which all slept.
    bool is_active;
    /// Its work at the latest look.
    work latest_work;
    /// The time that it had waited for a processor at the latest moment at which all slept.
    int64_t still_delay;
    /// The call in which it was last found blocked, the number of times that it had run then, and the real time.
    blocking blocking;
    int64_t blocked_count, blocked_since;

    // MARK: Its process, for the first thread

    /// The memory of the process, and the address of our clocks there; 0 if it has none.
    int memory;
    uint64_t clocks;
    /// The moment before which the process has no further stall of each size.
    int64_t next_stalls[stall_size_count];
    /// True if `program_time_end` asks for it, with its status once it has ended.
    bool is_admitted, has_ended;
    int status;
} thread;

/// A file descriptor of a program.
typedef struct {
    pid_t process;
    int number;
} descriptor;

/// A timer that a program reads as a file.
typedef struct {
    /// One of the programs' descriptors for it, and ours.
    descriptor file;
    int own;
} timer_file;

/// A clause about a program for the user, such as "'node' uses io_uring"; empty for none.
typedef char remark[160];

/// The speed at which time goes on while all sleep, and how far it has come.
typedef struct {
    /// The speed in thousandths of the machine's; less than zero if time jumps as far as it can.
    int64_t speed;
    /// The moment up to which time may go on, as worked out at a real time.
    int64_t allowed, allowed_at;
    /// The moment at which time is held back; NEVER while it goes on.
    int64_t held;
    /// The moment and the real time at which that began, and the moment at which the first program wakes.
    int64_t start, real_start, next;
} pace;

/// The stalls of threads.
typedef struct {
    /// True if the kernel reports writes of programs, and if threads are stalled now.
    bool are_allowed, are_on;
    /// The state of the random numbers.
    uint64_t random;
    /// The number that chooses the writes which are reported.
    uint32_t salt;
} stalls;

struct program_time {
    int64_t lead;
    /// The part of the lead that was there from the start, so that time can be held back.
    int64_t reserve;
    pace pace;
    stalls stalls;
    thread *threads;
    timer_file *timers;
    int timer_count;
    /// True if a running timer was closed, for which the programs may have another descriptor.
    bool has_lost_timers;
    /// The latest real moment at which all slept.
    int64_t latest_stillness;
    /// The number of signals about events before the latest look for them.
    unsigned event_count;
    /// The longest time that a thread has waited for a processor between two such moments.
    int64_t lateness;
    /// The reason why time cannot jump any more; empty while it can.
    remark obstacle;
    /// The wait that has kept time from jumping for a second or more, up to now.
    remark long_wait;
    /// The first thing that a program did not get because it is traced.
    remark refusal;
};

/// Creates a time without programs, whatever the system allows.
program_time *new_time(void);

/// Returns the time on a clock of the machine, in nanoseconds.
int64_t real_time(int clock);

/// Returns the time of the programs on a clock that nobody sets.
static inline int64_t moment_of(const program_time *time) {
    return time->pace.held != NEVER ? time->pace.held : real_time(1) + time->lead;
}

/// Lets time pass as usual from now on, because a program does something whose time is not known here.
void stop_jumps(program_time *time, pid_t process, const char *reason);

/// Records that a program has not got what it asked for, because it is traced.
void note_refusal(program_time *time, pid_t process, const char *reason);

/// Writes the name of a program and `reason` into `text`, unless that has a remark already.
void name_program(remark text, pid_t process, const char *reason);

// MARK: Memory

bool read_memory(pid_t process, uint64_t address, void *data, size_t size);
bool write_memory(pid_t process, uint64_t address, const void *data, size_t size);

// MARK: Threads

/// Opens one of the kernel's files on a process or thread. Returns -1 if that fails.
int open_file(pid_t id, const char *name, int mode);
/// Reads the start of one as a string, which is empty if that fails.
void read_file(pid_t id, const char *name, char *text, size_t size);
/// Opens one that stays open. If there are too many open files, time does not jump any more.
int follow_file(program_time *time, pid_t id, const char *name, int mode);
/// Returns the number after `name` in the kernel's description of a thread; 0 if there is none.
uint64_t described_number(pid_t id, const char *name, int base);
/// Returns the thread with this number, which may be new.
thread *find_thread(program_time *time, pid_t id);
/// Forgets a thread that has ended.
void remove_thread(program_time *time, pid_t id);
/// Returns true if there was a moment at which no thread worked or was about to.
bool all_sleep(program_time *time);
/// Lets the time that threads have waited for a processor so far not count as lateness.
void forget_delays(program_time *time);
/// Takes note of a thread that does not work until it is told to go on.
void note_pause(thread *thread);

// MARK: Blocking calls

/// True if a thread that is blocked in `call`, as the kernel's file describes it, lets time jump.
bool sleeps_in_call(program_time *time, thread *thread, const char *call);

typedef bool (*descriptor_test)(program_time *time, descriptor file, const void *context);
/// Returns true if one of the programs has a descriptor that passes `test`, and whose link in /proc is `target`.
bool find_descriptor(program_time *time, const char *target, descriptor_test test, const void *context);

// MARK: Clocks

/// Takes note of the memory of a process, which may have our clocks already.
void find_clocks(program_time *time, thread *first);
/// Gives a program that was just loaded our clocks. Returns false if that is impossible.
bool install_clocks(program_time *time, thread *first);
/// True if the thread calls the kernel from inside the kernel's own clocks.
bool is_inside_clocks(program_time *time, const thread *thread, const registers *registers);
/// Lets time jump on the clocks of all programs.
void advance_clocks(program_time *time, int64_t span);

// MARK: Timers

/// Prepares the call by which a thread sets a timer of any kind: takes the lead off an absolute expiry.
void shift_expiry(program_time *time, thread *thread);
/// Undoes that in the thread's memory, after the call has returned `result`.
void restore_expiry(thread *thread, int64_t result);
/// True if the POSIX timer that a thread sets counts time, and not the work of a processor.
bool counts_time(const thread *thread);
/// Follows a timer file that a program has set.
void note_timer(program_time *time, descriptor file);
/// Lets go of the timer files with descriptors from `first` to `last`, before a process closes these.
void forget_timers(program_time *time, pid_t process, unsigned first, unsigned last);
/// Follows those again for which the programs have other descriptors. All programs must sleep.
void find_lost_timers(program_time *time);
/// Returns the time until the first timer ends; NEVER if none runs.
int64_t next_timer(const program_time *time);
/// Moves the ends of all timers closer.
void advance_timers(const program_time *time, int64_t span);

// MARK: Pace

/// Lets time go on while all programs sleep: to the moment `next` at which the first of them wakes, or to `end` if
/// that comes first, but only as far as the pace allows. Returns the moment that it has reached.
int64_t go_towards(program_time *time, int64_t next, int64_t end);
/// Returns the real time until the pace allows `moment`, in nanoseconds.
int64_t time_until_allowed(const program_time *time, int64_t moment);

// MARK: Calls

/// What the kernel does after a call.
typedef enum { GOES_ON, STOPS_AFTER, IS_PARKED } continuation;

/// Takes note of a call that is about to begin.
continuation begin_call(program_time *time, thread *thread);
/// Corrects what the kernel told the program about the time.
void end_call(program_time *time, thread *thread);
/// Ends the wait of a thread if its time is up. Returns false if it is not, or if the wait had ended by itself.
bool end_wait(program_time *time, thread *thread);
/// True if the kernel would end the wait too early if time were held back for a second.
bool ends_early(const thread *thread);
/// Lets a thread that we have stopped make its call again, with the rest of its time, or ends its wait.
void resume_wait(program_time *time, thread *thread);
/// Prepares a wait for a signal. `is_noticed` is false if the program does nothing about it.
void interrupt_wait(program_time *time, thread *thread, bool is_noticed);
/// Interrupts a thread.
void wake(thread *thread);
/// Interrupts the threads whose time was up at `moment`, because the kernel does not know of jumps. Returns true
/// if some waits turned out to be over.
bool wake_threads(program_time *time, int64_t moment);

// MARK: Stalls

/// Decides about a stall at a call that does not depend on time, and is about to begin.
continuation begin_write(program_time *time, thread *writer);
/// Begins the stall that was planned for the end of a write. Returns false if there is none.
bool stall_after_write(program_time *time, thread *writer);
/// Lets a stalled thread go on.
void end_stall(thread *stalled);

// MARK: Events

/// Begins to count the signals that tell of events.
void watch_events(void);
/// Returns true if something may have happened since `take_events`.
bool has_events(const program_time *time);
/// Returns true if an event waits to be taken. Unlike `has_events`, it asks the kernel.
bool has_pending_event(void);
/// Handles what has happened to the programs. If `waits` is true, waits for one event, and handles that.
/// Returns false if there is no program.
bool take_events(program_time *time, bool waits);

#endif
