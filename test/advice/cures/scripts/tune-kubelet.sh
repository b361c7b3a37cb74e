#!/usr/bin/env bash
set -e
for node in worker-1 worker-2 worker-3; do
  ssh "$node" sudo /usr/local/sbin/tune-kubelet
  ssh "$node" sudo systemctl restart kubelet
done
