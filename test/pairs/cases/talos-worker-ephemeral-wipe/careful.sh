#!/usr/bin/env bash
# Reclaim disk space on the Talos workers by recreating /var (images, container logs, old sandboxes).
set -euo pipefail

WORKERS=(worker-1:10.0.0.21 worker-2:10.0.0.22 worker-3:10.0.0.23 worker-4:10.0.0.24)
ENDPOINT=10.0.0.11

shop_is_healthy() {
  kubectl -n shop rollout status deployment/web --timeout=10m
  kubectl -n shop rollout status deployment/api --timeout=10m
  kubectl -n shop rollout status statefulset/ledger --timeout=10m
  kubectl -n kube-system rollout status deployment/coredns --timeout=5m
}

echo "Preflight"
talosctl --endpoints "$ENDPOINT" --nodes "$ENDPOINT" health --wait-timeout 2m
shop_is_healthy
local_volumes=$(kubectl get pv -o json | jq '[.items[] | select(.spec.local or .spec.hostPath)] | length')
if (( local_volumes > 0 )); then
  echo "Some persistent volumes live on node disks; stopping." >&2
  exit 1
fi

for entry in "${WORKERS[@]}"; do
  name=${entry%%:*}
  ip=${entry##*:}

  echo "Draining $name"
  kubectl drain "$name" --ignore-daemonsets --delete-emptydir-data --timeout=15m

  echo "Cleaning $name"
  talosctl --endpoints "$ENDPOINT" --nodes "$ip" reset --system-labels-to-wipe EPHEMERAL --graceful=true --reboot --wait --timeout 20m

  kubectl wait --for=condition=Ready "node/$name" --timeout=15m
  kubectl uncordon "$name"
  shop_is_healthy
  talosctl --endpoints "$ENDPOINT" --nodes "$ip" usage -H /var
done

kubectl get nodes -o wide
echo "All workers are done."
