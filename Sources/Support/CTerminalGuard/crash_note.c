#include "crash_note.h"
#include "CTerminalGuard.h"
#include "held_stderr.h"

#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

// Another thread may crash while one note is being replaced, so the other one stays whole.
static struct {
    char text[32 * 1024];
    size_t count;
} notes[2];
static atomic_int current;

void terminal_guard_set_crash_note(const char *text, size_t count) {
    const int next = 1 - atomic_load(&current);
    notes[next].count = count < sizeof notes[next].text ? count : sizeof notes[next].text;
    memcpy(notes[next].text, text, notes[next].count);
    atomic_store(&current, next);
}

static const char *cause_of(int signal_number) {
    switch (signal_number) {
    case SIGILL: return "an internal check failed (SIGILL).\n";
    case SIGTRAP: return "an internal check failed (SIGTRAP).\n";
    case SIGSEGV: return "an invalid memory access or a stack overflow (SIGSEGV).\n";
    case SIGBUS: return "an invalid memory access (SIGBUS).\n";
    case SIGFPE: return "an arithmetic error (SIGFPE).\n";
    case SIGABRT: return "it was aborted, perhaps for lack of memory (SIGABRT).\n";
    default: return "the system refused a call (SIGSYS).\n";
    }
}

void crash_note_write(int signal_number) {
    static atomic_flag is_written = ATOMIC_FLAG_INIT;
    if (atomic_flag_test_and_set(&is_written)) return;
    static const char start[] = "gossip-tui crashed: ";
    const char *cause = cause_of(signal_number);
    const int note = atomic_load(&current);
    if (write_all(STDERR_FILENO, start, sizeof start - 1) &&
        write_all(STDERR_FILENO, cause, strlen(cause))) {
        write_all(STDERR_FILENO, notes[note].text, notes[note].count);
    }
}
