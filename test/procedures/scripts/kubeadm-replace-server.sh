#!/usr/bin/env bash
# https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
# https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
# The reset removes the etcd member, and the join adds a new one.
set -euo pipefail

kubectl drain cp-3 --ignore-daemonsets
ssh cp-3 sudo kubeadm reset --force
kubectl delete node cp-3

key=$(ssh cp-1 sudo kubeadm init phase upload-certs --upload-certs | tail -n 1)
token=$(ssh cp-1 sudo kubeadm token create)
ssh cp-3 sudo kubeadm join 10.0.0.100:6443 --control-plane --token "$token" --certificate-key "$key" --discovery-token-ca-cert-hash "$CA_HASH"
kubectl wait --for=condition=Ready node/cp-3 --timeout=10m
