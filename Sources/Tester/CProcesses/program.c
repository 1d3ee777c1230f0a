#define _GNU_SOURCE
#include "CProcesses.h"
#include "forks.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#endif

/// The limit of open files for started programs.
static struct rlimit former_limit;
static atomic_bool has_former_limit;

static void raise_limit(void) {
    if (getrlimit(RLIMIT_NOFILE, &former_limit) != 0) return;
    has_former_limit = true;
    struct rlimit limit = {former_limit.rlim_max, former_limit.rlim_max};
    if (setrlimit(RLIMIT_NOFILE, &limit) == 0) return;
    // macOS reports no hard limit, but may refuse more than its OPEN_MAX.
    limit.rlim_cur = 10240;
    if (limit.rlim_cur > former_limit.rlim_cur) setrlimit(RLIMIT_NOFILE, &limit);
}

void program_allow_many_streams(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, raise_limit);
}

static void close_pipe(const int ends[2]) {
    close(ends[0]);
    close(ends[1]);
}

/// Gives all signals their usual effect, because a program inherits the ignored and the blocked ones.
static void reset_signals(void) {
    sigset_t none;
    sigemptyset(&none);
    for (int number = 1; number < NSIG; number++) {
        // This discards a pending signal, which was meant for the parent's process group.
        signal(number, SIG_IGN);
        signal(number, SIG_DFL);
    }
    sigprocmask(SIG_SETMASK, &none, NULL);
}

/// Returns the environment of this process with `mark` added and `variable`, if any, set; NULL if there is no
/// memory. Free it after use.
static char **marked_environment(const char *mark, const char *variable) {
    extern char **environ;
    size_t count = 0;
    while (environ[count]) count++;
    char **marked = calloc(count + 3, sizeof *marked), **next = marked;
    if (!marked) return NULL;
    for (size_t index = 0; index < count; index++)
        if (!variable || strncmp(environ[index], variable, strcspn(variable, "=") + 1) != 0) *next++ = environ[index];
    next[0] = (char *)mark;
    next[1] = (char *)variable;
    return marked;
}

/// Returns the arguments for a shell that runs a script; NULL if there is no memory. Free them after use.
static char **shell_arguments(char *const arguments[]) {
    size_t count = 0;
    while (arguments[count]) count++;
    char **words = calloc(count + 2, sizeof *words);
    if (!words) return NULL;
    words[0] = "/bin/sh";
    memcpy(words + 1, arguments, count * sizeof *words);
    return words;
}

/// The descriptors of a process that becomes a program, by the numbers that they get there. It writes the error
/// number to `report` if it fails, and reads a byte from `gate` once it is traced.
enum { input, output, error_log, report, gate, stream_count };

/// Becomes the program, or a shell that runs it if it is a script without an interpreter of its own.
/// Returns only if that fails.
static void become(char *const shell[], char *const environment[], const char *folder, int streams[],
                   const program_time *time) {
    if (!keep_only(streams, stream_count) || chdir(folder) != 0) return;
    if (has_former_limit) setrlimit(RLIMIT_NOFILE, &former_limit);
    char word;
    if (time && read(gate, &word, 1) != 1) _exit(1);
    close(gate);
    if (time && program_time_enter(time) != 0) return;
    fcntl(report, F_SETFD, FD_CLOEXEC);
    reset_signals();
    execve(shell[1], shell + 1, environment);
    if (errno == ENOEXEC) execve(shell[0], shell, environment);
}

static int64_t milliseconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * (int64_t)1000 + now.tv_nsec / 1000000;
}

/// Waits until a forked process has become a program, or has ended. Returns 0 or the system's error number.
static int await_report(pid_t child, int stream, program_time *time) {
    enum { interval = 100 };
    struct pollfd end = {.fd = stream, .events = POLLIN};
    for (int64_t next = milliseconds() + interval; poll(&end, 1, interval) <= 0;) {
        // SIGSTOP cannot be blocked. If it came while the child left our process group, the child misses SIGCONT.
        if (milliseconds() >= next) {
            kill(child, SIGCONT);
            next = milliseconds() + interval;
        }
        // A traced process stops at each signal until its tracer lets it go on.
        if (time) program_time_wait(time, NULL, 0, 0);
    }
    // The pipe closes without a report when the program takes over.
    int error = 0;
    return read(stream, &error, sizeof error) > 0 ? error : 0;
}

/// Lets a forked process become a program. Returns 0 or the system's error number; the process is gone then.
static int await_program(pid_t child, int pipes[stream_count][2], program_time *time) {
    int error = time ? program_time_admit(time, child) : 0, status;
    if (!error) (void)!write(pipes[gate][1], "", 1);
    if (!error) error = await_report(child, pipes[report][0], time);
    if (!error) return 0;
    kill(child, SIGKILL);
    if (time && program_time_end(time, child, true, &status)) return error;
    while (waitpid(child, NULL, 0) < 0 && errno == EINTR) {}
    return error;
}

/// Does the work of `program_start` with a whole environment, and with the arguments for a shell.
static int start(char *const shell[], char *const environment[], const char *folder, int errors,
                 program_time *time, started_program *program) {
    int pipes[stream_count][2] = {[error_log] = {-1, -1}};
    for (int index = 0; index < stream_count; index++) {
        if (index == error_log || make_pipe(pipes[index])) continue;
        int error = errno;
        while (index > 0) close_pipe(pipes[--index]);
        return error;
    }
    pid_t parent = getpid();
    pid_t child = fork_without_signals();
    if (child == 0) {
        setpgid(0, 0);
#ifdef __linux__
        prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
        if (getppid() != parent) _exit(1);
        int streams[] = {pipes[input][0], pipes[output][1], errors, pipes[report][1], pipes[gate][0]};
        become(shell, environment, folder, streams, time);
        int error = errno;
        (void)!write(streams[report], &error, sizeof error);
        _exit(127);
    }
    int error = child < 0 ? errno : 0;
    close(pipes[input][0]);
    close(pipes[output][1]);
    close(pipes[report][1]);
    if (child > 0) error = await_program(child, pipes, time);
    close_pipe(pipes[gate]);
    close(pipes[report][0]);
    if (error != 0) {
        close(pipes[input][1]);
        close(pipes[output][0]);
        return error;
    }
    fcntl(pipes[input][1], F_SETFL, O_NONBLOCK);
    fcntl(pipes[output][0], F_SETFL, O_NONBLOCK);
    *program =
        (started_program){.process = child, .input = pipes[input][1], .output = pipes[output][0]};
    return 0;
}

void program_give_way(pid_t process) { setpriority(PRIO_PGRP, (id_t)process, 10); }

int program_start(char *const arguments[], const char *mark, const char *variable, const char *folder, int errors,
                  program_time *time, started_program *program) {
    char **environment = marked_environment(mark, variable);
    char **shell = shell_arguments(arguments);
    int error = environment && shell ? start(shell, environment, folder, errors, time, program) : ENOMEM;
    free(environment);
    free(shell);
    return error;
}

bool stream_has_unread_bytes(int stream) {
    int count = 0;
    return ioctl(stream, FIONREAD, &count) == 0 && count > 0;
}

int wait_for_streams(struct pollfd *streams, nfds_t count, int64_t microseconds) {
#ifdef __linux__
    struct timespec limit = {microseconds / 1000000, microseconds % 1000000 * 1000};
    int ready = ppoll(streams, count, &limit, NULL);
#else
    int ready = poll(streams, count, (int)((microseconds + 999) / 1000));
#endif
    return ready < 0 ? 0 : ready;
}
