# Sourced by scripts/test: runs its steps, and reads their logs.
# shellcheck shell=bash
: "${log:?set log to a file for the output of the latest step}"

# The result of each step so far, a line each.
step_results=''
# The line in which pytest and limit_swift_tests.py give the time of a test.
time_line='^[0-9.]+s (call|setup|teardown) '

# step NAME SECONDS COMMAND…: runs the command; when it fails or exceeds its time limit, shows what
# it said and ends the script. The limits are several times what two idle cores need.
step() {
    local name=$1 limit=$2 start=$SECONDS count result
    shift 2
    lacks python || set -- "${python:?}" scripts/time_limit.py "the step \"$name\"" "$limit" "$@"
    can_redraw 2>&1 || echo "  $name: started"
    if ! with_progress "$name" 0 "$log" "$@" 2>&1; then
        report_failure "$name"
        exit 1
    fi

    count=$(count_passed)
    printf -v result '%-44sok %5d s%s\n' "$name" $((SECONDS - start)) "${count:+  $count}"
    printf %s "$result"
    step_results+=$result
    grep -aE "$time_line" "$log" >>"$log.times" || true
}

# report_times: prints the steps so far once more, and their slowest tests.
report_times() {
    printf '\nsteps:\n%s\nslowest tests, with the time that they shared with others:\n' "$step_results"
    sed -nE 's/^([0-9]+)[.0-9]*s call +/\1 /p' "$log.times" | sort -rn |
        awk 'NR <= 20 { seconds = $1; sub(/^[0-9]+ /, ""); printf "%5d s  %s\n", seconds, $0 }'
    echo
}

# report_failure NAME: shows the output of the latest step, without the tests that passed.
report_failure() {
    local kept=$PWD/.build/failed-step.log
    mkdir -p "${kept%/*}"
    mv "$log" "$kept"
    grep -avE -e '^[^ ]+ +(Test|Suite) .* (started\.|passed after .*|skipped: "[^"]*")$' \
        -e "$time_line" "$kept" >"$log" || true

    printf '%-44sFAILED\n\n' "$1"
    cat "$log"
    printf '\nthe full output is in %s\nFAILED: %s\n' "$kept" "$1"
    # The compiler and the tests go on after an error, so the first one may be far above.
    grep -aE -A 2 'error: |recorded an issue' "$log" | head -n 20 || true
}

# An awk function that words a number of tests.
tests_in_words='function tests(count) { return count (count == 1 ? " test" : " tests") }'

# count_passed: prints the number of tests that passed in the latest step, such as "7 tests", or
# nothing if it ran none. The total of Swift Testing includes the skipped tests.
count_passed() {
    awk "$tests_in_words"'
        sub(/.*Test run with /, "") || /^[0-9]+ passed/ { count += $1; has_total = 1 }
        / Test .* skipped(\.|: "[^"]*")$/ { count-- }
        END { if (has_total) print tests(count) }' "$log"
}

# leave_out_skipped: records the Swift tests that the latest step skipped, counted by their reason.
leave_out_skipped() {
    local line lines
    lines=$(awk -F '"' "$tests_in_words"'
        / Test .* skipped: "[^"]*"$/ && !count[$(NF - 1)]++ { reasons[++last] = $(NF - 1) }
        END { for (i = 1; i <= last; i++) print tests(count[reasons[i]]) ": " reasons[i] }' "$log")
    while IFS= read -r line; do
        [[ ! $line ]] || leave_out "$line"
    done <<<"$lines"
}
