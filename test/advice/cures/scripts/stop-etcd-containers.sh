#!/usr/bin/env bash
for host in cp-1 cp-2 cp-3; do
  ssh "$host" 'sudo crictl stop $(sudo crictl ps --name etcd -q)'
done
