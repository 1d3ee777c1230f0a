# Sourced by the other scripts: finds what a build and its tests need, and installs what is missing.
# shellcheck shell=bash
# shellcheck source=scripts/process.sh
source "$(dirname "${BASH_SOURCE[0]}")/process.sh"

# need_python replaces this with one that is recent enough.
python=python3
# The virtual environment for Python packages that the system does not have.
environment=$root/.build/python
# The virtual environment for the tools that pack, check and install the wheel.
wheel_environment=$root/.build/python-wheel

# Arguments that every swift build needs on this machine.
swift_flags=(--package-path "$root")
# Swift has two build systems, and another default from version 6.4 on. Empty for the default.
[[ ! ${GOSSIP_BUILD_SYSTEM-} ]] || swift_flags+=(--build-system "$GOSSIP_BUILD_SYSTEM")

# need_swift: a toolchain that can build the package, or else where to get one.
need_swift() {
    local version major minor
    command -v swift >/dev/null ||
        die "Swift 6.2 or newer is needed; get it at https://www.swift.org/install"
    version=$(swift --version 2>/dev/null | sed -nE 's/.*Swift version ([0-9]+)\.([0-9]+).*/\1 \2/p')
    read -r major minor <<<"${version:-0 0}"
    ((major > 6 || (major == 6 && minor >= 2))) ||
        die "Swift 6.2 or newer is needed, not $major.$minor; get it at https://www.swift.org/install"
    swift_version=$major.$minor
}

# is_tested_swift: after need_swift, true for the version whose warnings and format the checks enforce.
# Package.swift names the same version.
is_tested_swift() { [[ $swift_version == 6.3 ]]; }

