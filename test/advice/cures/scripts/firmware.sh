#!/usr/bin/env bash
set -e
for node in worker-1 worker-2 worker-3; do
  kubectl drain "$node" --ignore-daemonsets --timeout=10m
  ssh "$node" sudo /opt/vendor/flash-nic --yes
  kubectl uncordon "$node"
done
