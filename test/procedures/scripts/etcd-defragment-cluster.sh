#!/usr/bin/env bash
# https://etcd.io/docs/v3.6/op-guide/maintenance/#defragmentation
set -euo pipefail

revision=$(ssh etcd-1 etcdctl endpoint status --write-out json | jq '.[0].Status.header.revision')
ssh etcd-1 etcdctl compact "$revision"
ssh etcd-1 etcdctl defrag --cluster
ssh etcd-1 etcdctl alarm disarm
