cluster: kubeadm
fault: "CoreDNS is restarted by scaling its Deployment to zero and back, instead of with a rolling restart. Cluster DNS has no endpoints until the new pods are ready, so every lookup fails."
reportedBy: [outage/dns-resolution]
