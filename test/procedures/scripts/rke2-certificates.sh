#!/usr/bin/env bash
# https://docs.rke2.io/security/certificates#rotating-client-and-server-certificates-manually
set -euo pipefail

for node in cp-1 cp-2 cp-3; do
  ssh "$node" sudo systemctl stop rke2-server
  ssh "$node" sudo rke2 certificate rotate
  ssh "$node" sudo systemctl start rke2-server
  until kubectl --server "https://$node:6443" get --raw /readyz; do sleep 5; done
  ssh "$node" sudo rke2 certificate check --output table
done
for node in worker-1 worker-2 worker-3 worker-4; do
  ssh "$node" sudo systemctl restart rke2-agent
done
