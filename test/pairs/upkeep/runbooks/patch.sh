#!/usr/bin/env bash
# Monthly patching of the workers.
set -euo pipefail
ticket=CHG-4711

./chat-post.sh "Patching starts under $ticket"
kubectl wait --for=condition=Ready nodes --all --timeout=30s

for node in worker-1 worker-2 worker-3 worker-4; do
  boot=$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
  ssh "$node" sudo apt-get update
  ssh "$node" sudo apt-get -y dist-upgrade
  ssh "$node" sudo /opt/acme/tune-nic --profile latency
  ssh "$node" sudo systemctl reboot || true
  until [ "$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')" != "$boot" ]; do sleep 10; done
  kubectl wait --for=condition=Ready "node/$node" --timeout=10m
  kubectl uncordon "$node"
  kubectl -n shop rollout status statefulset/ledger --timeout=10m
done

kubectl get nodes -o wide
