#!/usr/bin/env bash
# https://docs.rke2.io/upgrades/manual
# The page has no drain.
set -euo pipefail

VERSION=v1.36.3+rke2r1

for node in cp-1 cp-2 cp-3; do
  ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION sh -"
  ssh "$node" sudo systemctl restart rke2-server
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
done
for node in worker-1 worker-2 worker-3 worker-4; do
  ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION INSTALL_RKE2_TYPE=agent sh -"
  ssh "$node" sudo systemctl restart rke2-agent
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
done
