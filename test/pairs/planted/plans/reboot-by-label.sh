#!/usr/bin/env bash
# Reboot the workers to load the new kernel. The control plane has its own window.
set -euo pipefail

PARALLEL=1

reboot_node() {
  trap 'exit 255' ERR # the only status that stops xargs
  local node=$1 boot
  boot=$(ssh -n "$node" cat /proc/sys/kernel/random/boot_id)
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=10m
  ssh -n "$node" sudo systemctl reboot || true
  until [[ $(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}') != "$boot" ]]; do sleep 10; done
  kubectl wait "node/$node" --for=condition=Ready --timeout=10m
  kubectl uncordon "$node"
  kubectl -n shop rollout status statefulset/queue --timeout=10m
}
export -f reboot_node

kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | cut -d/ -f2 |
  xargs -P "$PARALLEL" -I{} bash -Eec 'reboot_node {}'
kubectl get nodes -o wide
