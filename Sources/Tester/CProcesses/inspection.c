// The parts of asking a program for its stacks that need the C library's macros and structures.
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "CProcesses.h"

#include <dirent.h>
#include <stdlib.h>
#include <unistd.h>

int list_numbered_files(const char *folder, int32_t *numbers, int capacity) {
    DIR *entries = opendir(folder);
    if (!entries) return 0;
    int count = 0;
    for (struct dirent *entry; count < capacity && (entry = readdir(entries));) {
        numbers[count] = atoi(entry->d_name);
        if (numbers[count] > 0) count++;
    }
    closedir(entries);
    return count;
}

#ifdef __linux__
#include <sys/mman.h>
#include <sys/syscall.h>

call_kind kind_of_system_call(long number, uint64_t fourth_argument) {
    switch (number) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg: return CALL_READ;
    case SYS_write:
    case SYS_writev: return CALL_WRITE;
    case SYS_nanosleep:
    case SYS_clock_nanosleep: return CALL_SLEEP;
#ifdef SYS_poll
    case SYS_poll:
    case SYS_select:
    case SYS_epoll_wait:
#endif
#ifdef SYS_epoll_pwait2
    case SYS_epoll_pwait2:
#endif
    case SYS_ppoll:
    case SYS_pselect6:
    case SYS_epoll_pwait: return CALL_POLL;
    case SYS_wait4:
    case SYS_waitid: return CALL_WAIT_FOR_CHILD;
    case SYS_futex: return fourth_argument ? CALL_TIMED_FUTEX : CALL_FUTEX;
    default: return CALL_OTHER;
    }
}

int create_memory_file(const uint8_t *bytes, size_t count) {
    int file = memfd_create("gossip", MFD_CLOEXEC);
    if (file < 0 || write(file, bytes, count) == (ssize_t)count) return file;
    close(file);
    return -1;
}

#else

call_kind kind_of_system_call(long number, uint64_t fourth_argument) {
    (void)number, (void)fourth_argument;
    return CALL_OTHER;
}

int create_memory_file(const uint8_t *bytes, size_t count) {
    (void)bytes, (void)count;
    return -1;
}
#endif
