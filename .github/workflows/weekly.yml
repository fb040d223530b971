# Runs what is too slow for a pull request: every test, the installed package, other browsers, and storms on new seeds.
name: Weekly checks

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          # The package's check installs Loom by cloning this checkout.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      - run: sudo apt-get install --yes ffmpeg fonts-noto-core fonts-noto-cjk
      - run: npm run test:all
      - run: .ci/run --all package
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: test-results

  tour:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    # The tour installs Firefox and WebKit only as root on Debian, because Ubuntu's Firefox is a snap.
    container:
      image: node:26-bookworm
      # Browsers need more shared memory than Docker's default of 64 MB.
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
      - run: npm ci
      - run: npm test -- tour

  storms:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        profile: [swarm, lost-majority, stale-reads, traffic, readers]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # Each run takes the next seeds, and running a failed job again repeats its own.
      - run: npm run storm -- --profile ${{ matrix.profile }} --seeds 500 --from $((10000000 + GITHUB_RUN_NUMBER * 500)) --save "$RUNNER_TEMP/storms"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: recordings-${{ matrix.profile }}
          path: ${{ runner.temp }}/storms
