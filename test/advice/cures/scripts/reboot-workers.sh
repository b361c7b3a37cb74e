#!/usr/bin/env bash
set -euo pipefail
for node in worker-1 worker-2 worker-3; do
  echo "Rebooting $node"
  ssh "$node" sudo systemctl reboot || true
done
