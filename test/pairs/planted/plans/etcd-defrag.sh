#!/usr/bin/env bash
# Raises the backend quota of the external etcd cluster to 8 GiB, and defragments each member.
set -euo pipefail

export ETCDCTL_CACERT=/etc/etcd/pki/ca.crt ETCDCTL_CERT=/etc/etcd/pki/admin.crt ETCDCTL_KEY=/etc/etcd/pki/admin.key
ALL=https://10.0.0.31:2379,https://10.0.0.32:2379,https://10.0.0.33:2379

wait_for_etcd() {
  local tries=0
  until etcdctl --endpoints="$ALL" endpoint health; do
    tries=$((tries + 1))
    if [ "$tries" -ge 30 ]; then
      echo "etcd is not healthy, stopping" >&2
      exit 1
    fi
    sleep 5
  done
}

wait_for_etcd
etcdctl --endpoints=https://10.0.0.31:2379 snapshot save /var/backups/etcd/before-quota.db

for i in 1 2 3; do
  member="etcd-$i"
  etcdctl --endpoints="https://10.0.0.3$i:2379" --command-timeout=120s defrag
  ssh "$member" "sudo sed -i 's/^ETCD_QUOTA_BACKEND_BYTES=.*/ETCD_QUOTA_BACKEND_BYTES=8589934592/' /etc/default/etcd"
  ssh "$member" sudo systemctl restart etcd
  wait_for_etcd # all three members
done

etcdctl --endpoints="$ALL" endpoint status -w table
kubectl get --raw='/readyz?verbose'
