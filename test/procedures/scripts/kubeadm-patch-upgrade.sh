#!/usr/bin/env bash
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/
set -euo pipefail

VERSION=1.35.8

install_kubeadm() {
  ssh "$1" "sudo apt-mark unhold kubeadm && sudo apt-get update && sudo apt-get install -y kubeadm='$VERSION-*' && sudo apt-mark hold kubeadm"
}

upgrade_kubelet() {
  kubectl drain "$1" --ignore-daemonsets
  ssh "$1" "sudo apt-mark unhold kubelet kubectl && sudo apt-get install -y kubelet='$VERSION-*' kubectl='$VERSION-*' && sudo apt-mark hold kubelet kubectl"
  ssh "$1" 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl uncordon "$1"
}

install_kubeadm cp-1
ssh cp-1 sudo kubeadm upgrade plan
ssh cp-1 sudo kubeadm upgrade apply --yes "v$VERSION"
for node in cp-2 cp-3; do
  install_kubeadm "$node"
  ssh "$node" sudo kubeadm upgrade node
done
for node in cp-1 cp-2 cp-3; do
  upgrade_kubelet "$node"
done

for node in worker-1 worker-2 worker-3 worker-4; do
  install_kubeadm "$node"
  ssh "$node" sudo kubeadm upgrade node
  upgrade_kubelet "$node"
done
kubectl get nodes
