#!/usr/bin/env bash
# https://etcd.io/docs/v3.6/op-guide/maintenance/#defragmentation
set -euo pipefail

PKI=/etc/kubernetes/pki/etcd

on_member() {
  kubectl -n kube-system exec "etcd-$1" -- etcdctl --cacert $PKI/ca.crt --cert $PKI/server.crt --key $PKI/server.key "${@:2}"
}

for node in cp-1 cp-2 cp-3; do
  on_member "$node" defrag
  on_member "$node" endpoint health --cluster
done
on_member cp-1 alarm disarm
