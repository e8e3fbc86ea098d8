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

concurrency:
  # A push must not cancel the checks of a release.
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    # On Linux, the job takes about 45 minutes on two slow cores. The other systems run no slow tests.
    timeout-minutes: ${{ matrix.os == 'ubuntu-latest' && 90 || 45 }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund

      - name: Run npm test
        if: runner.os == 'Linux'
        run: npm test
      - name: Run the slow tests
        if: runner.os == 'Linux'
        # The replay of earlier releases needs kcat, and user namespaces, which Ubuntu restricts.
        run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq kcat
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          npm test -- slow

      # The job `quick` runs all of `npm test` on these systems.
      - name: Run the checks, the portable unit tests and the simulation
        if: runner.os != 'Linux'
        run: |
          npm run check
          npx mocha --reporter dot test/unit/{base,formats,cluster/{broker,diagnosis,registry},analysis/scan} test/integration/base --recursive --extension .test.ts
          npm test -- simulation
      - name: Test the command line and the npm package on macOS
        if: runner.os == 'macOS'
        run: npm test -- package

      - name: Build both packages
        run: |
          npm pack
          npm run package
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ runner.os }}
          path: |
            dist/vsix/*.vsix
            eddy-kafka-*.tgz
          if-no-files-found: error

  # A separate job, so that its failure does not stop the packages.
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - run: npm test
      - name: Test the command line, the npm package and the extension on Windows
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        run: npm run test:wine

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
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - name: Install Maven 3.10
        run: |
          curl -fsSL https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar -xz -C /opt
          echo /opt/apache-maven-3.10.3/bin >>"$GITHUB_PATH"
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run ${{ matrix.stage }}

  desktop:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - name: Run the smoke test in desktop VS Code, on a virtual display
        if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum npm run test:desktop
      - name: Run the smoke test in desktop VS Code
        if: runner.os != 'Linux'
        run: npm run test:desktop
