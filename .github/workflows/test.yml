# Runs the static checks and the quick tests, and once a week the seeds that CI leaves out.
name: Test

on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 3 * * 0"

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    # `make test-tools` installs Debian's Chromium and PostgreSQL. Ubuntu packages Chromium only as a snap.
    container:
      image: python:3.11-bookworm
      options: --init --shm-size=1g
    timeout-minutes: ${{ github.event_name == 'schedule' && 180 || 30 }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let the tests run git in a checkout that another user owns
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: make check test
      - if: github.event_name == 'schedule'
        run: make test-tools test-seeds
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs
          include-hidden-files: true
          path: |
            .build/stages
            tests/browser/artefacts
