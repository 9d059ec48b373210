# Simulates 20,000 seeds that no earlier run has used. A failure prints the command that replays it.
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
  seeds:
    name: Simulate new seeds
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
      - name: Simulate
        env:
          SEEDS: 20000
        run: |
          mvn --batch-mode --no-transfer-progress -pl adapters/simulation -am test \
            -Dtest=RandomSeedsTest -Dsurefire.failIfNoSpecifiedTests=false -Dtest.jvmArgs=-XX:+UseSerialGC \
            -Dseeds="$SEEDS" -Dseeds.from="$((GITHUB_RUN_NUMBER * SEEDS + 1))"
