// The functions that programs get in the place of the kernel's, to read the time. They are copied into each
// program, so they need nothing outside of this file, and no tables. The kernel's own function does the work.

#if defined(__linux__) && defined(__x86_64__)

    .pushsection .rodata
    .balign 16
    .globl clocks_start, clocks_end, clocks_gettime, clocks_gettimeofday, clocks_time
    .hidden clocks_start, clocks_end, clocks_gettime, clocks_gettimeofday, clocks_time
clocks_start:
lead:       .quad 0     // How far the time is ahead, in nanoseconds.
original:   .quad 0     // The address of the kernel's function.

// int clock_gettime(clockid_t, struct timespec *)
clocks_gettime:
gettime:
    push %rbx
    push %rbp
    sub $8, %rsp
    mov %edi, %ebx
    mov %rsi, %rbp
    call *original(%rip)
    test %eax, %eax
    jne 1f
    cmp $11, %ebx
    ja 1f
    mov $0x8F3, %ecx    // The clocks that show the time, as in `is_time`.
    bt %ebx, %ecx
    jnc 1f
    imul $1000000000, (%rbp), %rax
    add 8(%rbp), %rax
    add lead(%rip), %rax
    xor %edx, %edx
    mov $1000000000, %ecx
    div %rcx
    mov %rax, (%rbp)
    mov %rdx, 8(%rbp)
    xor %eax, %eax
1:  add $8, %rsp
    pop %rbp
    pop %rbx
    ret

// int gettimeofday(struct timeval *, struct timezone *)
clocks_gettimeofday:
    push %rbx
    push %rbp
    sub $24, %rsp
    mov %rdi, %rbx
    mov %rsi, %rbp
    xor %edi, %edi
    mov %rsp, %rsi
    call gettime
    test %rbx, %rbx
    je 1f
    mov (%rsp), %rax
    mov %rax, (%rbx)
    mov 8(%rsp), %rax
    xor %edx, %edx
    mov $1000, %ecx
    div %rcx
    mov %rax, 8(%rbx)
1:  test %rbp, %rbp
    je 2f
    movq $0, (%rbp)
2:  xor %eax, %eax
    add $24, %rsp
    pop %rbp
    pop %rbx
    ret

// time_t time(time_t *)
clocks_time:
    push %rbx
    sub $16, %rsp
    mov %rdi, %rbx
    xor %edi, %edi
    mov %rsp, %rsi
    call gettime
    mov (%rsp), %rax
    test %rbx, %rbx
    je 1f
    mov %rax, (%rbx)
1:  add $16, %rsp
    pop %rbx
    ret
clocks_end:
    .popsection

#elif defined(__linux__) && defined(__aarch64__)

    .pushsection .rodata
    .balign 16
    .globl clocks_start, clocks_end, clocks_gettime, clocks_gettimeofday, clocks_time
    .hidden clocks_start, clocks_end, clocks_gettime, clocks_gettimeofday, clocks_time
clocks_start:
lead:       .quad 0
original:   .quad 0

clocks_gettime:
gettime:
    hint #34            // A place to which a program may jump: `bti c`.
    stp x29, x30, [sp, #-32]!
    mov x29, sp
    stp x19, x20, [sp, #16]
    mov w19, w0
    mov x20, x1
    ldr x2, original
    blr x2
    cbnz w0, 1f
    cmp w19, #11
    b.hi 1f
    mov w3, #0x8F3
    lsr w3, w3, w19
    tbz w3, #0, 1f
    ldp x4, x5, [x20]
    mov x6, #0xCA00
    movk x6, #0x3B9A, lsl #16
    madd x4, x4, x6, x5
    ldr x5, lead
    add x4, x4, x5
    udiv x5, x4, x6
    msub x4, x5, x6, x4
    stp x5, x4, [x20]
1:  ldp x19, x20, [sp, #16]
    ldp x29, x30, [sp], #32
    ret

clocks_gettimeofday:
    hint #34
    stp x29, x30, [sp, #-48]!
    mov x29, sp
    stp x19, x20, [sp, #16]
    mov x19, x0
    mov x20, x1
    mov w0, #0
    add x1, sp, #32
    bl gettime
    cbz x19, 1f
    ldp x4, x5, [sp, #32]
    mov x6, #1000
    udiv x5, x5, x6
    stp x4, x5, [x19]
1:  cbz x20, 2f
    str xzr, [x20]
2:  mov w0, #0
    ldp x19, x20, [sp, #16]
    ldp x29, x30, [sp], #48
    ret

// Programs do not look for this one there.
clocks_time:
clocks_end:
    .popsection

#endif

#ifdef __linux__
    .section .note.GNU-stack, "", %progbits
#endif
