#!/usr/bin/env bash
# Turn on API audit logging, one control plane node at a time.
# Rollback: copy /root/kube-apiserver.pre-audit.yaml over the manifest on the affected node.
# Follow-up: add the same flags and volumes to kubeadm-config before the next upgrade.
set -euo pipefail
cd "$(dirname "$0")"

NODES=(cp-1 cp-2 cp-3)
MANIFEST=/etc/kubernetes/manifests/kube-apiserver.yaml
WORK=$(mktemp -d)

log() { printf '%s %s\n' "$(date +%T)" "$*"; }
config_hash() {
  kubectl -n kube-system get pod "kube-apiserver-$1" -o jsonpath='{.metadata.annotations.kubernetes\.io/config\.hash}'
}

log "Preflight"
kubectl get --raw=/readyz
kubectl wait --for=condition=Ready nodes --all --timeout=30s
kubectl -n kube-system wait --for=condition=Ready pod -l component=kube-apiserver --timeout=30s

for node in "${NODES[@]}"; do
  log "$node: installing the policy"
  ssh "$node" sudo mkdir -p /etc/kubernetes/audit /var/log/kubernetes/audit
  scp audit-policy.yaml "$node:/tmp/audit-policy.yaml"
  ssh "$node" sudo install -m 0600 /tmp/audit-policy.yaml /etc/kubernetes/audit-policy.yaml

  log "$node: updating the manifest"
  ssh "$node" sudo cp -n "$MANIFEST" /root/kube-apiserver.pre-audit.yaml
  ssh "$node" sudo cat /root/kube-apiserver.pre-audit.yaml > "$WORK/old.yaml"
  kubectl patch --local -f "$WORK/old.yaml" --type=json --patch-file audit-patch.yaml -o yaml > "$WORK/new.yaml"
  before=$(config_hash "$node")
  scp "$WORK/new.yaml" "$node:/tmp/kube-apiserver.yaml"
  ssh "$node" sudo install -m 0600 /tmp/kube-apiserver.yaml "$MANIFEST"

  log "$node: waiting for the new API server"
  for attempt in $(seq 60); do
    sleep 5
    now=$(config_hash "$node" || true)
    if [[ -n "$now" && "$now" != "$before" ]]; then break; fi
    if (( attempt == 60 )); then log "$node: the pod was not replaced"; exit 1; fi
  done
  kubectl -n kube-system wait --for=condition=Ready "pod/kube-apiserver-$node" --timeout=300s
  ssh "$node" curl -fsk https://127.0.0.1:6443/readyz
  ssh "$node" sudo test -s /var/log/kubernetes/audit/audit.log
  sleep 20 # let the load balancers mark it up
done

log "Audit logging is on for ${NODES[*]}"
