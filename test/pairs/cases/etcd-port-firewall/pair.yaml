cluster: kubeadm
fault: "Port 6443 is included in the ports that only control plane nodes may reach. The load balancers' traffic and health checks are dropped on each API server in turn, so the API endpoint goes down after cp-3."
reportedBy: [outage/api-unavailable]
