// The kernel runs this filter before each system call of the programs. It sees the registers, but no memory.
// Calls that it allows cost next to nothing, and these are most: waits without end, and looks at what is ready.
#ifdef __linux__
#include "state.h"

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__x86_64__)
enum { this_processor = AUDIT_ARCH_X86_64 };
#else
enum { this_processor = AUDIT_ARCH_AARCH64 };
#endif

typedef struct {
    struct sock_filter steps[600];
    unsigned short length;
} filter;

static void add(filter *filter, int code, unsigned value, int then, int otherwise) {
    filter->steps[filter->length++] = (struct sock_filter){code, then, otherwise, value};
}

static void answer(filter *filter, unsigned value) { add(filter, BPF_RET | BPF_K, value, 0, 0); }

/// Ends the filter with `value` if the loaded number is `number`.
static void answer_if(filter *filter, unsigned number, unsigned value) {
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, number, 0, 1);
    answer(filter, value);
}

static void load(filter *filter, size_t place) { add(filter, BPF_LD | BPF_W | BPF_ABS, place, 0, 0); }

/// Loads the lower half of an argument.
static void load_argument(filter *filter, int index) {
    load(filter, offsetof(struct seccomp_data, args) + 8 * index);
}

/// Allows the call if a pointer among its arguments is NULL.
static void allow_without(filter *filter, int argument) {
    load_argument(filter, argument);
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 3);
    load(filter, offsetof(struct seccomp_data, args) + 8 * argument + 4);
    answer_if(filter, 0, SECCOMP_RET_ALLOW);
}

static void add_futex(filter *filter) {
    // Other operations have something else in the place of the time.
    static const int waits[] = {FUTEX_WAIT, FUTEX_WAIT_BITSET, FUTEX_LOCK_PI, FUTEX_WAIT_REQUEUE_PI, 13};
    load_argument(filter, 1);
    add(filter, BPF_ALU | BPF_AND | BPF_K, FUTEX_CMD_MASK, 0, 0);
    for (size_t index = 0; index < sizeof waits / sizeof *waits; index++)
        answer_if(filter, waits[index], SECCOMP_RET_TRACE);
    answer(filter, SECCOMP_RET_ALLOW);
}

static void add_clock(filter *filter) {
    load_argument(filter, 0);
    for (int clock = 0; clock < 12; clock++)
        if (is_time(clock)) answer_if(filter, clock, SECCOMP_RET_TRACE);
    answer(filter, SECCOMP_RET_ALLOW);
}

static void add_socket_option(filter *filter) {
    // SO_RCVTIMEO and SO_SNDTIMEO, each with an old and a new number.
    static const int time_outs[] = {20, 21, 66, 67};
    load_argument(filter, 1);
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, SOL_SOCKET, 1, 0);
    answer(filter, SECCOMP_RET_ALLOW);
    load_argument(filter, 2);
    for (size_t index = 0; index < sizeof time_outs / sizeof *time_outs; index++)
        answer_if(filter, time_outs[index], SECCOMP_RET_TRACE);
    answer(filter, SECCOMP_RET_ALLOW);
}

/// Adds the rule for one call. The number of the call is loaded, and stays so for the others.
static void add_call(filter *filter, const timed_call *call) {
    int start = filter->length;
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, call_number(call), 0, 0);
    bool has_pointer = call->kind == WAITS_NANOSECONDS || call->kind == WAITS_MICROSECONDS ||
                       (call->kind == TALKS && call->argument >= 0);
    if (has_pointer) allow_without(filter, call->argument);
    if (call->kind == WAITS_MILLISECONDS) {
        load_argument(filter, call->argument);
        answer_if(filter, 0, SECCOMP_RET_ALLOW);
        add(filter, BPF_JMP | BPF_JSET | BPF_K, 1u << 31, 0, 1);
        answer(filter, SECCOMP_RET_ALLOW);
    }
    if (call->kind == CLOSES_FILE) {
        load_argument(filter, call->argument);
        add(filter, BPF_JMP | BPF_JGE | BPF_K, first_unwatched_file, 0, 1);
        answer(filter, SECCOMP_RET_ALLOW);
    }
    if (call_number(call) == SYS_futex) add_futex(filter);
    else if (call_number(call) == SYS_clock_gettime) add_clock(filter);
    else if (call->kind == SETS_SOCKET_OPTION) add_socket_option(filter);
    else answer(filter, SECCOMP_RET_TRACE);
    filter->steps[start].jf = filter->length - start - 1;
}

/// Adds the rule that reports a quarter of all writes, for stalls. To stop at each would make a busy node fall behind.
/// A filter has no random numbers, so it hashes `salt` with the address and the length of the data.
static void add_writes(filter *filter, unsigned salt) {
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, SYS_write, 1, 0);
    int start = filter->length;
    add(filter, BPF_JMP | BPF_JEQ | BPF_K, SYS_writev, 0, 0);
    load_argument(filter, 1);
    add(filter, BPF_MISC | BPF_TAX, 0, 0, 0);
    load_argument(filter, 2);
    add(filter, BPF_ALU | BPF_MUL | BPF_K, 0x9E3779B1, 0, 0);
    add(filter, BPF_ALU | BPF_ADD | BPF_X, 0, 0, 0);
    add(filter, BPF_ALU | BPF_XOR | BPF_K, salt, 0, 0);
    add(filter, BPF_ALU | BPF_MUL | BPF_K, 0x85EBCA6B, 0, 0);
    add(filter, BPF_JMP | BPF_JGE | BPF_K, 1u << 30, 1, 0);
    answer(filter, SECCOMP_RET_TRACE);
    answer(filter, SECCOMP_RET_ALLOW);
    filter->steps[start].jf = filter->length - start - 1;
}

int program_time_enter(const program_time *time) {
    filter filter = {.length = 0};
    load(&filter, offsetof(struct seccomp_data, arch));
    add(&filter, BPF_JMP | BPF_JEQ | BPF_K, this_processor, 1, 0);
    answer(&filter, SECCOMP_RET_ALLOW);
    load(&filter, offsetof(struct seccomp_data, nr));
    for (const timed_call *call = all_calls; call->call.name; call++)
        if (call_number(call) >= 0) add_call(&filter, call);
    if (time->stalls.are_allowed) add_writes(&filter, time->stalls.salt);
#if defined(__aarch64__)
    // There, the kernel goes on with the old time-out of a sleep that we want to begin again.
    answer_if(&filter, SYS_restart_syscall, SECCOMP_RET_TRACE);
#endif
    answer(&filter, SECCOMP_RET_ALLOW);
    struct sock_fprog program = {filter.length, filter.steps};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) return errno;
    // Without this flag, kernels before 5.16 slow down everything under a filter, against side channels.
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) ? errno : 0;
}
#endif
