#!/usr/bin/env bash
# Encrypt Secrets in etcd. Pass 1 lets every API server read encrypted data; pass 2 makes them write it.
# Rollback: put identity first again on all nodes, restart them in turn and rewrite the Secrets.
# Follow-up: add the flag to kubeadm-config, and store the configuration in the vault.
set -euo pipefail
umask 077

NODES=(cp-1 cp-2 cp-3)
MANIFEST=/etc/kubernetes/manifests/kube-apiserver.yaml
CONF_DIR=/etc/kubernetes/pki # already mounted in the API server pod
ETCD_TLS=(--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key)

render() {
  local plain='{ identity: {} }' sealed="{ secretbox: { keys: [{ name: key1, secret: \"$KEY\" }] } }"
  local providers="$plain, $sealed"
  if [[ "$1" == write ]]; then providers="$sealed, $plain"; fi
  cat <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [$providers]
EOF
}

wait_for_apiserver() {
  local node=$1 pass=$2
  for _ in $(seq 60); do
    sleep 5
    if kubectl -n kube-system get pod "kube-apiserver-$node" -o yaml | grep "encryption-$pass.yaml" > /dev/null; then
      kubectl -n kube-system wait --for=condition=Ready "pod/kube-apiserver-$node" --timeout=300s
      ssh "$node" curl -fsk https://127.0.0.1:6443/readyz
      sleep 20
      return 0
    fi
  done
  echo "The API server on $node did not come back" >&2
  return 1
}

kubectl get --raw=/readyz
kubectl -n kube-system wait --for=condition=Ready pod -l component=kube-apiserver --timeout=30s
for node in "${NODES[@]}"; do
  if ssh "$node" sudo grep -q encryption-provider-config "$MANIFEST"; then
    echo "$node already has an encryption configuration" >&2
    exit 1
  fi
  ssh "$node" sudo cp "$MANIFEST" /root/kube-apiserver.pre-encryption.yaml
done
kubectl -n kube-system exec etcd-cp-1 -- etcdctl "${ETCD_TLS[@]}" snapshot save /var/lib/etcd/pre-encryption.db
ssh cp-1 sudo cat /var/lib/etcd/pre-encryption.db > "$HOME/pre-encryption.db"

for node in "${NODES[@]}"; do
  KEY=$(head -c 32 /dev/urandom | base64)
  for pass in read write; do
    render "$pass" | ssh "$node" "sudo install -m 0600 /dev/stdin $CONF_DIR/encryption-$pass.yaml"
  done
done

for node in "${NODES[@]}"; do
  echo "Pass 1 on $node"
  ssh "$node" "sudo sed -i '/^    - kube-apiserver\$/a\\    - --encryption-provider-config=$CONF_DIR/encryption-read.yaml' $MANIFEST"
  wait_for_apiserver "$node" read
done

for node in "${NODES[@]}"; do
  echo "Pass 2 on $node"
  ssh "$node" "sudo sed -i 's/encryption-read.yaml/encryption-write.yaml/' $MANIFEST"
  wait_for_apiserver "$node" write
done

kubectl get secrets --all-namespaces -o json | kubectl replace -f -
echo "Secrets are encrypted. Destroy both copies of pre-encryption.db after the next regular backup."
