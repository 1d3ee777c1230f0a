#ifndef FORKS_H
#define FORKS_H

#include <stdbool.h>
#include <sys/types.h>

// Any thread may fork at any time. The child then has a copy of every descriptor, also of those that another thread
// is about to close, and of every lock. So a child closes what it does not need before it waits for anything, and
// calls only async-signal-safe functions.

/// Makes a pipe whose ends are closed when another program starts.
bool make_pipe(int ends[2]);

/// Forks with all signals blocked, so that no handler of this process runs in the child. They stay blocked there.
pid_t fork_without_signals(void);

/// Gives the `count` descriptors of `kept` the numbers from 0 on, and closes all others. Updates `kept`, also if it
/// fails and returns false. Async-signal-safe.
bool keep_only(int kept[], int count);

#endif
