#include "calls.h"

#include <errno.h>

const timed_call all_calls[] = {
    {{"futex", 202, 98}, WAITS_NANOSECONDS, 3, -ETIMEDOUT, -1},
    {{"epoll_wait", 232, -1}, WAITS_MILLISECONDS, 3, 0, -1},
    {{"epoll_pwait", 281, 22}, WAITS_MILLISECONDS, 3, 0, -1},
    {{"epoll_pwait2", 441, 441}, WAITS_NANOSECONDS, 3, 0, -1},
    {{"poll", 7, -1}, WAITS_MILLISECONDS, 2, 0, -1},
    {{"ppoll", 271, 73}, WAITS_NANOSECONDS, 2, 0, 2},
    {{"select", 23, -1}, WAITS_MICROSECONDS, 4, 0, 4},
    {{"pselect6", 270, 72}, WAITS_NANOSECONDS, 4, 0, 4},
    {{"nanosleep", 35, 101}, WAITS_NANOSECONDS, 0, 0, 1},
    {{"clock_nanosleep", 230, 115}, WAITS_NANOSECONDS, 2, 0, 3},
    {{"rt_sigtimedwait", 128, 137}, WAITS_NANOSECONDS, 2, -EAGAIN, -1},
    {{"semtimedop", 220, 192}, WAITS_NANOSECONDS, 3, -EAGAIN, -1},
    {{"mq_timedsend", 242, 182}, WAITS_NANOSECONDS, 4, -ETIMEDOUT, -1},
    {{"mq_timedreceive", 243, 183}, WAITS_NANOSECONDS, 4, -ETIMEDOUT, -1},
    {{"io_getevents", 208, 4}, WAITS_NANOSECONDS, 4, 0, -1},
    {{"io_pgetevents", 333, 292}, WAITS_NANOSECONDS, 4, 0, -1},
    {{"futex_waitv", 449, 449}, WAITS_NANOSECONDS, 3, -ETIMEDOUT, -1},
    {{"futex_wait", 455, 455}, WAITS_NANOSECONDS, 4, -ETIMEDOUT, -1},
    {{"clock_gettime", 228, 113}, TELLS_TIME, 1, 0, -1},
    {{"gettimeofday", 96, 169}, TELLS_TIME, 0, 0, -1},
    {{"time", 201, -1}, TELLS_TIME, 0, 0, -1},
    {{"timerfd_settime", 286, 86}, STARTS_TIMER_FILE, 2, 0, -1},
    {{"timer_settime", 223, 110}, STARTS_SIGNAL, 2, 0, -1},
    {{"setitimer", 38, 103}, STARTS_SIGNAL, 1, 0, -1},
    {{"alarm", 37, -1}, STARTS_SIGNAL, 0, 0, -1},
    {{"connect", 42, 203}, TALKS, -1, 0, -1},
    {{"accept", 43, 202}, TALKS, -1, 0, -1},
    {{"accept4", 288, 242}, TALKS, -1, 0, -1},
    {{"sendto", 44, 206}, TALKS, 4, 0, -1},
    {{"sendmsg", 46, 211}, TALKS, -1, 0, -1},
    {{"sendmmsg", 307, 269}, TALKS, -1, 0, -1},
    {{"setsockopt", 54, 208}, SETS_SOCKET_OPTION, 3, 0, -1},
    {{"close", 3, 57}, CLOSES_FILE, 0, 0, -1},
    {{"close_range", 436, 436}, CLOSES_FILE, 0, 0, -1},
    {{"dup2", 33, -1}, CLOSES_FILE, 1, 0, -1},
    {{"dup3", 292, 24}, CLOSES_FILE, 1, 0, -1},
    {{"epoll_create1", 291, 20}, CREATES_EPOLL, -1, 0, -1},
    {{"ptrace", 101, 117}, TRACES, -1, 0, -1},
    {{"io_uring_setup", 425, 425}, IS_REFUSED, -1, 0, -1},
    {{0, -1, -1}, IS_REFUSED, -1, 0, -1},
};

const timed_call *call_with_number(int number) {
    for (const timed_call *call = all_calls; number >= 0 && call->call.name; call++)
        if (call_number(call) == number) return call;
    return 0;
}

program_time_call program_time_known_call(int place) { return all_calls[place].call; }
