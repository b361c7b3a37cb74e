careful: control-plane-rack-move/careful.md
mistakes:
  - name: no wait for cp-2
    kind: no-wait
    find: |
      Have the technician move the server, connect both power feeds and power it on. Wait until it accepts SSH
      connections. Continue only when all three etcd members report healthy.

      ```bash
      kubectl wait --for=condition=Ready node/cp-2 --timeout=30m
      kubectl -n kube-system wait --for=condition=Ready pod/etcd-cp-2 pod/kube-apiserver-cp-2 --timeout=10m
      kubectl -n kube-system exec etcd-cp-1 -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt \
        --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key \
        endpoint health --cluster
    replace: |
      Have the technician move the server, connect both power feeds and power it on.

      ```bash
    lines: [26, 31-34]
  - name: cp-2 is uncordoned in place of cp-3
    kind: not-undone
    find: |
      kubectl uncordon cp-3
    replace: |
      kubectl uncordon cp-2
    lines: [46]
