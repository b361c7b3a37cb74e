#!/usr/bin/env bash
# Talos v1.13.6 to v1.13.7. talosctl upgrade cordons and drains the node itself.
set -Eeuo pipefail
trap 'echo "stopped at line $LINENO" >&2' ERR

IMAGE=ghcr.io/siderolabs/installer:v1.13.7
CONTROL_PLANE="10.0.0.11 10.0.0.12 10.0.0.13"
WORKERS="10.0.0.21 10.0.0.22 10.0.0.23 10.0.0.24"

talosctl -n 10.0.0.11 health --wait-timeout 2m
talosctl -n 10.0.0.11 etcd snapshot "etcd-$(date +%F).snapshot"

for ip in $CONTROL_PLANE; do
  echo "== control plane node $ip"
  talosctl -n "$ip" upgrade --image "$IMAGE" --wait
  talosctl -n "$ip" etcd status
  talosctl -n "$ip" health --wait-timeout 10m
done

for ip in $WORKERS; do
  echo "== worker $ip"
  talosctl upgrade --nodes "$ip" --image "$IMAGE" --wait
  kubectl wait --for=condition=Ready nodes --all --timeout=10m
  kubectl -n shop rollout status statefulset ledger --timeout=10m
  kubectl -n shop rollout status deployment api --timeout=5m
done

kubectl get nodes -o wide
