#ifndef CRASH_NOTE_H
#define CRASH_NOTE_H

// Writes the cause of a crash and the note on it to standard error, once. Safe in a signal handler.
void crash_note_write(int signal_number);

#endif
