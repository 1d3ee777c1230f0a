#ifndef REGISTERS_H
#define REGISTERS_H

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
#include <sys/user.h>

/// The registers of a stopped thread.
typedef struct user_regs_struct registers;

bool read_registers(pid_t thread, registers *registers);
void write_registers(pid_t thread, const registers *registers);
/// Lets the kernel skip the call that a thread is about to make. `registers` has the result.
void skip_call(pid_t thread, registers *registers);
/// Lets the kernel make the call with this number in the place of the one that a thread is about to make.
void change_call(pid_t thread, registers *registers, int number);

/// The codes by which the kernel makes an interrupted call again. Only tracers see them.
enum { first_repetition = -516, repetition_without_signal = -514, last_repetition = -512 };

#if defined(__x86_64__)

static inline int number_in(const registers *registers) { return (int)registers->orig_rax; }
static inline uint64_t stack_in(const registers *registers) { return registers->rsp; }
static inline uint64_t place_in(const registers *registers) { return registers->rip; }
static inline int64_t result_in(const registers *registers) { return (int64_t)registers->rax; }
static inline void set_result(registers *registers, int64_t result) { registers->rax = (uint64_t)result; }

static inline uint64_t argument_in(const registers *registers, int index) {
    const unsigned long long all[] = {registers->rdi, registers->rsi, registers->rdx,
                                      registers->r10, registers->r8,  registers->r9};
    return all[index];
}

/// True if something has interrupted the call that the thread had begun with the registers `before`.
static inline bool is_interrupted(const registers *now, const registers *before) {
    enum { restart_syscall = 219 };
    bool is_same = now->rip == before->rip && now->rsp == before->rsp &&
                   (now->orig_rax == before->orig_rax || now->orig_rax == restart_syscall);
    int64_t result = result_in(now);
    return is_same && (result == -EINTR || (first_repetition <= result && result <= last_repetition));
}

/// Lets an interrupted call return `result`.
static inline void return_from(registers *now, const registers *before, int64_t result) {
    (void)before;
    set_result(now, result);
}

/// Lets the kernel make an interrupted call again.
static inline void repeat(registers *now, const registers *before) {
    now->orig_rax = before->orig_rax;
    set_result(now, repetition_without_signal);
}

/// Does the same for a call of which nothing else is known, if it was interrupted and would fail. Returns false if
/// it would not.
static inline bool repeat_other(registers *now) {
    if (result_in(now) != -EINTR || number_in(now) < 0) return false;
    set_result(now, repetition_without_signal);
    return true;
}

#elif defined(__aarch64__)

// The kernel has already moved the thread back to the instruction of an interrupted call when a tracer sees it.

static inline int number_in(const registers *registers) { return (int)registers->regs[8]; }
static inline uint64_t stack_in(const registers *registers) { return registers->sp; }
static inline uint64_t place_in(const registers *registers) { return registers->pc; }
static inline int64_t result_in(const registers *registers) { return (int64_t)registers->regs[0]; }
static inline void set_result(registers *registers, int64_t result) { registers->regs[0] = (uint64_t)result; }
static inline uint64_t argument_in(const registers *registers, int index) { return registers->regs[index]; }

static inline bool is_interrupted(const registers *now, const registers *before) {
    int64_t result = result_in(now);
    bool has_code = result == -EINTR || (first_repetition <= result && result <= last_repetition);
    bool returns = now->pc == before->pc && has_code;
    return now->sp == before->sp && (returns || now->pc == before->pc - 4);
}

static inline void return_from(registers *now, const registers *before, int64_t result) {
    now->pc = before->pc;
    set_result(now, result);
}

static inline void repeat(registers *now, const registers *before) {
    now->pc = before->pc - 4;
    now->regs[0] = before->regs[0];
}

static inline bool repeat_other(registers *now) {
    // Its first argument is lost.
    (void)now;
    return false;
}

#endif
#endif
