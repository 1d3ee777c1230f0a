// The events of traced programs: new threads, signals, calls that depend on time, ends.
#ifdef __linux__
#include "state.h"

#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

/// True if the program does something when it gets the signal, or stops because of it.
static bool notices(pid_t thread, int signal) {
    if (signal == SIGSTOP || signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU || signal == SIGCONT)
        return true;
    return described_number(thread, "\nSigCgt:", 16) >> (signal - 1) & 1;
}

/// True if the file of a process would give it privileges, which the kernel withholds under a seccomp filter.
static bool has_privileges(pid_t process) {
    char path[64];
    struct stat about;
    snprintf(path, sizeof path, "/proc/%d/exe", process);
    if (stat(path, &about) != 0) return false;
    return (about.st_mode & S_ISUID && about.st_uid != geteuid()) ||
           (about.st_mode & S_ISGID && about.st_gid != getegid()) ||
           (geteuid() != 0 && getxattr(path, "security.capability", NULL, 0) > 0);
}

/// Handles the start of another program in a process.
static void begin_program(program_time *time, thread *first) {
    unsigned long former = 0;
    registers registers;
    ptrace(PTRACE_GETEVENTMSG, first->id, 0, &former);
    // If another thread did it, that one now has the number of the first.
    if ((pid_t)former != first->id) remove_thread(time, (pid_t)former);
    first->deadline = NEVER;
    first->busy_until = 0;
    // Some of its descriptors were closed.
    forget_timers(time, first->id, 0, ~0u);
    if (has_privileges(first->id))
        note_refusal(time, first->id, "has a set-ID bit or capabilities, which a traced program loses");
    if (!read_registers(first->id, &registers)) return stop_jumps(time, first->id, "is a program with 32 bits");
    if (install_clocks(time, first)) return;
    const char *reason = "has clocks that cannot be changed here";
    stop_jumps(time, first->id, reason);
    // Its clocks now disagree with its waits.
    if (time->lead) note_refusal(time, first->id, reason);
}

/// Handles a stop of a thread, and lets it go on.
static void handle_stop(program_time *time, pid_t id, int status) {
    thread *thread = find_thread(time, id);
    int signal = WSTOPSIG(status), event = status >> 16, passed = 0, request = PTRACE_CONT;
    unsigned long child = 0;
    // Every stop takes the place of the one that we have asked for.
    bool is_woken = thread->is_woken, is_held = thread->is_held;
    thread->is_woken = thread->is_held = false;
    thread->stall_end = 0;
    thread->is_paused = thread->is_parked = false;
    thread->is_active = true;
    switch (event) {
    case PTRACE_EVENT_SECCOMP:
        switch (begin_call(time, thread)) {
        case GOES_ON: break;
        case STOPS_AFTER: request = PTRACE_SYSCALL; break;
        case IS_PARKED: return;
        }
        break;
    case PTRACE_EVENT_EXEC: begin_program(time, thread); break;
    case PTRACE_EVENT_CLONE:
    case PTRACE_EVENT_FORK:
    case PTRACE_EVENT_VFORK:
        // It must be known before its first stop, or time could jump while it is about to run. But if it has ended
        // already, nobody would tell us to forget it.
        ptrace(PTRACE_GETEVENTMSG, id, 0, &child);
        if (described_number((pid_t)child, "\nTracerPid:", 10)) find_thread(time, (pid_t)child);
        break;
    case PTRACE_EVENT_STOP:
        // With another signal, it is a pause, which ends with SIGCONT and not with this stop.
        thread->is_paused = signal != SIGTRAP;
        if (thread->is_paused) {
            note_pause(thread);
            request = PTRACE_LISTEN;
        } else if (is_held) {
            return (void)(thread->is_held = thread->is_stopped = true);
        } else {
            resume_wait(time, thread);
        }
        break;
    default:
        if (signal == (SIGTRAP | 0x80)) {
            if (!is_woken || !end_wait(time, thread)) end_call(time, thread);
            if (stall_after_write(time, thread)) return;
            if (is_held) return (void)(thread->is_held = thread->is_stopped = true);
        } else {
            passed = signal;
            interrupt_wait(time, thread, notices(id, signal));
        }
    }
    ptrace(request, id, 0, passed);
    // The call that begins now would fail, because the kernel still wants to interrupt the thread.
    if ((is_woken || is_held) && event == PTRACE_EVENT_SECCOMP) wake(thread);
}

static void handle_end(program_time *time, pid_t id, int status) {
    thread *thread = time->threads;
    while (thread && thread->id != id) thread = thread->next;
    if (!thread) return;
    if (!thread->is_admitted) return remove_thread(time, id);
    thread->has_ended = true;
    thread->status = status;
    thread->deadline = NEVER;
    thread->stall_end = 0;
    thread->clocks = 0;
    forget_timers(time, id, 0, ~0u);
}

static atomic_uint event_count;

/// A signal that does nothing ends no wait, but one with a function does.
static void note_event(int signal) {
    (void)signal;
    atomic_fetch_add(&event_count, 1);
}

void watch_events(void) {
    struct sigaction action = {.sa_handler = note_event, .sa_flags = SA_RESTART};
    sigaction(SIGCHLD, &action, NULL);
}

bool has_events(const program_time *time) { return time->event_count != atomic_load(&event_count); }

bool has_pending_event(void) {
    siginfo_t event = {0};
    return waitid(P_ALL, 0, &event, WEXITED | WNOHANG | WNOWAIT | __WALL | __WNOTHREAD) == 0 && event.si_pid != 0;
}

bool take_events(program_time *time, bool waits) {
    // Programs that stop again and again must not keep the tester from its own work.
    enum { most_events = 1000 };
    time->event_count = atomic_load(&event_count);
    for (int count = 0; count < most_events; count++) {
        int status;
        // Only those that this thread traces, or has started.
        pid_t id = waitpid(-1, &status, __WALL | __WNOTHREAD | (waits ? 0 : WNOHANG));
        if (id < 0 && errno == EINTR) continue;
        if (id <= 0) return id == 0;
        if (WIFSTOPPED(status)) handle_stop(time, id, status);
        else handle_end(time, id, status);
        if (waits) break;
    }
    return true;
}
#endif
