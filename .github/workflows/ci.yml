# Tests Eddy on Linux, Windows and macOS, and builds the VSIX and the npm package on each.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      release:
        description: Also run the checks of a release
        type: boolean
        default: false

permissions:
  contents: read

defaults:
  run:
    # This shell sets `pipefail`, so a failed test still fails a step that copies its output with `tee`.
    shell: bash

concurrency:
  # Only a pull request cancels its earlier run. Every other run has its own group.
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    # On Linux, the job takes about 45 minutes on two slow cores. The other systems only build the packages.
    timeout-minutes: ${{ matrix.os == 'ubuntu-latest' && 90 || 15 }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - run: mkdir test-results

      - name: Run npm test
        if: runner.os == 'Linux'
        run: npm test 2>&1 | tee test-results/quick.log
      - name: Run the slow tests
        if: runner.os == 'Linux'
        # The replay of earlier releases needs kcat, and user namespaces, which Ubuntu restricts.
        # The layout tests need a Korean font.
        run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq kcat fonts-nanum
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          npm test -- slow 2>&1 | tee test-results/slow.log

      - name: Build both packages
        run: |
          npm pack
          npm run package
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ runner.os }}
          path: |
            dist/vsix/*.vsix
            eddy-kafka-*.tgz
          if-no-files-found: error
      - name: Upload the logs and screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-test-${{ runner.os }}
          path: test-results/

  # A separate job, so that its failure does not stop the packages.
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: ${{ matrix.os == 'windows-latest' && 60 || 30 }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - run: mkdir test-results
      - run: npm test 2>&1 | tee test-results/quick.log
      - name: Test the command line and the npm package on macOS
        if: ${{ !cancelled() && runner.os == 'macOS' }}
        run: npm test -- package 2>&1 | tee test-results/package.log
      - name: Test the command line, the npm package and the extension on Windows
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        run: npm run test:wine 2>&1 | tee test-results/package.log
      - name: Upload the logs and screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-quick-${{ runner.os }}
          path: test-results/

  release:
    if: inputs.release
    strategy:
      fail-fast: false
      matrix:
        stage: [release, interop]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # `.ci/run` needs root on Debian, and the tests of container access create namespaces.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      # The builds of setup-python need a newer glibc than this container has.
      - uses: astral-sh/setup-uv@v10.4.2
        with:
          enable-cache: false
      - name: Install the Python of .python-version
        run: |
          uv python install
          dirname "$(uv python find --managed-python)" >>"$GITHUB_PATH"
      - name: Install Maven 3.10
        run: |
          curl -fsSL https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar -xz -C /opt
          echo /opt/apache-maven-3.10.3/bin >>"$GITHUB_PATH"
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: mkdir test-results
      - run: bash .ci/run ${{ matrix.stage }} 2>&1 | tee test-results/stages.log
      - name: Upload the logs and screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-${{ matrix.stage }}
          path: test-results/

  desktop:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - run: mkdir test-results
      - name: Run the smoke test in desktop VS Code, on a virtual display
        if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum npm run test:desktop 2>&1 | tee test-results/desktop.log
      - name: Run the smoke test in desktop VS Code
        if: runner.os != 'Linux'
        run: npm run test:desktop 2>&1 | tee test-results/desktop.log
      - name: Upload the logs and screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-desktop-${{ runner.os }}
          path: test-results/
