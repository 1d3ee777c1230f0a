# Sourced by all scripts: the project's folder, messages, and the handling of signals.
# shellcheck shell=bash

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)

say() { printf '%s\n' "$*" >&2; }

die() {
    say "$*"
    exit 1
}

# on_exit COMMAND: runs the command when the script ends, before those that were added earlier.
on_exit() {
    exit_commands="$1; ${exit_commands-}"
    trap 'eval "$exit_commands"' EXIT
}

# supervise COMMAND…: runs the command so that Ctrl-C, TERM and HUP end it at once, with all its
# children, and then the script. Bash would run no trap before a command in the foreground is over.
supervise() {
    local status=0
    trap 'end_by INT' INT
    trap 'end_by TERM' TERM
    trap 'end_by HUP' HUP
    "$@" <&0 &
    wait $! || status=$?
    trap - INT TERM HUP
    return "$status"
}

# end_by SIGNAL: ends the children of the script, and then the script by this signal.
end_by() {
    trap '' INT TERM HUP
    # Bash would report each child that is killed.
    exec 2>/dev/null
    "$root/scripts/end-descendants" $$
    trap - "$1"
    kill "-$1" $$
}

# supervise_script "$@": runs the rest of the calling script under supervise.
supervise_script() {
    if [[ ! ${GOSSIP_IS_SUPERVISED-} ]]; then
        supervise env GOSSIP_IS_SUPERVISED=1 "$BASH" "$0" "$@"
        exit
    fi
    unset GOSSIP_IS_SUPERVISED
}
