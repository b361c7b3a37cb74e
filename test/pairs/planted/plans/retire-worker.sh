#!/bin/sh
# worker-1 goes back to the vendor. The three other workers have room for its pods.
set -eu

NODE=worker-1

kubectl get nodes
kubectl get pdb -A
kubectl cordon "$NODE"

if ! kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --timeout=10m; then
  echo "The drain failed, so $NODE goes back into service" >&2
  kubectl uncordon "$NODE"
  exit 1
fi

for d in web api; do
  kubectl -n shop rollout status "deploy/$d" --timeout=5m
done

ssh "root@$NODE" 'systemctl disable --now rke2-agent'
ssh "root@$NODE" '/usr/local/bin/rke2-killall.sh'
kubectl delete node "$NODE"
ssh "root@$NODE" 'shutdown -h +1'
