# Tests a commit and builds everything that a release publishes.
# No job uses a cache, so that a release contains nothing from another run.
name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  MAVEN_ARGS: --batch-mode --no-transfer-progress

jobs:
  test:
    name: Test ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # The parts of .ci/parts that make up the full tier.
        part: [default, control-plane, slow]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
      # As root, because the script installs packages and a test runs the image in a mount namespace.
      - name: Run the full profile with all tools
        env:
          PART: ${{ matrix.part }}
        run: sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" CI=true .ci/run "$PART"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports-${{ strategy.job-index }}-${{ github.run_attempt }}
          path: |
            */target/*-reports/
            adapters/*/target/*-reports/

  default-images:
    name: Resolve the default images
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: .ci/tools crane >>"$GITHUB_PATH"
      - run: .ci/release check-images

  build:
    name: Build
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
      - name: Build the libraries, and the image for amd64 and arm64
        run: |
          base=$(sed -n 's|.*<image.base>\(.*\)</image.base>|\1|p' bootstrap/pom.xml)
          base=$base@$(docker buildx imagetools inspect "$base" --format '{{json .Manifest}}' | jq -er .digest)
          sed -i "s|/OWNER/REPO/|/$GITHUB_REPOSITORY/|" domain/src/main/java/io/acko/domain/status/AlertRunbooks.java
          mvn -pl bootstrap -am -Prelease,libraries -DskipTests package -Dimage.base="$base" \
            -Drepository.url="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          echo "$base" >bootstrap/target/release/base-image
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: image
          path: bootstrap/target/release/
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
          overwrite: true
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: jars
          path: bootstrap/target/acko-*.tar.gz
          if-no-files-found: error
          retention-days: 7
          overwrite: true
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: libraries
          path: target/libraries/
          if-no-files-found: error
          retention-days: 7
          overwrite: true

  cli:
    name: CLI on ${{ matrix.runner }}
    needs: build
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: jars
          path: target/jars
      - name: Build and run the archive
        env:
          IMAGE_REPOSITORY: ghcr.io/${{ github.repository }}
        run: .ci/cli-archive target/jars/acko-*.tar.gz target/assets
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: cli-${{ matrix.runner }}
          path: target/assets/
          if-no-files-found: error
          retention-days: 7
          overwrite: true

  image:
    name: Image on arm64
    needs: build
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: image
      # The end-to-end suite runs the amd64 image.
      - name: Start the image
        run: |
          image=$(docker load --quiet --input image-arm64.tar | sed -n 's/^Loaded image: //p')
          docker run --rm --read-only --tmpfs /tmp "$image" --version

  e2e:
    name: Kubernetes ${{ matrix.kubernetes }}, ${{ matrix.server }}
    needs: build
    strategy:
      fail-fast: false
      matrix:
        # A node image works only with the kind release that lists its digest.
        include:
          - kubernetes: "1.30"
            server: docker.io/library/aerospike:ce-8.0.0.9
            kind: v0.29.0
            node: kindest/node:v1.30.13@sha256:397209b3d947d154f6641f2d0ce8d473732bd91c87d9575ade99049aa33cd648
          - kubernetes: "1.37"
            server: docker.io/library/aerospike:ce-8.1.2.5
            kind: v0.33.0
            node: kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
          - kubernetes: "1.37"
            server: docker.io/library/aerospike:ce-8.2.0.2
            kind: v0.33.0
            node: kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      KUBECONFIG: ${{ github.workspace }}/kind.yaml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: image
          path: target/release
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: ${{ matrix.kind }}
          node_image: ${{ matrix.node }}
          cluster_name: kind
          wait: 5m
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: .ci/tools helm mvn >>"$GITHUB_PATH"
      - name: Install the operator as the quick start does
        run: bootstrap/bin/install-local --image-archive target/release/image-amd64.tar
      - name: Install the Python client for the program in the documentation
        run: |
          python3 -m venv "$RUNNER_TEMP/python"
          "$RUNNER_TEMP/python/bin/pip" install --only-binary :all: aerospike==19.3.0
          echo "$RUNNER_TEMP/python/bin" >>"$GITHUB_PATH"
      # Clients then connect to the pods directly, as an application in the cluster does.
      - name: Route pod addresses to the node
        run: |
          node=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-control-plane)
          sudo ip route add 10.244.0.0/16 via "$node"
      # The step ends before the job does, which leaves time to save the logs.
      - name: Run the end-to-end suite
        timeout-minutes: 105
        env:
          SERVER: ${{ matrix.server }}
        run: mvn -pl bootstrap -am -Pe2e test -De2e.server-image="$SERVER"
      - name: Save the logs of the node
        if: failure()
        run: kind export logs bootstrap/target/e2e/kind
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: e2e-logs-${{ strategy.job-index }}-${{ github.run_attempt }}
          path: |
            bootstrap/target/e2e/
            bootstrap/target/surefire-reports/
