#ifndef CPROTOCOLKIT_H
#define CPROTOCOLKIT_H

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
    // Its standard input, output and error.
    int socket;
    // A descriptor whose closing ends the process, also if we crash.
    int lifeline;
} kit_process;

// Starts `python`, which is looked up in PATH unless it has a slash. Receiving from the process
// fails with EAGAIN after `timeout` seconds. Returns 0 or an error number. Calls must not overlap,
// or a process could inherit another's lifeline.
int kit_process_start(const char *python, int timeout, kit_process *process);

// Sends all bytes. Returns 0 or an error number.
int kit_process_send(kit_process process, const void *bytes, size_t count);

// Ends the process and its children, and waits for it. Returns the signal that had ended it, or 0.
int kit_process_end(kit_process process);

/// Returns a number that tells the calling thread from the others.
uintptr_t kit_current_thread(void);

#endif
