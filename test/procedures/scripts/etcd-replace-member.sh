#!/usr/bin/env bash
# https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
set -euo pipefail

id=$(ssh etcd-1 etcdctl member list | grep etcd-3 | cut -d, -f1)
ssh etcd-1 etcdctl member remove "$id"
ssh etcd-3 sudo systemctl stop etcd
ssh etcd-3 sudo rm -rf /var/lib/etcd/member
ssh etcd-1 etcdctl member add etcd-3 --peer-urls=https://10.0.0.33:2380
ssh etcd-3 "sudo sed -i 's/^ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' /etc/default/etcd"
ssh etcd-3 sudo systemctl start etcd
until ssh etcd-1 etcdctl endpoint health --cluster; do sleep 5; done
