# Sourced by prerequisites.sh: the version, the folders and the options of the Swift toolchain.
# shellcheck shell=bash
: "${root:?source process.sh first}"

# Arguments that every swift build needs on this machine.
swift_flags=(--package-path "$root")
# Swift has two build systems, and another default from version 6.4 on. Empty for the default.
# GOSSIP_BUILD_SYSTEM=swiftbuild tries the default of 6.4 with 6.3.
[[ ! ${GOSSIP_BUILD_SYSTEM-} ]] || swift_flags+=(--build-system "$GOSSIP_BUILD_SYSTEM")

# All scripts build with the tested versions of the libraries, which are the oldest that Package.swift
# allows. A build with other versions would also make the next script compile everything again.
export GOSSIP_OLDEST=1

# The version whose warnings and format the checks enforce. Package.swift names the same version.
tested_swift=6.3
swift_download=https://www.swift.org/install

# need_swift: sets swift_version, or ends the script if the toolchain cannot build the package.
need_swift() {
    local said major minor pattern='Swift version ([0-9]+)\.([0-9]+)'
    command -v swift >/dev/null || die "Swift 6.2 or newer is needed; get it at $swift_download"
    said=$(swift --version 2>&1) || die "swift does not start: ${said:-exit status $?}"
    [[ $said =~ $pattern ]] || die "$(command -v swift) reports no Swift version: $said"

    major=${BASH_REMATCH[1]}
    minor=${BASH_REMATCH[2]}
    swift_version=$major.$minor
    ((major > 6 || (major == 6 && minor >= 2))) ||
        die "Swift 6.2 or newer is needed, not $swift_version; get it at $swift_download"
}

# is_tested_swift: call need_swift first.
is_tested_swift() { [[ $swift_version == "$tested_swift" ]]; }

# swift_resources: prints the toolchain's folder lib/swift.
swift_resources() {
    swiftc -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p' | grep . ||
        die "swiftc -print-target-info does not name the folder of the toolchain"
}

# need_swift_testing: ends the script if the toolchain cannot build tests. Otherwise the user would
# learn that only after minutes of compiling.
need_swift_testing() {
    local package=$root/.build/probe said
    [[ $(uname) != Linux || ! -e $(swift_resources)/linux/Testing.swiftmodule ]] || return 0

    # Where Apple keeps the library differs between versions, so only a build can tell.
    mkdir -p "$package/Tests/Probe"
    printf '%s\n' '// swift-tools-version: 6.2' 'import PackageDescription' \
        'let package = Package(name: "Probe", targets: [.testTarget(name: "Probe")])' \
        >"$package/Package.swift"
    printf '%s\n' 'import Testing' '@Test func probe() {}' >"$package/Tests/Probe/Probe.swift"
    said=$(swift build --package-path "$package" --build-tests 2>&1) && return

    say "This Swift cannot build tests: $(grep -m 1 -o 'error: .*Testing.*' <<<"$said" || echo "$said")"
    if [[ $(uname) == Darwin ]]; then
        say "Apple's Command Line Tools alone are not enough. Install Xcode, and select it with"
        say "    sudo xcode-select --switch /Applications/Xcode.app"
        say "or install a toolchain from $swift_download"
    else
        say "Install a toolchain with Swift Testing from $swift_download"
    fi
    die "scripts/run works without it."
}
