#!/usr/bin/env bash
set -euo pipefail
NODES="cp-1 cp-2 cp-3 worker-1 worker-2"
for node in $NODES; do
  ssh "$node" sudo apt-get update
  ssh "$node" sudo apt-get install -y linux-generic
  ssh "$node" sudo reboot || true
  sleep 30
done
echo "All nodes are patched"
