#!/usr/bin/env bash
set -e
for host in cp-1 cp-2 cp-3; do
  ssh "$host" sudo pkill kube-apiserver
  until ssh "$host" curl -fsk https://localhost:6443/readyz; do sleep 2; done
done
