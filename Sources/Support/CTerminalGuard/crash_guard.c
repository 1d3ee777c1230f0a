#include "CTerminalGuard.h"
#include "crash_note.h"
#include "held_stderr.h"
#include "screen_output.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

static int terminal = -1;
static struct termios modes;
static char undo_bytes[1024];
static size_t undo_count;
static volatile sig_atomic_t raised;

static const int crashes[] = {SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT, SIGSYS};
enum { crash_count = sizeof crashes / sizeof crashes[0] };
static struct sigaction old_actions[crash_count];
static int wants_backtrace;

// The time for the terminal to read what was written last.
static const int reading_ms = 50;

// In the background, the terminal belongs to another program, which has restored it.
static int is_owner(void) {
    const pid_t owner = tcgetpgrp(terminal);
    return owner < 0 || owner == getpgrp();
}

// Restores the modes of the terminal, with which Ctrl-C and Ctrl-Z discard waiting output. Pressed
// twice, they would discard the bytes that leave the screen.
static void restore_modes(void) {
    // Each signal ends one wait early.
    for (int wait = 0; wait < reading_ms; wait++) poll(NULL, 0, 1);
    tcsetattr(terminal, TCSANOW, &modes);
}

static void restore(void) {
    if (!raised) return;
    raised = 0;
    int saved_errno = errno;
    if (is_owner()) {
        // Resume output that Ctrl-S has stopped, or the bytes would not get through.
        tcflow(terminal, TCOOFF);
        tcflow(terminal, TCOON);
        if (!write_all(terminal, undo_bytes, undo_count)) {
            // The terminal accepts nothing more: discard the waiting output to make room for the
            // bytes.
            tcflush(terminal, TCOFLUSH);
            write_all(terminal, undo_bytes, undo_count);
        }
        restore_modes();
    }
    held_stderr_release();
    errno = saved_errno;
}

void terminal_guard_restore(void) {
    // The main thread may be drawing, and another thread may be here already. That one gets time
    // to finish, since the caller ends the process next.
    static atomic_flag is_taken = ATOMIC_FLAG_INIT;
    screen_output_cut();
    for (int wait = 0; atomic_flag_test_and_set(&is_taken) && wait < 2000; wait++) poll(NULL, 0, 1);
    restore();
    atomic_flag_clear(&is_taken);
}

static void handle_crash(int number, siginfo_t *cause, void *context) {
    (void)context;
    terminal_guard_restore();
    crash_note_write(number);
    // A faulty instruction fails again on return, this time with its address for a debugger or a
    // core dump. Signals from kill() or abort() do not repeat, and neither does a breakpoint, so
    // they are raised again below.
    const int is_sent = cause->si_code <= 0 || cause->si_code == SI_USER || number == SIGTRAP;
    for (int index = 0; index < crash_count; index++) {
        if (crashes[index] != number) continue;
        // On a terminal, Swift's backtracer waits half a minute for an answer, and after a signal
        // that was sent it lets the program continue. So it runs only for faults, and only if the
        // user asked for it.
        if (wants_backtrace && !is_sent) {
            sigaction(number, &old_actions[index], NULL);
        } else {
            signal(number, SIG_DFL);
        }
    }
    if (is_sent) raise(number);
}

static void catch_crashes(void) {
    // The handler needs a stack of its own to run after a stack overflow.
    static char memory[64 * 1024];
    stack_t current;
    if (sigaltstack(NULL, &current) == 0 && (current.ss_flags & SS_DISABLE)) {
        const stack_t own = {.ss_sp = memory, .ss_size = sizeof memory};
        sigaltstack(&own, NULL);
    }
    struct sigaction action;
    memset(&action, 0, sizeof action);
    action.sa_sigaction = handle_crash;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    sigemptyset(&action.sa_mask);
    for (int index = 0; index < crash_count; index++) {
        sigaction(crashes[index], &action, &old_actions[index]);
    }
}

int terminal_guard_arm(int descriptor, const void *undo, size_t count) {
    if (count > sizeof undo_bytes || tcgetattr(descriptor, &modes) != 0) return -1;
    const int is_armed = terminal >= 0;
    wants_backtrace = getenv("SWIFT_BACKTRACE") != NULL;
    memcpy(undo_bytes, undo, count);
    undo_count = count;
    terminal = descriptor;
    held_stderr_prepare();
    if (is_armed) return 0;
    catch_crashes();
    return atexit(restore);
}

void terminal_guard_enter(void) {
    raised = 1;
    held_stderr_hold();
}

void terminal_guard_leave(void) {
    // If the output was cut off, the terminal did not receive the bytes with which curses leaves
    // the screen.
    if (screen_output_is_cut()) restore();
    if (raised && is_owner()) restore_modes();
    raised = 0;
    held_stderr_release();
}
