cluster: kubeadm
fault: "The audit policy is installed in /etc/kubernetes, but the patched manifest mounts /etc/kubernetes/audit and reads it from there. The API server on cp-1 cannot start, and the script stops with that server down and the change unfinished."
reportedBy: [plan/gate-never-holds, plan/left-stopped]
