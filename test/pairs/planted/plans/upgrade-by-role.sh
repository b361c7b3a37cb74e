#!/usr/bin/env bash
# Upgrade RKE2 to the next minor version: the servers, then the agents.
set -euo pipefail

VERSION=v1.36.3+rke2r1
servers=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[*].metadata.name}')
agents=$(kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o jsonpath='{.items[*].metadata.name}')

upgrade() {
  local node=$1 type=$2
  if ! kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=10m; then
    echo "Could not drain $node" >&2
    exit 1
  fi
  ssh "$node" "curl -sfL https://get.rke2.io | sudo INSTALL_RKE2_VERSION=$VERSION INSTALL_RKE2_TYPE=$type sh -"
  ssh "$node" sudo systemctl restart "rke2-$type"
  kubectl wait "node/$node" --for=jsonpath='{.status.nodeInfo.kubeletVersion}'="$VERSION" --timeout=10m
  kubectl wait "node/$node" --for=condition=Ready --timeout=10m
  kubectl uncordon "$node"
}

for node in $servers; do
  upgrade "$node" server
  until kubectl --server "https://$node:6443" get --raw /readyz; do sleep 5; done
done
for node in $agents; do
  upgrade "$node" agent
done
