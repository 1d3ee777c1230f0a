#ifndef CPROTOCOLKIT_H
#define CPROTOCOLKIT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// The number of the kit's Python modules.
int kit_module_count(void);

// Return the name and the text of a module. Each imports only those before it.
const char *kit_module_name(int index);
const unsigned char *kit_module_text(int index);

// The text of the script that receives the modules.
const unsigned char *kit_launcher_text(void);

// A Python process that runs the launcher.
typedef struct {
    int id;
    // The pipe to its standard input. We keep its other end open too, which prevents SIGPIPE.
    int requests, idle_reader;
    // The pipe from its standard output and error.
    int replies;
    // A descriptor whose closing ends the process, also if we crash.
    int lifeline;
    // The longest wait for it, in seconds.
    int timeout;
} kit_process;

// Starts `python`, which is looked up in PATH unless it has a slash. Returns 0 or an error number.
// Calls must not overlap, or a process could inherit another's lifeline.
int kit_process_start(const char *python, int timeout, kit_process *process);

// Sends all bytes, unless the process fails meanwhile, which its reply then shows.
void kit_process_send(kit_process process, const void *bytes, size_t count);

// Waits until `replies` can be read. Returns false after the time-out.
bool kit_process_await_reply(kit_process process);

// Ends the process and its children, and waits for it. Returns the signal that had ended it, or 0.
int kit_process_end(kit_process process);

// Returns a number that tells the calling thread from the others.
uintptr_t kit_current_thread(void);

#endif
