#!/usr/bin/env bash
set -e
for host in cp-1 cp-2 cp-3; do
  ssh "$host" sudo mv /etc/kubernetes/manifests/etcd.yaml /root/
  sleep 20
  ssh "$host" sudo mv /root/etcd.yaml /etc/kubernetes/manifests/
done
