// The clocks of the programs.
//
// The kernel puts a small library into each process, the vDSO, in which programs look up functions by name to
// read the time without a system call. Its last page has room for ours, and we change the table of names. The
// kernel's functions stay as they are, and ours call them.
#ifdef __linux__
#include "state.h"

#include <elf.h>
#include <fcntl.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

extern const char clocks_start[], clocks_end[], clocks_gettime[], clocks_gettimeofday[], clocks_time[];

/// The numbers at the start of our functions.
typedef struct {
    int64_t lead;
    uint64_t original;
} clock_numbers;

/// The vDSO in this process, which is the same in all.
typedef struct {
    const char *image;
    const Elf64_Shdr *symbols;
    /// The place behind everything in it.
    uint64_t end;
} library;

static library own_library(void) {
    library library = {.image = (const char *)getauxval(AT_SYSINFO_EHDR)};
    if (!library.image) return library;
    const Elf64_Ehdr *header = (const Elf64_Ehdr *)library.image;
    const Elf64_Shdr *sections = (const Elf64_Shdr *)(library.image + header->e_shoff);
    library.end = header->e_shoff + header->e_shnum * sizeof *sections;
    for (int index = 0; index < header->e_shnum; index++) {
        uint64_t end = sections[index].sh_offset + sections[index].sh_size;
        if (end > library.end) library.end = end;
        if (sections[index].sh_type == SHT_DYNSYM) library.symbols = &sections[index];
    }
    library.end = (library.end + 15) & ~15ull;
    return library;
}

/// Returns the address of the vDSO in a process; 0 if there is none.
static uint64_t library_address(pid_t process) {
    uint64_t entry[2] = {AT_IGNORE}, address = 0;
    int file = open_file(process, "auxv", O_RDONLY);
    if (file < 0) return 0;
    while (!address && entry[0] != AT_NULL && read(file, entry, sizeof entry) == sizeof entry)
        if (entry[0] == AT_SYSINFO_EHDR) address = entry[1];
    close(file);
    return address;
}

void find_clocks(program_time *time, thread *first) {
    uint64_t size = clocks_end - clocks_gettime, address = library_address(first->id);
    char code[4096];
    if (first->memory >= 0) close(first->memory);
    first->memory = follow_file(time, first->id, "mem", O_RDWR);
    first->clocks = address ? address + own_library().end : 0;
    // A process that was forked has those of its parent.
    uint64_t place = first->clocks + (clocks_gettime - clocks_start);
    if (size > sizeof code || pread(first->memory, code, size, place) != (ssize_t)size ||
        memcmp(code, clocks_gettime, size))
        first->clocks = 0;
}

/// Returns our function for one of the vDSO; NULL if it has nothing to do with time.
static const char *replacement(const char *name) {
    static const struct {
        const char *name;
        const char *function;
    } all[] = {{"clock_gettime", clocks_gettime}, {"gettimeofday", clocks_gettimeofday}, {"time", clocks_time}};
    const char *prefixes[] = {"__vdso_", "__kernel_"};
    for (int index = 0; index < 2; index++)
        if (!strncmp(name, prefixes[index], strlen(prefixes[index]))) name += strlen(prefixes[index]);
    for (size_t index = 0; index < sizeof all / sizeof *all; index++)
        if (!strcmp(name, all[index].name)) return all[index].function;
    return NULL;
}

static bool poke(const thread *first, uint64_t address, const void *data, size_t size) {
    return pwrite(first->memory, data, size, address) == (ssize_t)size;
}

bool install_clocks(program_time *time, thread *first) {
    find_clocks(time, first);
    library library = own_library();
    uint64_t address = library_address(first->id), size = clocks_end - clocks_start;
    uint64_t page = sysconf(_SC_PAGESIZE);
    // Without a vDSO, all programs ask the kernel, which asks us.
    if (!address) return true;
    if (!library.symbols || library.end % page == 0 || library.end % page + size > page) return false;
    if (!poke(first, address + library.end, clocks_start, size)) return false;

    clock_numbers numbers = {.lead = time->lead};
    const Elf64_Shdr *sections = (const Elf64_Shdr *)(library.image + ((Elf64_Ehdr *)library.image)->e_shoff);
    const char *names = library.image + sections[library.symbols->sh_link].sh_offset;
    for (uint64_t offset = 0; offset < library.symbols->sh_size; offset += sizeof(Elf64_Sym)) {
        uint64_t place = library.symbols->sh_offset + offset;
        const Elf64_Sym *symbol = (const Elf64_Sym *)(library.image + place);
        const char *function = replacement(names + symbol->st_name);
        if (!function) continue;
        if (function == clocks_gettime) numbers.original = address + symbol->st_value;
        uint64_t value = library.end + (function - clocks_start);
        if (!poke(first, address + place + offsetof(Elf64_Sym, st_value), &value, sizeof value)) return false;
    }
    first->clocks = address + library.end;
    return numbers.original && poke(first, first->clocks, &numbers, sizeof numbers);
}

bool is_inside_clocks(program_time *time, const thread *thread, const registers *registers) {
    uint64_t clocks = find_thread(time, thread->process)->clocks;
    return clocks && place_in(registers) < clocks && place_in(registers) >= clocks - own_library().end;
}

void advance_clocks(program_time *time, int64_t span) {
    time->lead += span;
    for (thread *one = time->threads; one; one = one->next)
        if (one->clocks) poke(one, one->clocks, &time->lead, sizeof time->lead);
}
#endif
