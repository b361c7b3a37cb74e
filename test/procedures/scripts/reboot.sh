#!/usr/bin/env bash
# https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
set -euo pipefail

boot_id() { kubectl get node "$1" -o jsonpath='{.status.nodeInfo.bootID}'; }

restart_host() {
  before=$(boot_id "$1")
  kubectl drain "$1" --ignore-daemonsets
  ssh "$1" sudo systemctl reboot || true
  while [ "$(boot_id "$1")" = "$before" ]; do sleep 5; done
  kubectl wait --for=condition=Ready "node/$1" --timeout=20m
  kubectl uncordon "$1"
}

for node in cp-1 cp-2 cp-3; do
  restart_host "$node"
  until kubectl --server "https://$node:6443" get --raw /readyz; do sleep 5; done
done
for node in worker-1 worker-2 worker-3 worker-4; do
  restart_host "$node"
done
