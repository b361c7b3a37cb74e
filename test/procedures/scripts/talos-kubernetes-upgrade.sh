#!/usr/bin/env bash
# https://docs.siderolabs.com/kubernetes-guides/advanced-guides/upgrading-kubernetes
set -euo pipefail

VERSION=1.36.3

talosctl --nodes 10.0.0.11 upgrade-k8s --to "$VERSION" --dry-run
talosctl --nodes 10.0.0.11 upgrade-k8s --to "$VERSION"
