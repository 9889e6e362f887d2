name: CI

on:
  pull_request:
  push:
    branches: [main]

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run installs Debian's packages. The isolation tests need root, namespaces, mounts and the
    # host's cgroups, and the tests that kill servers need an init process that reaps them.
    container:
      image: debian:12
      options: --privileged --init --cgroupns=host --shm-size=2g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install the basic tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends \
            bzip2 ca-certificates curl gcc git libc6-dev procps python3 xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Ubuntu's AppArmor policy denies user namespaces to users other than root.
      - name: Allow sandboxes
        run: sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # Debian's Maven is too old.
      - name: Install Maven
        env:
          VERSION: 3.10.3
        run: |
          curl -fsSL "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz" |
            tar -xz -C /opt
          echo "/opt/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports/*.xml"
