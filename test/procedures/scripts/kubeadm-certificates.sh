#!/usr/bin/env bash
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal
set -euo pipefail

for node in cp-1 cp-2 cp-3; do
  ssh "$node" sudo kubeadm certs renew all
  ssh "$node" sudo mkdir -p /etc/kubernetes/stopped
  for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    ssh "$node" sudo mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/
    sleep 20
    ssh "$node" sudo mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/
    sleep 20
  done
  until ssh "$node" curl -ksf https://127.0.0.1:6443/readyz; do sleep 5; done
  ssh "$node" sudo kubeadm certs check-expiration
done
