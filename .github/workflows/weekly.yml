# The full run, with fresh seeds. GitHub disables a workflow with a schedule after 60 idle days, together with its
# other triggers, so the checks of pull requests are in another file.
name: Full run

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
    inputs:
      seed:
        description: The first seed, to repeat an earlier run

permissions:
  contents: read

env:
  NEXT_TELEMETRY_DISABLED: "1"
  FAULTLINE_FIRST_SEED: ${{ inputs.seed }}

jobs:
  dependencies:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5.0.0
      - uses: actions/setup-node@v5.0.0
        with:
          node-version: 26
      - run: npm ci
      - name: List newer versions, since some fixes come without an advisory
        run: npm outdated | sed 's/^/    /' >> "$GITHUB_STEP_SUMMARY"
      - run: npm audit

  full:
    strategy:
      fail-fast: false
      matrix:
        part:
          [core, lessons, systems, soaks, lecture, wifi, servers, stories-1, stories-2, acts, layout, windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # Debian has every program as a package, and this is the oldest Node that Faultline supports.
      image: node:20.19-bookworm
      # Phones go offline in network namespaces, which need the privileges.
      options: --init --privileged --ipc=host
    env:
      FAULTLINE_REQUIRE_PROGRAMS: "1"
    steps:
      - uses: actions/checkout@v5.0.0
      - name: Give the workspace to the container's user, as git and Firefox require
        run: chown -R root:root . "$HOME"
      - run: npm ci
      - name: Install micromamba from conda-forge, for the other builds of Node
        run: |
          curl --fail --silent --show-error --location --retry 3 --output /tmp/micromamba.tar.bz2 \
            https://conda.anaconda.org/conda-forge/linux-64/micromamba-2.9.0-0.tar.bz2
          echo "8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd  /tmp/micromamba.tar.bz2" | sha256sum --check
          tar -xjf /tmp/micromamba.tar.bz2 -C /usr/local bin/micromamba
      - run: .ci/install-programs
      - run: npm run test:full -- ${{ matrix.part }}
      - uses: actions/upload-artifact@v6.0.0
        if: failure()
        with:
          name: test-results-${{ matrix.part }}
          path: test-results
