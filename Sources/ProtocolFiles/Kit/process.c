#include "CProtocolKit.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

// Moves two new descriptors above those that the child gets. `result` is that of opening them.
static int move_up(int result, int ends[2]) {
    if (result != 0) return errno;
    for (int side = 0; side < 2; side++) {
        const int moved = fcntl(ends[side], F_DUPFD_CLOEXEC, 4);
        close(ends[side]);
        ends[side] = moved;
    }
    return ends[0] < 0 || ends[1] < 0 ? EMFILE : 0;
}

// Returns our environment with a fixed hash seed, which decides the order of a set of strings.
static char **child_environment(void) {
    static char seed[] = "PYTHONHASHSEED=0";
    size_t count = 0;
    while (environ[count] != NULL) count++;
    char **variables = calloc(count + 2, sizeof *variables);
    if (variables == NULL) return NULL;
    variables[0] = seed;
    for (size_t index = 0, next = 1; index < count; index++) {
        const int is_seed = strncmp(environ[index], seed, strlen(seed) - 1) == 0;
        if (!is_seed) variables[next++] = environ[index];
    }
    return variables;
}

static int spawn(const char *python, int input, int output, int lifeline, pid_t *id) {
    char **variables = child_environment();
    if (variables == NULL) return ENOMEM;
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    for (int stream = 0; stream < 3; stream++)
        posix_spawn_file_actions_adddup2(&actions, stream == 0 ? input : output, stream);
    posix_spawn_file_actions_adddup2(&actions, lifeline, 3);
    // In a group of its own, the process does not get the terminal's Ctrl-C and Ctrl-Z.
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t signals;
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    sigaddset(&signals, SIGIO);
    posix_spawnattr_setsigdefault(&attributes, &signals);
    posix_spawnattr_setflags(&attributes,
                             POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    char *arguments[] = {(char *)python, "-B", "-c", (char *)kit_launcher_text(), NULL};
    const int failure = posix_spawnp(id, python, &actions, &attributes, arguments, variables);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    free(variables);
    return failure;
}

static void close_descriptors(kit_process process) {
    close(process.requests);
    close(process.idle_reader);
    close(process.replies);
    close(process.lifeline);
}

int kit_process_start(const char *python, int timeout, kit_process *process) {
    int requests[2] = {-1, -1}, replies[2] = {-1, -1}, lifelines[2] = {-1, -1};
    pid_t id = 0;
    // A round trip through two pipes takes about half the time of one through a socket.
    int failure = move_up(pipe(requests), requests);
    if (!failure) failure = move_up(pipe(replies), replies);
    if (!failure) failure = move_up(socketpair(AF_UNIX, SOCK_STREAM, 0, lifelines), lifelines);
    if (!failure) failure = spawn(python, requests[0], replies[1], lifelines[1], &id);
    close(replies[1]);
    close(lifelines[1]);
    fcntl(requests[1], F_SETFL, O_NONBLOCK);
    *process = (kit_process){.id = id,
                             .requests = requests[1],
                             .idle_reader = requests[0],
                             .replies = replies[0],
                             .lifeline = lifelines[0],
                             .timeout = timeout};
    if (failure) close_descriptors(*process);
    return failure;
}

void kit_process_send(kit_process process, const void *bytes, size_t count) {
    for (size_t done = 0; done < count;) {
        const ssize_t sent = write(process.requests, (const char *)bytes + done, count - done);
        if (sent >= 0) {
            done += (size_t)sent;
            continue;
        }
        if (errno != EAGAIN && errno != EINTR) return;
        struct pollfd ends[] = {{process.requests, POLLOUT, 0}, {process.replies, POLLIN, 0}};
        if (poll(ends, 2, 1000 * process.timeout) == 0 || ends[1].revents) return;
    }
}

bool kit_process_await_reply(kit_process process) {
    struct pollfd end = {process.replies, POLLIN, 0};
    int count = 0;
    while ((count = poll(&end, 1, 1000 * process.timeout)) < 0 && errno == EINTR) continue;
    return count > 0;
}

int kit_process_end(kit_process process) {
    kill(-process.id, SIGKILL);
    int status = 0;
    while (waitpid(process.id, &status, 0) < 0 && errno == EINTR) continue;
    close_descriptors(process);
    return WIFSIGNALED(status) && WTERMSIG(status) != SIGKILL ? WTERMSIG(status) : 0;
}

uintptr_t kit_current_thread(void) { return (uintptr_t)pthread_self(); }
