# Sourced by prerequisites.sh: the tools that the scripts use, their packages, and how to find them.
# shellcheck shell=bash
: "${root:?source process.sh first}"

# The probe of a tool is the function has_TOOL, or else a search in PATH. A dash means that the
# package manager has no package for it.
tool_table='
tool        apt-get         dnf            brew           description
git         git             git            git            git
clang       clang           clang          llvm           clang
ncurses     libncurses-dev  ncurses-devel  ncurses        the headers of ncurses
strip       binutils        binutils       binutils       strip
formatter   -               -              -              swift format
python      python3         python3        python3        Python 3.9 or newer
venv        python3-venv    python3.12     python3        Python 3.10 or newer with venv
pip_checks  -               -              -              the packages of requirements.txt
pip_wheel   -               -              -              the packages of requirements-wheel.txt
shellcheck  shellcheck      ShellCheck     shellcheck     shellcheck
pgrep       procps          procps-ng      proctools      pgrep
cc          gcc             gcc            gcc            cc
gdb         gdb             gdb            gdb            gdb
valgrind    valgrind        valgrind       valgrind       valgrind
parallel    parallel        parallel       parallel       GNU parallel
asciinema   asciinema       asciinema      asciinema      asciinema
browser     chromium        chromium       google-chrome  Chromium or Google Chrome
'

# The virtual environments of pip_checks and pip_wheel.
environment=$root/.build/python
wheel_environment=$root/.build/python-wheel

# look_up TOOL COLUMN: prints a cell of the table.
look_up() {
    local name apt dnf brew description
    while read -r name apt dnf brew description; do
        case $name:$2 in
            "$1:apt-get") apt_package "$apt" ;;
            "$1:dnf") echo "$dnf" ;;
            "$1:brew") echo "$brew" ;;
            "$1:description") echo "$description" ;;
        esac
    done <<<"$tool_table"
}

# apt_package PACKAGE: prints the name of Debian's package on this system, or a dash.
apt_package() {
    if [[ $1 == chromium ]] && grep -qs '^ID.*ubuntu' /etc/os-release; then
        # Ubuntu has Chromium only as a snap, which a container cannot run.
        if [[ -S /run/snapd.socket ]]; then echo chromium-browser; else echo -; fi
    elif has apt-get && is_installed "$1"; then
        # Installing it again would not help. Debian 11, for example, has only Python 3.9.
        echo -
    else
        echo "$1"
    fi
}

is_installed() {
    [[ $(dpkg-query --show --showformat '${Status}' "$1" 2>/dev/null) == *' installed' ]]
}

# has TOOL: true if the tool is there, or has no use on this system.
has() {
    if declare -F "has_$1"; then "has_$1"; else command -v "$1"; fi >/dev/null 2>&1
}

# The Swift of Debian and Fedora has a clang, but does not put it in PATH.
has_clang() {
    local folder
    command -v clang && return
    folder=$(swift_resources)/../../bin && [[ -x $folder/clang ]] && export PATH=$PATH:$folder
}

# The library with wide characters is part of macOS. Elsewhere, its terminfo functions may be in a
# second library. Most systems add that by themselves, but Gentoo does not. Sets terminfo_flags.
# shellcheck disable=SC2034 # build.sh uses the variable.
has_ncurses() {
    local library
    [[ $(uname) != Darwin ]] || return 0
    terminfo_flags=()
    links_with_curses && return

    for library in tinfow tinfo; do
        links_with_curses "-l$library" && terminfo_flags=(-Xlinker "-l$library") && return
    done
    return 1
}

# links_with_curses [OPTION…]: true if a C program that uses curses and terminfo can be linked.
links_with_curses() {
    local probe status=0 program='#include <ncurses.h>
        #include <term.h>
        int main(void) { return initscr() != stdscr || tigetstr("cup") == 0; }'
    probe=$(mktemp)
    clang -x c - -lncursesw "$@" -o "$probe" <<<"$program" 2>/dev/null || status=$?
    rm -f "$probe"
    return "$status"
}

has_formatter() { swift format --version; }

# The Python that runs protocol files and the time limits. Sets python.
has_python() {
    python=$(command -v python3 || command -v python) &&
        "$python" -c 'import sys; sys.exit(sys.version_info < (3, 9))'
}

# The Python that makes virtual environments, preferably the system's. Sets venv_python.
has_venv() {
    local names
    # Bash 3.2 expands these braces wrongly in an argument of `local`.
    names=(python3 python3.{15,14,13,12,11,10})
    [[ :$PATH: != *:/usr/bin:* ]] || names=(/usr/bin/python3 "${names[@]}")
    for venv_python in "${names[@]}"; do
        "$venv_python" -c 'import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 10))' &&
            return
    done
    return 1
}

has_pip_checks() { has_environment pip_checks; }
has_pip_wheel() { has_environment pip_wheel; }

# has_environment TOOL: true if its virtual environment is up to date, and still starts.
has_environment() {
    local folder requirements
    locate_environment "$1"
    [[ $(cat "$requirements") == "$(cat "$folder/requirements.txt")" ]] &&
        "$folder/bin/python3" -c ''
}

# locate_environment TOOL: sets folder and requirements. False if pip does not install the tool.
locate_environment() {
    case $1 in
        pip_checks) folder=$environment requirements=$root/scripts/requirements.txt ;;
        pip_wheel) folder=$wheel_environment requirements=$root/scripts/requirements-wheel.txt ;;
        *) return 1 ;;
    esac
}

# Only tests for Linux count calls with gdb, and only those for x86-64 count instructions.
has_gdb() { [[ $(uname) == Darwin ]] || command -v gdb; }
has_valgrind() { [[ $(uname -sm) != "Linux x86_64" ]] || command -v valgrind; }

# The package moreutils has another program of this name.
has_parallel() { [[ $(parallel --version) == GNU* ]]; }

has_browser() {
    local name
    for name in chromium chromium-browser google-chrome google-chrome-stable; do
        command -v "$name" && return
    done
    [[ -d "/Applications/Google Chrome.app" || -d /Applications/Chromium.app ]]
}
