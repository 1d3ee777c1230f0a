// Finds out with a process of our own whether the system allows everything that virtual time needs.
#include "CProgramTime.h"

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
#include "state.h"

#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static const char no_tracing[] = "this system does not let programs be traced";
static const char no_clocks[] = "this system does not let the clocks of programs be changed (the vDSO is read-only)";

enum { lead_in_seconds = 3600 };

/// True if the kernel counts how often a thread runs. Some only write zeros.
static bool counts_work(void) {
    long long spent = 0, delay = 0, count = 0;
    FILE *file = fopen("/proc/thread-self/schedstat", "re");
    if (!file) return false;
    int found = fscanf(file, "%lld %lld %lld", &spent, &delay, &count);
    fclose(file);
    return found == 3 && count > 0 && access("/proc/self/syscall", R_OK) == 0;
}

/// Forks a process that waits for a byte from `gate`, and then ends with status 0 if it sees the lead.
static pid_t fork_probe(const program_time *time, const int gate[2]) {
    // No handler of this process may run in the child.
    sigset_t all, mask;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &mask);
    pid_t child = fork();
    if (child == 0) {
        struct timespec shown = {0};
        char word;
        int64_t before = real_time(CLOCK_MONOTONIC);
        close(gate[1]);
        if (read(gate[0], &word, 1) != 1 || program_time_enter(time)) _exit(1);
        syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &shown);
        _exit(shown.tv_sec - before / second < lead_in_seconds);
    }
    pthread_sigmask(SIG_SETMASK, &mask, NULL);
    return child;
}

/// Returns the reason why a forked probe cannot be given another time; NULL if it can.
static const char *try_probe(program_time *time, pid_t child, int gate) {
    int status;
    if (program_time_admit(time, child)) {
        kill(child, SIGKILL);
        while (waitpid(child, NULL, 0) < 0 && errno == EINTR) {}
        return no_tracing;
    }
    bool has_clocks = install_clocks(time, find_thread(time, child));
    (void)!write(gate, "", 1);
    if (!program_time_end(time, child, true, &status) || status) return no_tracing;
    return has_clocks ? NULL : no_clocks;
}

const char *program_time_probe(void) {
    // A failure is not kept, because it may come from a passing lack of processes or descriptors.
    static atomic_bool is_known_to_work;
    if (is_known_to_work) return NULL;
    int gate[2];
    if (!counts_work() || pipe2(gate, O_CLOEXEC)) return no_tracing;
    program_time *time = new_time();
    time->lead = lead_in_seconds * (int64_t)second;
    pid_t child = fork_probe(time, gate);
    const char *reason = child < 0 ? no_tracing : try_probe(time, child, gate[1]);
    close(gate[0]);
    close(gate[1]);
    program_time_free(time);
    if (!reason) is_known_to_work = true;
    return reason;
}

#else

const char *program_time_probe(void) { return "this system does not let programs be traced"; }
#endif
