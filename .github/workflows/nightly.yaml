# A release needs this workflow to pass. The job "test" uses fixed seeds. The jobs "explore" and "soak" use new ones, so their
# failures become an issue and do not fail the workflow. See bootstrap/docs/development/releasing.md#the-release-gate.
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
    name: Test ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # All parts of .ci/parts.
        part: [default, control-plane, slow, seeds, crashes, planted-bugs, spec-fields, sequences, edits, others, packages, mutation]
    runs-on: ubuntu-24.04
    # The part "mutation" needs more than an hour on two cores.
    timeout-minutes: 120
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
      - name: Run one part of the release gate
        env:
          PART: ${{ matrix.part }}
        run: sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" CI=true .ci/run "$PART"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports-${{ matrix.part }}-${{ github.run_attempt }}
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
      - run: .ci/tools mvn >>"$GITHUB_PATH"
      - run: mvn --batch-mode -pl bootstrap -am -DskipTests package jib:buildTar
      - run: micromamba create --yes --prefix "$RUNNER_TEMP/scanner" --channel conda-forge grype
      - run: '"$RUNNER_TEMP/scanner/bin/grype" docker-archive:bootstrap/target/acko-image.tar --only-fixed --fail-on high'

  explore:
    name: Explore new ${{ matrix.inputs }}
    strategy:
      fail-fast: false
      matrix:
        inputs: [seeds, properties]
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      MAVEN_ARGS: --batch-mode --no-transfer-progress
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
      - run: .ci/tools mvn >>"$GITHUB_PATH"
      # The step ends before the job does, which leaves time to save the reports.
      - name: Run with inputs that no earlier run has used
        id: tests
        continue-on-error: true
        timeout-minutes: 285
        shell: bash
        env:
          INPUTS: ${{ matrix.inputs }}
          SEEDS: 2000
        run: |
          if [ "$INPUTS" = seeds ]; then
            options=(-pl adapters/simulation -am -Dtest=BulkSeedsTest -Dseeds="$SEEDS" -Dseeds.from="$((GITHUB_RUN_NUMBER * SEEDS + 1))")
          else
            tests=$(git grep -lE 'PropertySeed|AcceptedSpecs' -- '*Test.java' | xargs basename -s .java | paste -sd,)
            options=(-Dtest="$tests,InputFuzzTest" -Dproperty.seed=random -Dfuzz.seconds=1200)
          fi
          mvn -Pnightly test "${options[@]}" 2>&1 | tee explore.log
          # Maven also succeeds if no test has the given name.
          grep -q 'Tests run: [1-9]' explore.log
      # Also after a cancellation or the timeout of the job, because what was found until then can block a release.
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: findings-noted-${{ matrix.inputs }}-${{ github.run_attempt }}
          path: |
            domain/target/blocking.txt
            adapters/simulation/target/blocking.txt
            adapters/simulation/target/non-blocking.txt
          if-no-files-found: ignore
      - if: steps.tests.outcome == 'failure'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: findings-${{ matrix.inputs }}-${{ github.run_attempt }}
          path: |
            explore.log
            */target/*-reports/
            adapters/*/target/*-reports/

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
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: v0.33.0
          node_image: kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
          cluster_name: kind
          wait: 5m
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: .ci/tools helm mvn >>"$GITHUB_PATH"
      - name: Build and install the operator as the quick start does
        run: bootstrap/bin/install-local
      - name: Route pod addresses to the node
        run: |
          node=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-control-plane)
          sudo ip route add 10.244.0.0/16 via "$node"
      # The step ends before the job does, which leaves time to save the logs.
      - name: Run the soak with new seeds
        id: tests
        continue-on-error: true
        timeout-minutes: 95
        shell: bash
        run: |
          mvn -pl bootstrap -am -Pe2e test -Dtest=SoakE2E -De2e.soak=PT1H -De2e.timeout-minutes=15 2>&1 | tee soak.log
          grep -q 'Tests run: [1-9]' soak.log
      # Also after a cancellation or the timeout of the job, because what was found until then can block a release.
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: findings-noted-soak-${{ github.run_attempt }}
          path: bootstrap/target/blocking.txt
          if-no-files-found: ignore
      - name: Save the logs of the node
        if: steps.tests.outcome == 'failure'
        continue-on-error: true
        timeout-minutes: 5
        run: kind export logs bootstrap/target/e2e/kind
      - if: steps.tests.outcome == 'failure'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: findings-soak-${{ github.run_attempt }}
          path: |
            soak.log
            bootstrap/target/e2e/
            bootstrap/target/surefire-reports/

  # Runs no Maven plugin and no test, because it can write.
  report:
    name: Report the failures of new seeds
    needs: [explore, soak]
    if: always() # a cancelled run may have findings
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      issues: write # opens an issue and creates its label
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: findings-*
          path: target/findings
      - run: .ci/release report-findings target/findings "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID"
        env:
          GH_TOKEN: ${{ github.token }}
