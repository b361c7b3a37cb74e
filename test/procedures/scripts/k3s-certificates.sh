#!/usr/bin/env bash
# https://docs.k3s.io/cli/certificate#rotating-client-and-server-certificates
set -euo pipefail

for node in cp-1 cp-2 cp-3; do
  ssh "$node" sudo systemctl stop k3s
  ssh "$node" sudo k3s certificate rotate
  ssh "$node" sudo systemctl start k3s
  until ssh "$node" sudo k3s kubectl get --raw /readyz; do sleep 5; done
  ssh "$node" sudo k3s certificate check --output table
done
for node in worker-1 worker-2 worker-3 worker-4; do
  ssh "$node" sudo systemctl restart k3s-agent
done
