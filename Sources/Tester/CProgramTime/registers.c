#ifdef __linux__
#include "registers.h"

#include <elf.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

bool read_registers(pid_t thread, registers *registers) {
    struct iovec place = {registers, sizeof *registers};
    // A program with 32 bits has fewer.
    return ptrace(PTRACE_GETREGSET, thread, NT_PRSTATUS, &place) == 0 && place.iov_len == sizeof *registers;
}

void write_registers(pid_t thread, const registers *registers) {
    struct iovec place = {(void *)registers, sizeof *registers};
    ptrace(PTRACE_SETREGSET, thread, NT_PRSTATUS, &place);
}

void change_call(pid_t thread, registers *registers, int number) {
#if defined(__x86_64__)
    registers->orig_rax = (unsigned long long)number;
#else
    enum { system_call = 0x404 };
    struct iovec place = {&number, sizeof number};
    ptrace(PTRACE_SETREGSET, thread, system_call, &place);
    if (number >= 0) registers->regs[8] = number;
#endif
    write_registers(thread, registers);
}

void skip_call(pid_t thread, registers *registers) { change_call(thread, registers, -1); }
#endif
