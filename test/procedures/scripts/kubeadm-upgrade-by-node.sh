#!/usr/bin/env bash
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
# Finishes each node before the next, and stops its API server first, as the page suggests for an upgrade of etcd.
set -euo pipefail

VERSION=1.36.3

upgrade() {
  local node=$1
  shift
  ssh "$node" "sudo sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list"
  ssh "$node" "sudo apt-get update && sudo apt-get install -y --allow-change-held-packages kubeadm='$VERSION-*'"
  if [[ $node == cp-* ]]; then
    ssh "$node" sudo killall -s SIGTERM kube-apiserver
    sleep 20
  fi
  ssh "$node" sudo kubeadm upgrade "$@"
  kubectl drain "$node" --ignore-daemonsets
  ssh "$node" "sudo apt-get install -y --allow-change-held-packages kubelet='$VERSION-*' kubectl='$VERSION-*'"
  ssh "$node" 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon "$node"
}

upgrade cp-1 apply --yes "v$VERSION"
for node in cp-2 cp-3 worker-1 worker-2 worker-3 worker-4; do
  upgrade "$node" node
done
