# Makes a GitHub release of a version's tag, with the tarball and the single file. See src/manual/releases.md.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - name: Check that the tag names the package's version
        run: |
          version=$(node --print "require('./package.json').version")
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "::error::The package has version $version. Run npm run release before you tag."
            exit 1
          fi
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      - run: npm test
      - name: Write the files and the notes
        run: |
          version=${GITHUB_REF_NAME#v}
          folder=$RUNNER_TEMP/release
          mkdir "$folder"
          npm pack --pack-destination "$folder"
          node lib/bin.mjs site --single "$folder/loom-$version.html"
          # The notes are the version's section, whose links must lead back to the manual.
          manual=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/src/manual
          awk -v heading="## $version" '/^## / { inside = $0 == heading; next } inside' src/manual/releases.md |
            sed -E "s|\]\(#|](releases.md#|g; s|\]\(([^):]+)\)|]($manual/\1)|g" >"$folder/notes.md"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release

  # Only this job may write to the repository, and it runs none of the project's code.
  attach:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz ./*.html --verify-tag --title "Loom ${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
