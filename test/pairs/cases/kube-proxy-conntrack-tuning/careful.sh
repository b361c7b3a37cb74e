#!/usr/bin/env bash
# Raise the connection tracking limit that kube-proxy sets on each node.
# Existing Service rules stay in the kernel while a kube-proxy pod restarts.
set -euo pipefail

MAX_PER_CORE=65536
WORK="$HOME/changes/kube-proxy-$(date +%Y%m%d-%H%M)"
mkdir -p "$WORK"
cd "$WORK"

echo "Preflight"
kubectl wait --for=condition=Ready nodes --all --timeout=30s
kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=60s

echo "Saving the current configuration in $WORK"
kubectl -n kube-system get configmap kube-proxy -o yaml > configmap-before.yaml
kubectl -n kube-system get configmap kube-proxy -o jsonpath='{.data.config\.conf}' > config.conf
kubectl -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}' > kubeconfig.conf
test -s config.conf
test -s kubeconfig.conf

sed -i.orig "s/^  maxPerCore: .*/  maxPerCore: $MAX_PER_CORE/" config.conf
grep "maxPerCore: $MAX_PER_CORE" config.conf
diff -u config.conf.orig config.conf || true

echo "Publishing it"
kubectl -n kube-system create configmap kube-proxy --from-file=config.conf --from-file=kubeconfig.conf --dry-run=client -o yaml |
  kubectl -n kube-system replace -f -
kubectl -n kube-system label configmap kube-proxy app=kube-proxy --overwrite

kubectl -n kube-system rollout restart daemonset/kube-proxy
if ! kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=10m; then
  echo "The rollout failed. Restore the data in $WORK/configmap-before.yaml and restart the DaemonSet." >&2
  exit 1
fi

for node in cp-1 cp-2 cp-3 worker-1 worker-2 worker-3 worker-4; do
  echo "$node: $(ssh "$node" sysctl -n net.netfilter.nf_conntrack_max)"
done
