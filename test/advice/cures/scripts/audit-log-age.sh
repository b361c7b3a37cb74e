#!/usr/bin/env bash
set -e
MANIFEST=/etc/kubernetes/manifests/kube-apiserver.yaml
for host in cp-1 cp-2 cp-3; do
  ssh "$host" sudo sed -i 's/--audit-log-maxage=7/--audit-log-maxage=30/' "$MANIFEST"
done
