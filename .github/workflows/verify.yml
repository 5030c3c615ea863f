# Tests main, a pull request, and a tag for the release workflow. This workflow has not run yet; actionlint checks it.
name: verify

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  short:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      - run: ./verify

  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@v6
        with: {go-version: "1.26", cache: false}
      - uses: mamba-org/setup-micromamba@v2
      # Go needs a quarter of an hour for the control plane. The scripts name each build by its sources, so an old cache does no harm.
      - uses: actions/cache@v4
        with:
          path: ${{ runner.temp }}/cache/holdfast
          key: programs-${{ hashFiles('testing/harness/**/go.sum', 'testing/harness/**/build') }}
      # As root, because CloudNativePG runs in a network namespace.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "XDG_CACHE_HOME=$RUNNER_TEMP/cache" CI=true ./verify --all
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" MAVEN_ARGS=-Pchecked FUZZ_SEED=1 scripts/fuzz 10
      - run: sudo chown -R "$USER" "$RUNNER_TEMP/cache"
