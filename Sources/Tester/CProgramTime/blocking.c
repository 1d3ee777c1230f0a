// Whether a thread that is blocked in a system call sleeps, or waits for something that takes real time.
//
// A thread counts as asleep only while it waits for another party, for example for input.
// Otherwise, each access to a slow file system, such as FUSE, would cost a node seconds of virtual
// time. Three kinds of wait need their own rules:
//
// * A wait for a file lock is sleep if a traced process holds the lock.
// * A wait to read or write a named pipe is sleep if a traced process has the other end open, or
//   after `longest_pipe_wait`.
// * A wait to open a named pipe is sleep after `longest_pipe_wait`.
//
// If a wait holds up virtual time for a second, the dashboard shows it. If it lasts until the end
// of the run, the report mentions it.
#ifdef __linux__
#include "state.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/// The real time in which a program outside may turn to a named pipe, in nanoseconds. After that, probably nobody
/// will: .NET waits for a debugger in this way all the time.
enum { longest_pipe_wait = second / 2 };

/// Reads what a descriptor stands for, such as a path or `pipe:[7]`. Returns false if it is not open.
static bool read_target(pid_t process, int file, char target[PATH_MAX]) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/fd/%d", process, file);
    ssize_t length = readlink(path, target, PATH_MAX - 1);
    target[length > 0 ? length : 0] = 0;
    return length > 0;
}

bool find_descriptor(program_time *time, const char *target, descriptor_test test, const void *context) {
    bool found = false;
    for (thread *one = time->threads; one && !found; one = one->next) {
        if (one->id != one->process || one->has_ended) continue;
        char path[64], other[PATH_MAX];
        snprintf(path, sizeof path, "/proc/%d/fd", one->id);
        DIR *folder = opendir(path);
        if (!folder) continue;
        for (struct dirent *entry; !found && (entry = readdir(folder));) {
            descriptor file = {one->id, atoi(entry->d_name)};
            found = entry->d_name[0] != '.' && read_target(file.process, file.number, other) &&
                    !strcmp(other, target) && test(time, file, context);
        }
        closedir(folder);
    }
    return found;
}

static bool is_same(descriptor one, const descriptor *other) {
    return one.process == other->process && one.number == other->number;
}

/// Reads the start of the kernel's description of a descriptor.
static void describe(descriptor file, char *text, size_t size) {
    char name[32];
    snprintf(name, sizeof name, "fdinfo/%d", file.number);
    read_file(file.process, name, text, size);
}

static bool holds_lock(program_time *time, descriptor file, const void *waiting) {
    (void)time;
    char text[512];
    describe(file, text, sizeof text);
    return !is_same(file, waiting) && strstr(text, "\nlock:");
}

static long access_mode(descriptor file) {
    char text[128];
    describe(file, text, sizeof text);
    const char *flags = strstr(text, "flags:");
    return flags ? strtol(flags + strlen("flags:"), NULL, 8) & O_ACCMODE : -1;
}

static bool is_other_end(program_time *time, descriptor file, const void *waiting) {
    (void)time;
    long mode = access_mode(file);
    return !is_same(file, waiting) && (mode == O_RDWR || mode != access_mode(*(const descriptor *)waiting));
}

/// True if the thread, which is in `open` with the path at `address`, waits for the other end of a named pipe.
static bool opens_named_pipe(const thread *thread, uint64_t address) {
    // The pipe may have been deleted. Some kernels do not tell in which function a thread waits.
    char function[64], name[256] = "", path[sizeof name + 32];
    read_file(thread->id, "wchan", function, sizeof function);
    if (strlen(function) > 1) return strstr(function, "wait_for_partner") || strstr(function, "fifo_open");
    struct stat about;
    read_memory(thread->id, address, name, sizeof name - 1);
    snprintf(path, sizeof path, "/proc/%d/%s/%s", thread->id, name[0] == '/' ? "root" : "cwd", name);
    return stat(path, &about) == 0 && S_ISFIFO(about.st_mode);
}

static blocking kind_of_transfer(program_time *time, const thread *thread, int number) {
    char path[64], target[PATH_MAX];
    struct stat about;
    // The first two are pipes to the tester.
    if (number < 2 || !read_target(thread->id, number, target) || target[0] != '/') return SLEEPS;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", thread->id, number);
    if (stat(path, &about) != 0) return SLEEPS;
    if (!S_ISFIFO(about.st_mode)) return S_ISREG(about.st_mode) ? AWAITS_FILE : SLEEPS;
    descriptor file = {thread->process, number};
    return find_descriptor(time, target, is_other_end, &file) ? SLEEPS : AWAITS_NAMED_PIPE;
}

/// A lock that one of the programs holds is released in their time, and any other in real time.
static blocking kind_of_lock(program_time *time, const thread *thread, int number) {
    char target[PATH_MAX];
    descriptor file = {thread->process, number};
    bool is_inside = read_target(thread->id, number, target) && find_descriptor(time, target, holds_lock, &file);
    return is_inside ? SLEEPS : AWAITS_LOCK;
}

/// Only calls that may take as long as other programs like are sleep. All other calls take the time that the system
/// needs, even if the thread sleeps meanwhile: files may come from another computer.
static blocking kind_of_call(program_time *time, const thread *thread, const char *call) {
    char *rest;
    long number = strtol(call, &rest, 10);
    uint64_t first = strtoull(rest, &rest, 16), second_one = strtoull(rest, NULL, 16);
    switch (number) {
#if defined(__x86_64__)
    case SYS_open: return opens_named_pipe(thread, first) ? AWAITS_NAMED_PIPE : AWAITS_FILE;
    case SYS_pause:
#endif
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_recvmmsg:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_rt_sigsuspend:
    case SYS_restart_syscall:
    case SYS_semop:
    case SYS_msgrcv:
    case SYS_msgsnd:
    case SYS_splice:
    case SYS_tee:
    case SYS_vmsplice: return SLEEPS;
    case SYS_read:
    case SYS_readv:
    case SYS_write:
    case SYS_writev: return kind_of_transfer(time, thread, (int)first);
    case SYS_flock:
    case SYS_fcntl: return kind_of_lock(time, thread, (int)first);
    case SYS_openat: return opens_named_pipe(thread, second_one) ? AWAITS_NAMED_PIPE : AWAITS_FILE;
    }
    const timed_call *known = call_with_number((int)number);
    return known && (is_wait(known) || known->kind == TALKS) ? SLEEPS : AWAITS_SYSTEM;
}

bool sleeps_in_call(program_time *time, thread *thread, const char *call) {
    int64_t now = real_time(CLOCK_MONOTONIC);
    // A thread that has not run since the latest look is still in the same call, unless that look caught it outside.
    if (thread->blocked_count != thread->latest_work.count || thread->blocking == AWAITS_SYSTEM) {
        if (thread->blocked_count != thread->latest_work.count) thread->blocked_since = now;
        thread->blocked_count = thread->latest_work.count;
        thread->blocking = kind_of_call(time, thread, call);
    }
    int64_t span = now - thread->blocked_since;
    if (thread->blocking == SLEEPS || (thread->blocking == AWAITS_NAMED_PIPE && span > longest_pipe_wait)) return true;
    if (span < second || time->long_wait[0]) return false;
    char reason[64];
    snprintf(reason, sizeof reason, "waits in system call %d", atoi(call));
    name_program(time->long_wait, thread->process,
                 thread->blocking == AWAITS_LOCK   ? "waits for a file lock that another program holds"
                 : thread->blocking == AWAITS_FILE ? "waits for a file"
                                                   : reason);
    return false;
}
#endif
