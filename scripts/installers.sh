# Sourced by prerequisites.sh: installs packages with apt-get and pip. After a failure, these
# functions say why and return false.
# shellcheck shell=bash
: "${root:?source process.sh first}"

is_root() { [[ $(id -u) == 0 ]]; }

# can_sudo: asks for a password only in a terminal.
can_sudo() {
    command -v sudo >/dev/null || return
    sudo -n true 2>/dev/null && return
    [[ -t 0 && -t 2 ]] && sudo -p '[sudo] password for %p (Ctrl-D to install nothing): ' true
}

# apt_get ARGUMENT…: runs apt-get as root. It waits while another program installs something.
apt_get() {
    local invocation=(
        env DEBIAN_FRONTEND=noninteractive LC_ALL=C apt-get -qq --yes --no-install-recommends
        -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=600
    )
    is_root || invocation=(sudo "${invocation[@]}")
    "${invocation[@]}" "$@"
}

# install_with_apt PACKAGE…: installs those that the distribution has.
install_with_apt() {
    local package available=()
    say "installing $* with apt-get"
    if ! is_root && ! can_sudo; then
        say "could not install: apt-get needs root"
        return 1
    fi
    apt_get install -o Acquire::Retries=0 "$@" >/dev/null 2>&1 && return

    # The lists of packages may be missing or too old, which shows only when an installation fails.
    update_apt_lists || return
    for package; do
        if apt_get install --simulate "$package" >/dev/null; then available+=("$package"); fi
    done
    ((${#available[@]} > 0)) && apt_get install -o Acquire::Retries=1 "${available[@]}" >/dev/null
}

# update_apt_lists: waits while another program does the same, which apt-get itself does not.
update_apt_lists() {
    local said deadline=$((SECONDS + 600))
    until said=$(apt_get update -o Acquire::Retries=1 2>&1); do
        if [[ $said != *"Could not get lock"* ]] || ((SECONDS >= deadline)); then
            say "apt-get update failed: $said"
            return 1
        fi
        sleep 1
    done
}

# install_with_pip PYTHON FOLDER REQUIREMENTS: fills a virtual environment. An existing one is kept,
# because the user may have filled it from another index.
install_with_pip() {
    local base=$1 folder=$2 requirements=$3
    say "installing Python packages into ${folder#"$root/"}"
    "$folder/bin/python3" -c 'import pip' 2>/dev/null ||
        "$base" -m venv --clear "$folder" >&2 || return
    "$folder/bin/python3" -m pip install --quiet --disable-pip-version-check --no-input \
        --requirement "$requirements" >&2 || return
    cp "$requirements" "$folder/requirements.txt"
}
