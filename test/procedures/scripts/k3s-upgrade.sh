#!/usr/bin/env bash
# https://docs.k3s.io/upgrades/manual
# The options of each node are in its configuration file. The page has no drain.
set -euo pipefail

VERSION=v1.36.2+k3s1

for node in cp-1 cp-2 cp-3; do
  ssh "$node" "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=$VERSION sh -s - server"
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
done
for node in worker-1 worker-2 worker-3 worker-4; do
  ssh "$node" "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=$VERSION sh -s - agent"
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
done
