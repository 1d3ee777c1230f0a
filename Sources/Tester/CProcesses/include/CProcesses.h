#ifndef C_PROCESSES_H
#define C_PROCESSES_H

#include "CProgramTime.h"

#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/// The parent's ends of a program's standard input and output. Both are non-blocking.
typedef struct {
    pid_t process;
    int input;
    int output;
} started_program;

/// Starts the program that the first of `arguments` names. It runs in `folder`, with standard error going
/// to the open file `errors`, and with `mark`, a string such as `NAME=VALUE`, added to its environment.
/// `variable` has the same form, and replaces a variable of the same name; it may be NULL.
///
/// The program leads a process group of its own, and on Linux ends with the thread that started it. It lives in
/// `time`, or in real time if that is NULL. It inherits no other descriptors, and no signal mask or disposition.
/// Several threads may call this at once, under any signals.
/// Returns 0, or the system's error number; nothing runs then.
int program_start(char *const arguments[], const char *mark, const char *variable, const char *folder, int errors,
                  program_time *time, started_program *program);

/// Lets other programs go before a started one and everything that it starts.
void program_give_way(pid_t process);

/// Raises this process's limit of open files as far as allowed. Started programs keep the former one.
void program_allow_many_streams(void);

/// Returns true if the program at the other end of a pipe has not read everything yet. Some systems do not
/// know; it is false there.
bool stream_has_unread_bytes(int stream);

/// Starts the guard: a process that kills all programs when this process ends, however that happens.
///
/// On Linux, it finds by `mark` also the processes that the programs started. Returns the guard's process, or -1 with the error in
/// `errno`. `line` receives the descriptor for `guard_tell`. The caller must ignore SIGPIPE.
pid_t guard_start(const char *mark, int *line);

/// Tells the guard that the program at `place`, 0 or more, now has this process group; 0 for none.
void guard_tell(int line, int32_t place, pid_t group);

/// Lets the guard kill everything, and waits until it has.
void guard_end(pid_t guard, int line);

/// Waits until a stream is ready, for at most this time. Returns the number of ready streams; 0 after a
/// signal as well.
int wait_for_streams(struct pollfd *streams, nfds_t count, int64_t microseconds);

/// The kinds of system calls in which a thread can be blocked.
typedef enum {
    CALL_OTHER,
    CALL_READ,
    CALL_WRITE,
    CALL_SLEEP,
    CALL_POLL,
    CALL_WAIT_FOR_CHILD,
    CALL_FUTEX,
    CALL_TIMED_FUTEX,
} call_kind;

/// Returns the kind of a system call of Linux, given its number and its fourth argument.
call_kind kind_of_system_call(long number, uint64_t fourth_argument);

/// Writes the names in a folder that are positive numbers to `numbers`, at most `capacity`. Returns their count.
int list_numbered_files(const char *folder, int32_t *numbers, int capacity);

/// Creates a file in memory that lasts as long as this process. Returns its descriptor; -1 if that fails, as it
/// does on all systems but Linux.
int create_memory_file(const uint8_t *bytes, size_t count);

#endif
