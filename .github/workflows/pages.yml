# Publishes the simulator on GitHub Pages. To enable it in a fork, see docs/guides/site.md.
name: Pages

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.repository.has_pages && github.ref_name == github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 20
    concurrency: pages-build
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the site
        run: make site
        env:
          SYNOD_LESSONS: ${{ vars.SYNOD_LESSONS }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: .build/site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    concurrency: pages-deploy
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
