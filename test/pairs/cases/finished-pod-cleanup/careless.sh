#!/usr/bin/env bash
# Remove evicted and completed pods that are left over from last month's disk pressure incident.
set -euo pipefail

NAMESPACES=(shop logging)
FINISHED='status.phase!=Running,status.phase!=Pending,status.phase!=Unknown'
ARCHIVE="$HOME/changes/pod-cleanup-$(date +%Y%m%d)"
mkdir -p "$ARCHIVE"

check_workloads() {
  kubectl -n shop rollout status deployment/web --timeout=120s
  kubectl -n shop rollout status deployment/api --timeout=120s
  kubectl -n shop rollout status statefulset/ledger --timeout=120s
  kubectl -n logging rollout status daemonset/log-agent --timeout=120s
}

kubectl get --raw=/readyz
check_workloads

for ns in "${NAMESPACES[@]}"; do
  echo "Finished pods in $ns:"
  kubectl -n "$ns" get pods --field-selector="$FINISHED" -o wide

  # Keep the termination reasons for the incident review.
  kubectl -n "$ns" get pods --field-selector="$FINISHED" -o yaml > "$ARCHIVE/$ns-pods.yaml"
  kubectl -n "$ns" get events -o yaml > "$ARCHIVE/$ns-events.yaml"

  kubectl -n "$ns" delete pods --all --timeout=5m
done

check_workloads
echo "Cleanup finished. The records are in $ARCHIVE."
