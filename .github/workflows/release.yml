# Tests the code and the portable archive, and attaches the archive and the package to the release of a version tag.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  archive:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5.0.0
      - uses: actions/setup-node@v5.0.0
        with:
          node-version: 24
      - name: Check that the tag names this version
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - run: npm ci
      - run: npm test
      - run: npm test -- tests/e2e/portable.spec.ts --project=stories
        env:
          FAULTLINE_CHROMIUM: /usr/bin/google-chrome
      - run: npm run portable -- faultline.zip
      - run: npm pack
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
      - run: gh release upload "$GITHUB_REF_NAME" faultline.zip faultline-*.tgz --clobber
        env:
          GH_TOKEN: ${{ github.token }}
