#!/usr/bin/env bash
# https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/etcd-maintenance
set -euo pipefail

for node in 10.0.0.11 10.0.0.12 10.0.0.13; do
  talosctl --nodes "$node" etcd defrag
  talosctl --nodes "$node" etcd status
done
