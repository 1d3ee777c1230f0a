#ifndef CTERMINALGUARD_H
#define CTERMINALGUARD_H

// The parts of terminal handling that must work in a signal handler, where Swift must not run.

#include <stdbool.h>
#include <stddef.h>

// Saves the terminal's present modes and the bytes that restore its screen (at most 1,024). After
// this call, a crash or exit() while the screen is raised first restores the terminal; a crash then
// continues as usual. Call before curses starts. Returns 0 on success, and another number if
// `descriptor` is not a terminal or `count` is too large.
int terminal_guard_arm(int descriptor, const void *undo, size_t count);

// Sets the text that is written to standard error after a crash, below a line that names the
// signal. It is copied, and cut off after 32 kB. Call from one thread only.
void terminal_guard_set_crash_note(const char *text, size_t count);

// Returns a second descriptor for `terminal`, on which the screen is drawn, or -1 on failure. When
// a signal asks the program to end, this descriptor is redirected to /dev/null, so that nothing
// waits for a terminal that accepts no output. `terminal_guard_leave` then restores the terminal in
// place of curses.
int terminal_screen_open(int terminal);

// Lets the descriptor of the screen lead to `terminal` again after it led elsewhere, unless a signal
// that ends the program has cut it off.
void terminal_screen_return(int terminal);

// Call this before the screen is raised. If standard error is a terminal, its text is held back
// from then on, because it would appear in the middle of the picture.
void terminal_guard_enter(void);

// Call this after the screen has been left. Restores the modes, and writes the text that was held
// back.
void terminal_guard_leave(void);

// Stops all drawing and restores the terminal, from any thread and from a signal handler. The
// process must end afterwards.
void terminal_guard_restore(void);

// Waits until `terminal` has input or `other` is readable, until a signal arrives, or for
// `timeout_ms` (negative for no limit). Returns false if the terminal has hung up.
bool terminal_wait_for_input(int terminal, int other, int timeout_ms);

// Waits until `terminal` accepts output or a signal arrives. Returns false if `timeout_ms`
// (negative for no limit) has passed first.
bool terminal_wait_for_room(int terminal, int timeout_ms);

// Returns a descriptor that delivers signals as bytes with their numbers, and does not block; -1 if
// no pipe can be created. The signals are INT, TERM, HUP, QUIT, TSTP, CONT, WINCH, and others that
// end a program. After one of those, the program has less than a second to exit; then the terminal
// is restored and the signal takes its default action. Call before curses starts, which leaves
// existing handlers alone.
int terminal_signals_open(void);

// Restores the handlers that `terminal_signals_open` replaced.
void terminal_signals_close(void);

// Stops the process as Ctrl-Z does by default. Returns when it continues, or at once in an orphaned
// process group, where nothing could continue it.
void terminal_signals_stop_self(void);

// Ends the process with the signal, so that its parent can see which one it was.
_Noreturn void terminal_signals_die_of(int signal_number);

#endif
