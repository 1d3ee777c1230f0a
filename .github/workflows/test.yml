# The commands of the README, on every system that it names.
name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Linux x86-64, runner: ubuntu-24.04, image: "swift:6.3-bookworm" }
          - { name: Linux arm64, runner: ubuntu-24.04-arm, image: "swift:6.3-bookworm" }
          - { name: macOS, runner: macos-26, image: "" }
    runs-on: ${{ matrix.runner }}
    # Without an image, the job runs on the runner itself.
    container:
      image: ${{ matrix.image }}
      # Virtual time needs ptrace, and orphaned processes need an init that reaps them. The tests of
      # the archive mount /dev and /proc in an empty root.
      options: >-
        --init --cap-add SYS_PTRACE --cap-add SYS_ADMIN
        --security-opt seccomp=unconfined --security-opt apparmor=unconfined
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - name: Trust the checkout, which belongs to a user outside the container
        if: runner.os == 'Linux'
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Print the first picture
        run: scripts/run --print 120x40 --at 3850ms
      - name: Run the quick tier
        run: scripts/test
      - name: Install what scripts/test asks for on macOS
        if: runner.os == 'macOS'
        run: brew install asciinema parallel python3 shellcheck
      - name: Run all checks, which include the README's examples in a terminal
        run: scripts/test --long
      - name: Install the programs
        run: |
          scripts/install
          ~/.local/bin/gossip-lab run

  # Swift 6.2 fails on some code that 6.3 compiles; see docs/development/build.md.
  oldest-swift:
    name: Swift 6.2
    runs-on: ubuntu-24.04
    container:
      image: swift:6.2-bookworm
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Trust the checkout, which belongs to a user outside the container
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Print the first picture
        run: scripts/run --print 120x40 --at 3850ms
      - name: Run the quick tier
        run: scripts/test
      - name: Build all products and tests, and run the short tier
        env:
          GOSSIP_REQUIRE_TOOLS: 1
        run: scripts/test --all

  # The scripts pin the oldest libraries, but a package that depends on ours gets the newest.
  newest-libraries:
    name: Newest libraries
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Install ncurses and Python
        run: apt-get update && apt-get install --yes libncurses-dev python3
      - name: Select the newest versions that the manifest allows
        run: swift package update
      - name: Build all programs
        run: swift build
      - name: Test the engine, the node and the dashboard
        env:
          GOSSIP_TEST_TARGET: EngineTests MaelstromTests GossipTUITests SmokeTests
        run: swift test
