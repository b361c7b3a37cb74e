plan: plans/renew-certificates.md
cluster: kubeadm
mistakes:
  - name: manifests not restored
    kind: not-undone
    find: |2
         ssh $NODE 'sudo mv /etc/kubernetes/manifests.off /etc/kubernetes/manifests'
    replace: ""
    lines: [34]
  - name: all three at once
    kind: too-many
    find: |2
         ssh $NODE 'sudo mv /etc/kubernetes/manifests /etc/kubernetes/manifests.off'
         sleep 30
         ssh $NODE 'sudo mv /etc/kubernetes/manifests.off /etc/kubernetes/manifests'
    replace: |2
         for n in cp-1 cp-2 cp-3; do ssh $n 'sudo mv /etc/kubernetes/manifests /etc/kubernetes/manifests.off'; done
         sleep 30
         for n in cp-1 cp-2 cp-3; do ssh $n 'sudo mv /etc/kubernetes/manifests.off /etc/kubernetes/manifests'; done
    lines: [34]
  - name: waits for the balancer
    kind: wrong-wait
    find: |
      https://$NODE:6443/readyz; do sleep 5; done
         kubectl -n kube-system wait --for=condition=Ready pod/etcd-$NODE --timeout=5m
    replace: |
      https://10.0.0.100:6443/readyz; do sleep 5; done
    lines: [42]
