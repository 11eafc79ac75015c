# A tag such as v1.4.0 builds the sdist and, from it, the wheel. Both are attached to that tag's release.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make dist
      - name: Install the wheel of the tag's version, and check that it serves the dashboard and the manual
        working-directory: ${{ runner.temp }}
        run: |
          python3 -m venv installed
          installed/bin/pip install "$GITHUB_WORKSPACE/.build/dist/synod-${GITHUB_REF_NAME#v}-py3-none-any.whl"
          installed/bin/synod --port 8765 &
          for path in readyz "" manual/; do
            curl --fail --silent --show-error --retry 6 --retry-connrefused --output /dev/null "http://127.0.0.1:8765/$path"
          done
          kill $!
      - uses: actions/upload-artifact@v6
        with:
          name: dist
          include-hidden-files: true
          if-no-files-found: error
          path: .build/dist/synod-*

  attach:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v6
        with:
          name: dist
      - name: Attach the packages to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" synod-* --clobber
          else
            gh release create "$GITHUB_REF_NAME" synod-* --verify-tag --generate-notes
          fi
