# Runs all three test tiers, with 20,000 seeds that no earlier run has used. A failed seed prints the command that replays it.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  test:
    name: Test all tiers
    runs-on: ubuntu-24.04
    timeout-minutes: 300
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
      - name: Run the nightly profile with all tools
        env:
          SEEDS: 20000
        run: |
          sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" CI=true \
            .ci/run -Pnightly -Dseeds="$SEEDS" -Dseeds.from="$((GITHUB_RUN_NUMBER * SEEDS + 1))"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports-${{ github.run_attempt }}
          path: |
            */target/*-reports/
            adapters/*/target/*-reports/
