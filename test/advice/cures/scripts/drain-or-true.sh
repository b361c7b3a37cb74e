#!/usr/bin/env bash
set -eu
for node in worker-3 worker-4; do
  kubectl drain "$node" --ignore-daemonsets --timeout=120s || true
  ssh "$node" sudo reboot || true
  kubectl wait "node/$node" --for=condition=Ready=Unknown --timeout=5m
  kubectl wait "node/$node" --for=condition=Ready --timeout=20m
  kubectl uncordon "$node"
done
