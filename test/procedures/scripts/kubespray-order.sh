#!/usr/bin/env bash
# https://github.com/kubernetes-sigs/kubespray/blob/master/playbooks/upgrade_cluster.yml
# The order of its roles: on each drained node, the kubelet comes before the control plane.
set -euo pipefail

VERSION=1.36.3

upgrade() {
  local node=$1
  shift
  kubectl drain "$node" --ignore-daemonsets
  ssh "$node" "sudo sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update"
  ssh "$node" "sudo apt-get install -y kubeadm='$VERSION-*' kubelet='$VERSION-*'"
  ssh "$node" sudo systemctl restart kubelet
  ssh "$node" sudo kubeadm upgrade "$@"
  kubectl uncordon "$node"
}

upgrade cp-1 apply --yes "v$VERSION"
for node in cp-2 cp-3 worker-1 worker-2 worker-3 worker-4; do
  upgrade "$node" node
done
