# Publishes what the CI workflow built and tested for a tag. See bootstrap/docs/development/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

jobs:
  check:
    name: Check the version and the nightly run
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      actions: read # lists the nightly runs
      issues: read # lists the unexplained losses of data
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - name: Install a control plane, on which the check creates the objects of this version
        run: .ci/tools >>"$GITHUB_PATH"
      - run: .ci/release check "$GITHUB_REF_NAME"
      - run: .ci/release check-nightly "$(git rev-parse HEAD)"
        env:
          GH_TOKEN: ${{ github.token }}

  ci:
    name: CI
    needs: check
    uses: ./.github/workflows/ci.yaml

  # Runs no Maven plugin and no test, because it can write and sign.
  publish:
    name: Publish
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # creates the GitHub release
      packages: write # pushes the image and the chart
      id-token: write # signs without a key
      actions: read # lists the nightly runs
      issues: read # lists the unexplained losses of data
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # A loss of data may have been reported while CI ran.
      - run: .ci/release check-nightly "$(git rev-parse HEAD)"
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: .ci/tools cosign crane helm >>"$GITHUB_PATH"
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: image
          path: target/release
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: cli-*
          merge-multiple: true
          path: target/assets
      - name: Log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          crane auth login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Push and sign
        run: .ci/release publish ghcr.io "$GITHUB_REPOSITORY" target/release target/assets
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
          FILES: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/assets/* --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "$GITHUB_REF_NAME" --prerelease="$PRERELEASE" --notes "
          - [Changes]($FILES/.github/CHANGELOG.md)
          - [Install or upgrade the operator]($FILES/bootstrap/docs/guide/install.md)
          - [Install the CLI]($FILES/bootstrap/docs/guide/cli.md)
          - [Verify the signatures]($FILES/bootstrap/docs/development/releasing.md#verify-a-release)"

  # Comes last, because a published library can be neither replaced nor deleted. It runs no Maven plugin either.
  libraries:
    name: Publish the libraries
    needs: publish
    if: vars.MAVEN_PORTAL_URL != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: maven-central
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: libraries
          path: target/libraries
      - name: Sign and upload
        env:
          MAVEN_PORTAL_URL: ${{ vars.MAVEN_PORTAL_URL }}
          MAVEN_PORTAL_TOKEN: ${{ secrets.MAVEN_PORTAL_TOKEN }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
        run: .ci/release publish-libraries "$MAVEN_PORTAL_URL" target/libraries