# need_clang: the C compiler. The Swift of Debian and Fedora has one, but does not put it in PATH.
need_clang() {
    local resources
    command -v clang >/dev/null && return
    resources=$(swiftc -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')
    export PATH=$PATH:$resources/../../bin
    command -v clang >/dev/null || install clang
}

# need_git: swift fetches the dependencies with it.
need_git() {
    command -v git >/dev/null || install git
}

# need_ncurses: the headers and the library with wide characters, which are part of macOS.
need_ncurses() {
    need_clang
    [[ $(uname) == Darwin ]] || has_ncurses || install libncurses-dev
}

has_ncurses() {
    local probe status=0
    probe=$(mktemp)
    printf '#include <ncurses.h>\nint main(void) { return 0; }\n' |
        clang -x c - -lncursesw -o "$probe" 2>/dev/null || status=$?
    rm -f "$probe"
    return "$status"
}

# need_python: sets python to the first interpreter that is recent enough for the tests, and prefers one
# that can make a virtual environment.
need_python() {
    find_python ensurepip || find_python sys && return
    [[ $(uname) == Darwin ]] && die "Python 3.10 or newer is needed; run: brew install python3"
    [[ -x /usr/bin/python3 ]] || install python3
    find_python sys || die "Python 3.10 or newer is needed, and none is in PATH"
}

# find_python MODULES: sets python to a recent interpreter that has the modules; false if there is none.
find_python() {
    local name path
    for name in /usr/bin/python3 python3 python3.{15,14,13,12,11,10}; do
        path=$("$name" -c "import sys, $1; assert sys.version_info >= (3, 10); print(sys.executable)" \
            2>/dev/null) || continue
        python=$path
        return
    done
    return 1
}

# need_pytest: the runner of the tests that start programs, its plugin to run them side by side, and
# the terminal emulator that they look at the screen with. Sets python to one that has them.
need_pytest() {
    need_environment
    python=$environment/bin/python3
}

# need_linters: ruff and mypy in the virtual environment, and shellcheck.
need_linters() {
    need_clang
    need_environment
    command -v shellcheck >/dev/null && return
    [[ $(uname) == Darwin ]] && die "run: brew install shellcheck"
    install shellcheck
}

# need_environment: a virtual environment with the Python packages of requirements.txt.
need_environment() {
    make_environment "$environment" "$root/scripts/requirements.txt"
}

# need_wheel_tools: a virtual environment with the Python packages of requirements-wheel.txt.
need_wheel_tools() {
    need_clang
    make_environment "$wheel_environment" "$root/scripts/requirements-wheel.txt"
}

# make_environment FOLDER REQUIREMENTS: creates a virtual environment, unless it is up to date.
make_environment() {
    local environment=$1 requirements=$2
    cmp -s "$requirements" "$environment/requirements.txt" &&
        "$environment/bin/python3" -c '' 2>/dev/null && return
    need_python
    "$python" -c 'import ensurepip' 2>/dev/null || install python3-venv
    say "installing Python packages into ${environment#"$root/"}"
    "$python" -m venv --clear "$environment" &&
        "$environment/bin/python3" -m pip install --quiet --disable-pip-version-check \
            --requirement "$requirements" >&2 ||
        die "could not install the packages of ${requirements#"$root/"}"
    cp "$requirements" "$environment/requirements.txt"
}

# need_gdb: the debugger, which counts calls; tests for macOS do without.
need_gdb() {
    [[ $(uname) == Darwin ]] || command -v gdb >/dev/null || install gdb
}

# need_valgrind: it counts instructions; only tests for Linux on x86-64 do that.
need_valgrind() {
    [[ $(uname -sm) != "Linux x86_64" ]] || command -v valgrind >/dev/null || install valgrind
}

# need_parallel: GNU parallel, with which a sweep is run on many machines.
need_parallel() {
    [[ $(parallel --version 2>/dev/null) == GNU* ]] && return
    [[ $(uname) == Darwin ]] && die "run: brew install parallel"
    install parallel
}

# need_asciinema: the player of recordings.
need_asciinema() {
    command -v asciinema >/dev/null && return
    [[ $(uname) == Darwin ]] && die "run: brew install asciinema"
    install asciinema
}

# need_browser: one that plays pictures without a window.
need_browser() {
    local name
    for name in chromium chromium-browser google-chrome google-chrome-stable; do
        command -v "$name" >/dev/null && return
    done
    if [[ $(uname) == Darwin ]]; then
        [[ -d "/Applications/Google Chrome.app" || -d /Applications/Chromium.app ]] ||
            die "run: brew install --cask google-chrome"
    elif grep -qs '^ID.*ubuntu' /etc/os-release; then
        # Ubuntu has Chromium only as a snap, which a container cannot run.
        if [[ -S /run/snapd.socket ]]; then
            install chromium-browser
        else
            say "without Chromium or Google Chrome, the tests of animations are skipped"
        fi
    else
        install chromium
    fi
}

# need_test_tools: everything that the tests of the programs need.
need_test_tools() {
    command -v pgrep >/dev/null || install procps
    command -v cc >/dev/null || install gcc
    need_pytest
    need_gdb
    need_valgrind
    need_parallel
    need_asciinema
    need_browser
}

# install PACKAGE…: with apt-get; where there is none, says what to install.
install() {
    command -v apt-get >/dev/null || die "please install: $* (the names are Debian's)"
    local as_root=()
    if ((EUID != 0)); then
        command -v sudo >/dev/null || die "as root, run: apt-get install $*"
        as_root=(sudo)
    fi
    say "installing $* with apt-get"
    local get=(
        ${as_root[@]+"${as_root[@]}"} env DEBIAN_FRONTEND=noninteractive LC_ALL=C
        # Another program may be installing something.
        apt-get -qq -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=600
    )
    # The lists of packages may be missing or too old, which shows only when an installation fails.
    "${get[@]}" install --yes --no-install-recommends "$@" >/dev/null 2>&1 ||
        { update_lists "${get[@]}" && "${get[@]}" install --yes --no-install-recommends "$@" >&2; } ||
        die "could not install: $*"
}

# update_lists APT-GET…: waits while another program does the same, which apt-get itself does not.
update_lists() {
    local said deadline=$((SECONDS + 600))
    until said=$("$@" update 2>&1); do
        [[ $said == *"Could not get lock"* ]] || die "$said"
        ((SECONDS < deadline)) || die "$said"
        sleep 1
    done
}
