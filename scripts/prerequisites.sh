# Sourced by the other scripts: provides the tools of tools.sh, and reports those that are missing.
# shellcheck shell=bash
# shellcheck source=scripts/process.sh
source "${BASH_SOURCE[0]%/*}/process.sh"
# shellcheck source=scripts/toolchain.sh
source "$root/scripts/toolchain.sh"
# shellcheck source=scripts/tools.sh
source "$root/scripts/tools.sh"
# shellcheck source=scripts/installers.sh
source "$root/scripts/installers.sh"

# The tools that the last call of `need` could not provide, each after a space.
missing=''
# The checks that do not run, a line each.
left_out=''

# need TOOL… [--optional TOOL…]: installs what it can. If a required tool is still missing, it
# names all missing tools and ends the script. With GOSSIP_REQUIRE_TOOLS, no tool is optional.
need() {
    local tool tools=" $* " required
    required=${tools%% --optional *}
    tools=${tools/ --optional / }
    [[ ! ${GOSSIP_REQUIRE_TOOLS-} ]] || required=$tools

    find_missing "$tools"
    if [[ $missing && ! ${GOSSIP_NO_INSTALL-} ]]; then
        if [[ $required == "$tools" ]]; then
            install_missing
        else
            # By default, pip tries an unreachable index for minutes.
            PIP_RETRIES=${PIP_RETRIES-1} PIP_DEFAULT_TIMEOUT=${PIP_DEFAULT_TIMEOUT-5} \
                install_missing
        fi
        find_missing "$tools"
    fi

    for tool in $required; do
        ! lacks "$tool" || die "$(describe_missing)"
    done
}

# lacks TOOL: true if the last call of `need` could not provide the tool.
lacks() { [[ "$missing " == *" $1 "* ]]; }

# find_missing TOOLS: sets missing.
find_missing() {
    local tool
    missing=''
    for tool in $1; do
        has "$tool" || missing+=" $tool"
    done
    if lacks pip_checks || lacks pip_wheel; then
        has venv || missing+=" venv"
    fi
}

install_missing() {
    local tool packages folder requirements
    if command -v apt-get >/dev/null; then
        packages=$(missing_packages apt-get)
        # shellcheck disable=SC2086 # One argument for each package.
        [[ ! $packages ]] || install_with_apt $packages || true
    fi

    for tool in $missing; do
        if locate_environment "$tool" && has venv; then
            install_with_pip "$venv_python" "$folder" "$requirements" || true
        fi
    done
}

# missing_packages MANAGER: prints its packages for the missing tools.
missing_packages() {
    local tool package packages=''
    for tool in $missing; do
        package=$(look_up "$tool" "$1")
        [[ $package == - || "$packages " == *" $package "* ]] || packages+=" $package"
    done
    echo "${packages# }"
}

# install_command MANAGER: prints one command that installs the missing tools, if there is one.
install_command() {
    local tool packages folder requirements command=''
    packages=$(missing_packages "$1")
    if [[ $packages ]]; then
        command="$1 install $packages"
        # Otherwise, dnf installs nothing if its repositories lack one package, such as ShellCheck.
        [[ $1 != dnf ]] || command+=" --setopt=strict=0"
        if [[ $1 != brew ]] && ! is_root; then
            if has sudo; then command="sudo $command"; else command="su -c '$command'"; fi
        fi
    fi

    # Without venv, pip has not been tried yet, and the next run does that.
    for tool in $missing; do
        if locate_environment "$tool" && ! lacks venv; then
            command+=${command:+ && }
            folder=$(printf %q "${folder#"$PWD/"}")
            command+="$venv_python -m venv $folder && $folder/bin/pip install"
            command+=" -r $(printf %q "${requirements#"$PWD/"}")"
        fi
    done
    echo "$command"
}

# package_manager: prints the name of the system's package manager. False if it is unknown.
package_manager() {
    local manager
    for manager in apt-get dnf brew; do
        has "$manager" && echo "$manager" && return
    done
    return 1
}

# describe_missing: prints the missing tools, and the command that installs them.
describe_missing() {
    local tool manager note command
    manager=$(package_manager) || true
    echo "missing:"
    for tool in $missing; do
        note=''
        if [[ $tool == formatter ]]; then
            note=" (part of the toolchain at $swift_download)"
        elif [[ $tool != pip_* && $(look_up "$tool" "$manager") == - ]]; then
            note=" ($manager cannot add it: install it yourself, and put it in PATH)"
        fi
        echo "  $(look_up "$tool" description)$note"
    done

    if [[ ! $manager && $(missing_packages dnf) ]]; then
        echo "to install, run the command for your system:"
        for manager in apt-get dnf brew; do
            command=$(install_command "$manager")
            [[ ! $command ]] || echo "  $command"
        done
    else
        command=$(install_command "${manager:-dnf}")
        [[ ! $command ]] || echo "to install, run: $command"
    fi
}

# leave_out CHECK: records that a check does not run.
leave_out() { left_out+="  $1"$'\n'; }

# leave_out_missing_linters: records what scripts/lint cannot check.
leave_out_missing_linters() {
    ! lacks pip_checks || leave_out "linting of Python files"
    ! lacks shellcheck || leave_out "linting of shell files"
    ! lacks clang || leave_out "linting of C files"
}

# report_left_out: prints the checks that did not run, if any, and how to add them.
report_left_out() {
    [[ ! $left_out ]] || printf 'left out:\n%s' "$left_out"
    [[ ! $missing ]] || describe_missing
}
