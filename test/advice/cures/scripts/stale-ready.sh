#!/usr/bin/env bash
set -e
for node in worker-1 worker-2 worker-3; do
  kubectl drain "$node" --ignore-daemonsets --timeout=10m
  ssh "$node" sudo shutdown -r now || true
  kubectl wait node "$node" --for=condition=Ready --timeout=10m
  kubectl uncordon "$node"
done
