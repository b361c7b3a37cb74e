#!/usr/bin/env bash
# https://docs.siderolabs.com/talos/v1.13/deploy-and-manage-workloads/scaling-down
# https://docs.siderolabs.com/talos/v1.13/deploy-and-manage-workloads/scaling-up
set -euo pipefail

talosctl --nodes 10.0.0.13 reset
kubectl delete node cp-3
talosctl apply-config --insecure --nodes 10.0.0.14 --file controlplane.yaml
talosctl health --nodes 10.0.0.11
