cluster: kubeadm
fault: "The idle timeout is written as 300 without a unit, which HAProxy reads as 300 milliseconds. Both load balancers then cut every watch, exec session and slow request to the API after 0.3 seconds of silence."
reportedBy: [outage/client-disconnected, outage/api-unavailable]
