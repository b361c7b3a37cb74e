#!/usr/bin/env bash
# Installs the new CPU microcode on the workers and reboots them, one after the other.
set -euo pipefail

WORKERS=(worker-1 worker-2 worker-3 worker-4)

log() { printf '%s %s\n' "$(date +%T)" "$*"; }

boot_id() { kubectl get node "$1" -o jsonpath='{.status.nodeInfo.bootID}'; }

shop_is_healthy() {
  kubectl -n shop rollout status deployment/web --timeout=5m
  kubectl -n shop rollout status deployment/api --timeout=5m
  kubectl -n shop rollout status statefulset/ledger --timeout=10m
}

kubectl wait --for=condition=Ready nodes --all --timeout=30s
shop_is_healthy

for node in "${WORKERS[@]}"; do
  log "draining $node"
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
  ssh "$node" sudo apt-get install -y intel-microcode
  before=$(boot_id "$node")
  log "rebooting $node"
  ssh "$node" sudo systemctl reboot || true
  for _ in $(seq 60); do
    [[ "$(boot_id "$node")" != "$before" ]] && break
    sleep 10
  done
  [[ "$(boot_id "$node")" != "$before" ]] || { log "$node did not come back"; exit 1; }
  kubectl wait --for=condition=Ready "node/$node" --timeout=5m
  kubectl uncordon "$node"
  shop_is_healthy
done
log "all workers run the new microcode"
