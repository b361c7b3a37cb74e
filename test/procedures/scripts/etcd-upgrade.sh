#!/usr/bin/env bash
# https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
# The same steps for a patch release, whose archive is already unpacked on each host.
set -euo pipefail

ssh etcd-1 etcdctl endpoint health --cluster
ssh etcd-1 etcdctl snapshot save /var/backups/etcd.db
for host in etcd-1 etcd-2 etcd-3; do
  ssh "$host" sudo systemctl stop etcd
  ssh "$host" sudo install /tmp/etcd-v3.6.14-linux-amd64/etcd /usr/local/bin/etcd
  ssh "$host" sudo systemctl start etcd
  until ssh "$host" etcdctl endpoint health --cluster; do sleep 5; done
done
