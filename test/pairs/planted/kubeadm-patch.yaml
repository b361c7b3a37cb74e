plan: plans/kubeadm-patch.sh
cluster: kubeadm
mistakes:
  - name: no ignore daemonsets
    kind: drain-flags
    find: "\"$host\" --ignore-daemonsets "
    replace: "\"$host\" "
    lines: [15]
  - name: control plane in parallel
    kind: too-many
    find: |2
        ssh "$cp" sudo kubeadm upgrade node
    replace: |2
        ssh "$cp" sudo kubeadm upgrade node &
    lines: [33]
  - name: kubelet stopped
    kind: not-undone
    find: "sudo systemctl restart kubelet"
    replace: "sudo systemctl stop kubelet"
    lines: [17]
