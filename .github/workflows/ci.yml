name: CI

on:
  push:
    branches: [main]
  pull_request:
  # These two have all seeds and cases. A release needs such a run.
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.job }}
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        include:
          - { job: checks, minutes: 15, options: --init }
          - { job: quick, minutes: 10, options: --init }
          - { job: slow, minutes: 35, options: --init }
          # Only the lab needs privileges: it creates network and mount namespaces.
          - { job: lab, minutes: 35, options: --init --privileged }
    timeout-minutes: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 240 || matrix.minutes }}
    container:
      image: node:26-bookworm
      options: ${{ matrix.options }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Only puts micromamba on the PATH. .ci/run uses it to install the control plane, helm and kustomize from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        if: matrix.job != 'quick'
        with:
          init-shell: none
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '--long' || '' }} ${{ matrix.job }}
