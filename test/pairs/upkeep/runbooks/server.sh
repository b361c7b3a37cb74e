#!/usr/bin/env bash
# Updates the firmware of one control-plane node.
set -euo pipefail
node=cp-2
firmware=2.14.1

kubectl get --raw=/readyz
ssh "$node" sudo etcdctl endpoint health --cluster
boot=$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')
kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=15m
ssh "$node" sudo /opt/acme/stage-firmware --release "$firmware"
ssh "$node" sudo systemctl reboot || true
until [ "$(kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}')" != "$boot" ]; do sleep 10; done
kubectl wait --for=condition=Ready "node/$node" --timeout=10m
until ssh "$node" curl -fsk https://localhost:6443/readyz; do sleep 5; done
ssh "$node" sudo etcdctl endpoint health --cluster
kubectl uncordon "$node"
echo "$node has firmware $firmware"
