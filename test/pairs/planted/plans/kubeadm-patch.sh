#!/bin/bash
# Patch release: 1.35.6 to 1.35.7. Run from the bastion.
set -eu -o pipefail

VERSION=1.35.7
PKG="${VERSION}-1.1"

install_pkg() {
  local host=$1 name=$2
  ssh "$host" "sudo apt-mark unhold $name && sudo apt-get update -q && sudo apt-get install -y $name=$PKG && sudo apt-mark hold $name"
}

upgrade_kubelet() {
  local host=$1
  kubectl drain "$host" --ignore-daemonsets --delete-emptydir-data --timeout=600s
  install_pkg "$host" kubelet
  ssh "$host" 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
  kubectl wait node "$host" --for=jsonpath='{.status.nodeInfo.kubeletVersion}'="v$VERSION" --timeout=300s
  kubectl wait node "$host" --for=condition=Ready --timeout=300s
  kubectl uncordon "$host"
}

kubectl -n kube-system exec etcd-cp-1 -- etcdctl \
  --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key \
  snapshot save "/var/lib/etcd/before-$VERSION.db"

install_pkg cp-1 kubeadm
ssh cp-1 sudo kubeadm upgrade plan "v$VERSION"
ssh cp-1 sudo kubeadm upgrade apply -y "v$VERSION"

for cp in cp-2 cp-3; do
  install_pkg "$cp" kubeadm
  ssh "$cp" sudo kubeadm upgrade node
  kubectl get --raw /readyz
done

for cp in cp-1 cp-2 cp-3; do
  upgrade_kubelet "$cp"
done

for w in worker-1 worker-2 worker-3 worker-4; do
  install_pkg "$w" kubeadm
  ssh "$w" sudo kubeadm upgrade node
  upgrade_kubelet "$w"
  kubectl -n shop rollout status sts/ledger --timeout=600s
done

kubectl get nodes -o wide
