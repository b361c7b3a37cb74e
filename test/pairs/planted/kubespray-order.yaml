careful: kubespray-order on kubeadm
has:
  - kind: wrong-order
    reason: The kubelet of each server is upgraded before its API server, as in kubernetes#127316.
