#ifndef CNCURSES_SHIM_H
#define CNCURSES_SHIM_H

// Functions for the parts of curses that Swift cannot import: macros and mutable globals.

#if !__has_include(<ncurses.h>)
#error "The headers of ncurses are missing. Debian, Ubuntu: apt-get install libncurses-dev. " \
    "Fedora: dnf install ncurses-devel. macOS: xcode-select --install"
#endif

// Selects the wide-character interface. Apple's header checks the second name.
#define NCURSES_WIDECHAR 1
#define _XOPEN_SOURCE_EXTENDED 1
#include <ncurses.h>
// Terminfo. Its macros (columns, lines, tab ...) would clash in C; Swift does not see them.
#include <term.h>
#include <wchar.h>

// Returns the number of columns that a character takes, -1 if the locale cannot show it. It is part
// of POSIX, but glibc declares it only if a macro is defined before its first header, and this
// header may come later.
int wcwidth(wchar_t character);

// The window that covers the screen.
static inline WINDOW *curses_screen(void) { return stdscr; }

// The window with the terminal's present content, as far as curses knows it.
static inline WINDOW *curses_shown(void) { return curscr; }

// The number of colours of the terminal, after `start_color`.
static inline int curses_colors(void) { return COLORS; }

// Defines a pair of colours. Unlike `init_pair`, it takes the 24-bit numbers of direct colour.
// Versions of ncurses before 6.1 know no terminal that needs them.
static inline void curses_define_pair(short pair, int foreground, int background) {
#if defined(NCURSES_EXT_COLORS) && NCURSES_EXT_COLORS >= 20170401
    init_extended_pair(pair, foreground, background);
#else
    init_pair(pair, (short)foreground, (short)background);
#endif
}

static inline attr_t curses_bold(void) { return WA_BOLD; }
static inline attr_t curses_dim(void) { return WA_DIM; }
static inline attr_t curses_reverse(void) { return WA_REVERSE; }
static inline attr_t curses_underline(void) { return WA_UNDERLINE; }

// A cell with one character.
static inline cchar_t curses_cell(wchar_t character, attr_t attributes, short pair) {
    cchar_t cell = {0};
    const wchar_t text[2] = {character, 0};
    setcchar(&cell, text, attributes, pair, NULL);
    return cell;
}

// Returns a pad for reading keys without waiting, NULL on failure. Reading through a window would
// repaint it. The type is `void *` because Swift imports windows differently on different systems.
static inline void *curses_keyboard(void) {
    WINDOW *pad = newpad(1, 1);
    if (pad != NULL) {
        keypad(pad, TRUE);
        nodelay(pad, TRUE);
    }
    return pad;
}

// Returns the next byte or the code of a special key; ERR if there is none.
static inline int curses_read(void *keyboard) { return wgetch(keyboard); }

// Returns the code of the character that the bytes encode in the locale; -1 if they are invalid,
// and -2 if they are only its start. Swift's Glibc module lacks `mbrtowc`.
static inline int curses_decode(const char *bytes, size_t count) {
    mbstate_t state = {0};
    wchar_t code = 0;
    const size_t length = mbrtowc(&code, bytes, count, &state);
    if (length == (size_t)-1) return -1;
    return length == (size_t)-2 ? -2 : (int)code;
}

// Returns a string from the terminal's description by its terminfo name; NULL if there is none.
static inline const char *curses_capability(const char *name) {
    const char *text = tigetstr((char *)name);
    return text == (const char *)-1 ? NULL : text;
}

// Keeps curses from sending a run of equal characters as one character and a count (`rep`).
// This affects ncurses up to 6.0. Later versions have a private copy, and repeat only single bytes.
static inline void curses_disable_repetition(void) { repeat_char = NULL; }

// Returns the bytes that move the cursor to the start of the last row; NULL if there are none.
static inline const char *curses_last_row(void) {
    const char *place = curses_capability("cup");
    if (place == NULL) return NULL;
    // Some systems declare `tparm` with exactly nine numbers.
    return tparm((char *)place, tigetnum("lines") - 1L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L);
}

#endif
