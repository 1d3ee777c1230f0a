# Sourced by build.sh: shows that a long command is alive.
# shellcheck shell=bash

# with_progress NAME STEPS LOG COMMAND…: runs the command with its output in the file LOG, and its
# progress on stderr. STEPS is the expected number of steps of a build, or 0 if it is unknown.
with_progress() {
    local name=$1 steps=$2 log=$3 display=log_progress
    shift 3
    ! can_redraw || display=show_progress

    # The output goes through the file, because an orphan of the command would hold a pipe open.
    : >"$log"
    touch "$log.running"
    write_log "$@" | read_log | "$display" "$steps" "$name"
    return "${PIPESTATUS[0]}"
}

# can_redraw: true if stderr is a terminal that can erase a line.
can_redraw() { [[ -t 2 && ${TERM-} != dumb ]]; }

write_log() {
    local status=0
    "$@" >>"$log" 2>&1 || status=$?
    rm -f "$log.running"
    return "$status"
}

# read_log: prints the log as it grows, until write_log has ended.
read_log() {
    while [[ -e $log.running ]]; do
        cat
        sleep 0.2
    done
    cat
} <"$log"

# show_progress STEPS [NAME]: keeps the progress on one line of a terminal, and erases it at the end.
show_progress() {
    follow_progress redraw_line "$@"
    redraw_line ''
}

# A line that wrapped could not be erased, so wrapping is off while it is written.
redraw_line() { printf '\r\033[K\033[?7l%s\033[?7h' "$1" >&2; }

# log_progress STEPS [NAME]: prints the progress once a minute.
log_progress() {
    local due=$((SECONDS + 60))
    follow_progress print_if_due "$@"
}

print_if_due() {
    ((SECONDS >= due)) || return 0
    due=$((SECONDS + 60))
    printf '  %s\n' "$1" >&2
}

# follow_progress DISPLAY STEPS [NAME]: reads the output of a build or of tests, and passes a line
# on its progress to the function DISPLAY each second. With STEPS, that is the time left at the pace
# so far, once the pace is known. Otherwise it is the time that has passed, and the work done.
follow_progress() {
    local display=$1 steps=$2 name=${3-building} start=$SECONDS shown_at=-1 line before status
    local activity=$name work='' case_count=0 total=100 begin=$SECONDS end=0
    while true; do
        status=0 line='' before=$SECONDS
        IFS= read -r -t 1 line || status=$?
        # In bash 3.2, a time-out has the same status as the end of the input.
        ((status == 0 || SECONDS > before)) || break

        [[ $line != Fetching* ]] || activity='downloading libraries'
        [[ $line != 'Building for'* ]] || activity=$name begin=$SECONDS
        count_work "$line"
        ((steps == 0)) || estimate_end "$line"

        ((SECONDS > shown_at)) || continue
        shown_at=$SECONDS
        if ((end == 0)); then
            "$display" "$activity: $((SECONDS - start)) s so far${work:+, $work}"
        elif ((end - SECONDS > 5)); then
            "$display" "$activity: about $((end - SECONDS)) s left"
        else
            "$display" "$activity: almost done"
        fi
    done
}

# The counter at the start of a line of swift build.
build_counter='^\[([0-9]+)/([0-9]+)\]'
# This also matches the counter of Swift 6.4, which has thin spaces around the slash. Its total is
# too small at first, and its steps are not those of expected_steps, so it gives no estimate.
any_build_counter='^\[([0-9]+)[^]0-9/]*/[^]0-9/]*[0-9]+\]'

# estimate_end LINE: updates `total` and `end` of follow_progress.
estimate_end() {
    # The preview of the newer build system in Swift 6.3 counts percent, and the older one steps.
    [[ $1 != *'Write sources' ]] || total=$steps
    [[ $1 =~ $build_counter ]] || return 0

    local count=${BASH_REMATCH[1]}
    total=$((BASH_REMATCH[2] > total ? BASH_REMATCH[2] : total))
    if ((count * 6 >= total && SECONDS - begin >= 5)); then
        end=$((SECONDS + (SECONDS - begin) * (total - count) / count))
    fi
}

# count_work LINE: updates `work` of follow_progress from swift build, Swift Testing or pytest.
count_work() {
    if [[ $1 != *'Planning build' && $1 =~ $any_build_counter ]]; then
        # The total grows whenever a module starts, so it would mislead.
        work="build step ${BASH_REMATCH[1]}"
    elif [[ $1 == *' Test case '*' started.' ]]; then
        # Tests that run in parallel all report their result at the end.
        case_count=$((case_count + 1))
        work="test case $case_count"
    elif [[ $1 =~ ([0-9]+)%\]$ ]]; then
        work="${BASH_REMATCH[1]} %"
    fi
}
