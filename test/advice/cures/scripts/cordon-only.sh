#!/usr/bin/env bash
set -e
for node in worker-1 worker-2; do
  kubectl cordon "$node"
  ssh "$node" sudo reboot || true
  kubectl wait "node/$node" --for=condition=Ready=Unknown --timeout=5m
  kubectl wait "node/$node" --for=condition=Ready --timeout=20m
  kubectl uncordon "$node"
done
