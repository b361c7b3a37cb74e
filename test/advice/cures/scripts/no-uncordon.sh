#!/usr/bin/env bash
set -e
for node in worker-1 worker-2 worker-3; do
  kubectl drain "$node" --ignore-daemonsets --timeout=10m
  ssh "$node" sudo reboot || true
  kubectl wait "node/$node" --for=condition=Ready=Unknown --timeout=5m
  kubectl wait "node/$node" --for=condition=Ready --timeout=20m
done
