#!/usr/bin/env bash
# Add api.prod.example.com to the serving certificate of the k3s servers.
# Pods keep running while the k3s service restarts, so the servers are not drained.
# Rollback: remove the drop-in and restart k3s in the same way.
set -euo pipefail

SERVERS=(cp-1 cp-2 cp-3)
BALANCERS=(lb-1 lb-2)
BACKEND=k3s-backend
NAME=api.prod.example.com
DROP_IN=/etc/rancher/k3s/config.yaml.d/50-api-hostname.yaml

set_state() {
  local lb
  for lb in "${BALANCERS[@]}"; do
    ssh "$lb" "echo 'set server $BACKEND/$1 state $2' | sudo socat stdio /run/haproxy/admin.sock"
  done
}

update_server() {
  local server=$1
  echo "Updating $server"
  ssh "$server" sudo mkdir -p /etc/rancher/k3s/config.yaml.d
  printf 'tls-san+:\n  - %s\n' "$NAME" | ssh "$server" "sudo tee $DROP_IN"

  set_state "$server" maint
  sleep 15
  ssh "$server" sudo systemctl restart k3s
  ssh "$server" "timeout 300 sh -c 'until sudo k3s kubectl get --raw=/readyz; do sleep 5; done'"
  set_state "$server" ready
  sleep 30
  kubectl wait --for=condition=Ready "node/$server" --timeout=180s
}

kubectl wait --for=condition=Ready nodes --all --timeout=30s
for server in "${SERVERS[@]}"; do
  ssh "$server" sudo k3s kubectl get --raw=/readyz/etcd
  for lb in "${BALANCERS[@]}"; do
    ssh "$lb" "echo 'show stat' | sudo socat stdio /run/haproxy/admin.sock | grep '^$BACKEND,$server,.*,UP,'"
  done
done
ssh cp-1 sudo k3s etcd-snapshot save --name pre-api-hostname

for server in "${SERVERS[@]}"; do
  update_server "$server"
done

kubectl --tls-server-name "$NAME" get --raw=/readyz
echo "The certificate now covers $NAME."
