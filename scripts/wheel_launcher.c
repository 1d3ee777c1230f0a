// The wheel's gossip-lab and maelstrom-broadcast, since a wheel cannot contain links.
//
// The launcher executes the multi-call binary in its own folder. It keeps argv[0], which selects
// the program.
//
// As a regular file, the launcher keeps its name when Maelstrom resolves symbolic links. The
// alternatives are worse: copies of the binary would triple the size, and a POSIX shell cannot set
// argv[0]. With Python entry points, each node would pay for Python's start-up, and inherit its
// ignored signals.

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#else
#include <sys/auxv.h>
#endif

static const char program_name[] = "gossip-tui";
// The exit status of a shell that does not find a command.
static const int not_found = 127;

/// Writes the launcher's path, with symbolic links resolved, to `path`, which holds `PATH_MAX`
/// bytes. Returns NULL on failure.
static char *resolve_own_path(char *path) {
#ifdef __APPLE__
    char invoked[PATH_MAX];
    uint32_t size = sizeof invoked;
    return _NSGetExecutablePath(invoked, &size) == 0 ? realpath(invoked, path) : NULL;
#else
    return realpath((const char *)getauxval(AT_EXECFN), path);
#endif
}

int main(int count, char **arguments) {
    (void)count;
    char path[PATH_MAX + sizeof program_name];
    if (resolve_own_path(path) == NULL) {
        perror("Error: the program cannot find its own path");
        return not_found;
    }
    strcpy(strrchr(path, '/') + 1, program_name);
    execv(path, arguments);
    fputs("Error: cannot start ", stderr);
    perror(path);
    fputs("This program needs gossip-tui in its own folder. Link to it instead of copying it.\n",
          stderr);
    return not_found;
}
