# The load balancer has the settings of https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md.
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: prod }
spec:
  kubernetesVersion: v1.35.6
  controlPlane: { endpoint: "10.0.0.100:6443", installer: talos }
  networking: { cni: flannel }
  etcd: { topology: stacked, version: 3.6.12 }
  nodes:
    - &worker
      name: worker-1
      internalIP: 10.0.0.21
      roles: [worker]
      kubeletVersion: v1.35.6
      kubeProxyVersion: v1.35.6
      kubeProxyMode: nftables
      containerRuntimeVersion: containerd://2.2.5
      osImage: Talos (v1.13.6)
      kernelVersion: 6.18.30-talos
      cgroupVersion: v2
      swapAtBoot: false
      allocatable: { cpu: 8, memory: 32Gi, pods: 110 }
      kubelet: { rotateCertificates: true, shutdownGracePeriod: 30s, shutdownGracePeriodCriticalPods: 10s }
    - { <<: *worker, name: worker-2, internalIP: 10.0.0.22 }
    - { <<: *worker, name: worker-3, internalIP: 10.0.0.23 }
    - { <<: *worker, name: worker-4, internalIP: 10.0.0.24 }
    - &server
      <<: *worker
      name: cp-1
      internalIP: 10.0.0.11
      roles: [control-plane]
      taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
    - { <<: *server, name: cp-2, internalIP: 10.0.0.12 }
    - { <<: *server, name: cp-3, internalIP: 10.0.0.13 }
  loadBalancers:
    - name: api
      vendor: haproxy
      fronts: kube-apiserver
      address: 10.0.0.100
      port: 6443
      hosts: [lb-1, lb-2]
      members: [cp-1, cp-2, cp-3]
      onMarkedDown: none
      redispatch: true
      retries: 1
      timeouts: { connect: 5s, client: 20s, server: 20s, check: 10s }
      monitor: { type: https, path: /healthz, recv: status 200, interval: 2s, fall: 3, rise: 2 }
  dns:
    provider: coredns
    version: 1.14.2
    replicas: 2
    lameduck: 5s
    spreading: preferred
    tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }]
    pods:
      - { name: coredns-1, node: cp-1 }
      - { name: coredns-2, node: worker-2 }
