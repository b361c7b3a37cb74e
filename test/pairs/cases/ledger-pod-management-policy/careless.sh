#!/usr/bin/env bash
# Switch the ledger StatefulSet to podManagementPolicy: Parallel so that it recovers faster after a power loss.
# The field is immutable, so the object has to be created again. The pod template does not change.
set -euo pipefail

NS=shop
STS=ledger
WORK="$HOME/changes/ledger-policy-$(date +%Y%m%d-%H%M)"
mkdir -p "$WORK"

echo "== Preflight"
kubectl -n "$NS" rollout status "statefulset/$STS" --timeout=60s
retention=$(kubectl -n "$NS" get statefulset "$STS" -o jsonpath='{.spec.persistentVolumeClaimRetentionPolicy.whenDeleted}')
if [[ "$retention" == Delete ]]; then
  echo "The claims are owned by the StatefulSet; stopping." >&2
  exit 1
fi

echo "== Saving the current definition"
kubectl -n "$NS" get statefulset "$STS" -o json |
  jq 'del(.status, .metadata.uid, .metadata.resourceVersion, .metadata.creationTimestamp, .metadata.generation)' > "$WORK/before.json"
kubectl -n "$NS" get pvc -o yaml > "$WORK/claims.yaml"
jq '.spec.podManagementPolicy = "Parallel"' "$WORK/before.json" > "$WORK/after.json"
kubectl create --dry-run=client -f "$WORK/after.json"

echo "== Replacing the StatefulSet"
kubectl -n "$NS" delete statefulset "$STS" --cascade=foreground --wait=true
if ! kubectl create -f "$WORK/after.json"; then
  echo "The new definition was refused; restoring the previous one." >&2
  kubectl create -f "$WORK/before.json"
  exit 1
fi

echo "== Verifying"
kubectl -n "$NS" rollout status "statefulset/$STS" --timeout=600s
kubectl -n "$NS" get pods -l app=ledger -o wide
kubectl -n "$NS" get endpointslices -l kubernetes.io/service-name=ledger
echo "Done. The previous definition is in $WORK/before.json."
