# Runs all three test tiers, with 20,000 seeds that no earlier run has used. A failed seed prints the command that replays it.
# Also runs the soak of the end-to-end suite on kind.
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

  scan:
    name: Scan the image for vulnerabilities
    runs-on: ubuntu-24.04
    timeout-minutes: 30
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
      - run: mvn --batch-mode -pl bootstrap -am -DskipTests package jib:buildTar
      - run: micromamba create --yes --prefix "$RUNNER_TEMP/scanner" --channel conda-forge grype
      - run: '"$RUNNER_TEMP/scanner/bin/grype" docker-archive:bootstrap/target/acko-image.tar --only-fixed --fail-on high'

  soak:
    name: Soak on real servers
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      KUBECONFIG: ${{ github.workspace }}/kind.yaml
      MAVEN_ARGS: --batch-mode --no-transfer-progress
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - name: Build the operator image
        run: mvn -pl bootstrap -am -DskipTests package jib:buildTar
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: v0.33.0
          node_image: kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
          cluster_name: kind
          wait: 5m
      - name: Load the operator image
        run: kind load image-archive bootstrap/target/acko-image.tar
      - name: Route pod addresses to the node
        run: |
          node=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-control-plane)
          sudo ip route add 10.244.0.0/16 via "$node"
      # The step ends before the job does, which leaves time to save the logs.
      - name: Run the soak with new seeds
        timeout-minutes: 95
        run: mvn -pl bootstrap -am -Pe2e test -Dtest=SoakE2E -De2e.soak=PT1H -De2e.timeout-minutes=15
      - name: Save the logs of the node
        if: failure()
        run: kind export logs bootstrap/target/e2e/kind
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: soak-logs-${{ github.run_attempt }}
          path: |
            bootstrap/target/e2e/
            bootstrap/target/surefire-reports/
