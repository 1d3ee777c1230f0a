// The guard is a forked process that never becomes another program, so all of it is async-signal-safe.
#include "CProcesses.h"
#include "forks.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

/// The largest number of programs that the guard knows of by their groups.
enum { most_programs = 4096 };

typedef struct {
    /// Less than zero for the request to kill everything.
    int32_t place;
    int32_t group;
} notice;

static int32_t groups[most_programs];

#ifdef __linux__
/// Returns true if the environment of a process contains `mark`. `process` is a name in the open folder /proc.
static bool is_marked(int processes, const char *process, const char *mark) {
    char path[32], piece[4096];
    if (strlen(process) > 16) return false;
    int file = openat(processes, strcat(strcpy(path, process), "/environ"), O_RDONLY);
    if (file < 0) return false;
    // The part of the mark that the current variable has yet to match; NULL if it differs.
    const char *rest = mark;
    bool found = false;
    for (ssize_t count; !found && (count = read(file, piece, sizeof piece)) > 0;)
        for (ssize_t index = 0; index < count && !found; index++) {
            found = rest && !*rest && !piece[index];
            rest = !piece[index] ? mark : rest && *rest == piece[index] ? rest + 1 : NULL;
        }
    close(file);
    return found;
}

/// An entry of a folder, as `getdents64` has it.
typedef struct {
    uint64_t inode, offset;
    unsigned short length;
    unsigned char type;
    char name[];
} folder_entry;

/// Kills every process with `mark` in its environment. Returns true if there was one.
static bool kill_marked(const char *mark) {
    int processes = open("/proc", O_RDONLY | O_DIRECTORY);
    if (processes < 0) return false;
    _Alignas(folder_entry) char entries[4096];
    bool found = false;
    for (long size; (size = syscall(SYS_getdents64, processes, entries, sizeof entries)) > 0;)
        for (long place = 0; place < size;) {
            const folder_entry *entry = (const folder_entry *)(entries + place);
            place += entry->length;
            pid_t process = 0;
            for (const char *digit = entry->name; '0' <= *digit && *digit <= '9'; digit++)
                process = process * 10 + (*digit - '0');
            if (process <= 0 || process == getpid() || !is_marked(processes, entry->name, mark)) continue;
            found = kill(process, SIGKILL) == 0 || found;
        }
    close(processes);
    return found;
}
#endif

static void kill_all(const char *mark) {
    for (int place = 0; place < most_programs; place++)
        if (groups[place] > 0) kill(-groups[place], SIGKILL);
#ifdef __linux__
    // A process that was just being started is found the next time.
    for (int round = 0; round < 100 && kill_marked(mark); round++) poll(NULL, 0, 2);
#else
    (void)mark;
#endif
}

/// Does the work of the guard, whose signals stay blocked.
static void guard(const char *mark, int line) {
    // Nobody may wait for a stream that the guard holds.
    keep_only(&line, 1);
    setsid();
#ifdef __linux__
    prctl(PR_SET_NAME, "gossip-guard");
#endif
    notice news;
    while (read(line, &news, sizeof news) == sizeof news && news.place >= 0)
        if (news.place < most_programs) groups[news.place] = news.group;
    kill_all(mark);
}

pid_t guard_start(const char *mark, int *line) {
    int ends[2];
    if (!make_pipe(ends)) return -1;
    pid_t process = fork_without_signals();
    if (process == 0) {
        close(ends[1]);
        guard(mark, ends[0]);
        _exit(0);
    }
    int error = errno;
    close(ends[0]);
    if (process < 0) close(ends[1]);
    else *line = ends[1];
    errno = error;
    return process;
}

void guard_tell(int line, int32_t place, pid_t group) {
    notice news = {place, group};
    (void)!write(line, &news, sizeof news);
}

void guard_end(pid_t guard, int line) {
    // The end of the pipe would not do: a process that another thread has forked may still have it open.
    guard_tell(line, -1, 0);
    close(line);
    // It may have been stopped just before it left our process group.
    kill(guard, SIGCONT);
    while (waitpid(guard, NULL, 0) < 0 && errno == EINTR) {}
}
