# Builds the archives and wheels for a tag such as v1.2.3, and attaches them to a draft release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  archive:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux-x86_64, runner: ubuntu-24.04, container: "swift:6.3-bookworm" }
          - { name: linux-aarch64, runner: ubuntu-24.04-arm, container: "swift:6.3-bookworm" }
          - { name: macos-arm64, runner: macos-26 }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Trust the checkout, which belongs to a user outside the container
        if: runner.os == 'Linux'
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: scripts/package
      - name: Check that the archive runs, and has the version of the tag
        env:
          FOLDER_SUFFIX: ${{ matrix.name }}
        run: |
          folder=gossip-tui-${GITHUB_REF_NAME#v}-$FOLDER_SUFFIX
          tar -xzf "dist/$folder.tar.gz"
          "$folder/bin/gossip-lab" run
      - name: Check that the wheel installs and runs
        run: |
          tools=$PWD/.build/python-wheel/bin
          wheel=$(echo "$PWD/dist/gossip_tui-${GITHUB_REF_NAME#v}"-*.whl)
          cd "$RUNNER_TEMP"
          "$tools/twine" check --strict "$wheel"
          UV_TOOL_BIN_DIR=$PWD/bin "$tools/uv" tool install --python "$tools/python3" "$wheel"
          bin/gossip-tui --print 120x40
          bin/gossip-lab test --challenge 3b --bin bin/maelstrom-broadcast
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: |
            dist/*.tar.gz
            dist/*.whl
          if-no-files-found: error

  release:
    needs: archive
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- *.tar.gz *.whl >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md." -- *.tar.gz *.whl SHA256SUMS
