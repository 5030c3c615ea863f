# Makes a release of a tag vVERSION: see app/packaging/README.md. This workflow has not run yet; actionlint checks it.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  verify:
    needs: names
    uses: ./.github/workflows/verify.yml

  names:
    runs-on: ubuntu-24.04
    outputs:
      image: ${{ steps.names.outputs.image }}
    steps:
      - uses: actions/checkout@v5
      - name: Hold the tag to the version, and name the image
        id: names
        run: |
          if ! grep -qF "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml; then
            echo "::error::the revision in pom.xml is not ${GITHUB_REF_NAME#v}"
            exit 1
          fi
          echo "image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"

  # The runtime and its training run are made on the processor that they are for.
  linux:
    needs: [names, verify]
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    env:
      IMAGE: ${{ needs.names.outputs.image }}-${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - run: scripts/package --image "$IMAGE" --push archive image
      - name: Ask the archive and the image
        run: |
          tar -xzf target/package/*.tar.gz -C "$RUNNER_TEMP" --strip-components=1
          "$RUNNER_TEMP/bin/holdfast" survive manifests/examples/demo/cluster
          docker run --rm --read-only "$IMAGE" survive /opt/holdfast/manifests/examples/demo/cluster
      - uses: actions/upload-artifact@v4
        with:
          name: linux-${{ matrix.architecture }}
          path: target/package/*.tar.gz

  files:
    needs: [names, linux]
    runs-on: ubuntu-24.04
    env:
      IMAGE: ${{ needs.names.outputs.image }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/download-artifact@v5
        with: {pattern: "linux-*", merge-multiple: true, path: target/package}
      - run: scripts/package --image "$IMAGE" --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME" portable manifests sbom
      - uses: actions/upload-artifact@v4
        with: {name: release, path: target/package}

  portable:
    needs: files
    strategy:
      matrix:
        include:
          - {runner: macos-latest, launcher: holdfast}
          - {runner: windows-latest, launcher: holdfast.cmd}
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/download-artifact@v5
        with: {name: release}
      - run: tar -xzf ./*-portable.tar.gz --strip-components=1
      - run: ./bin/${{ matrix.launcher }} survive manifests/examples/demo/cluster
        shell: pwsh

  publish:
    needs: [names, portable]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      IMAGE: ${{ needs.names.outputs.image }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v5
        with: {name: release}
      - run: sha256sum --check SHA256SUMS
      - name: Give both images one name
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create --tag "$IMAGE" "$IMAGE-amd64" "$IMAGE-arm64"
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes "The image is $IMAGE." ./*
