# The load balancer has the settings of https://docs.k3s.io/datastore/cluster-loadbalancer.
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: prod }
spec:
  kubernetesVersion: v1.35.6+k3s1
  controlPlane: { endpoint: "10.0.0.100:6443", installer: k3s }
  networking: { cni: flannel }
  etcd: { topology: stacked, version: 3.6.12 }
  nodes:
    - &worker
      name: worker-1
      internalIP: 10.0.0.21
      roles: [worker]
      kubeletVersion: v1.35.6+k3s1
      kubeProxyVersion: v1.35.6+k3s1
      kubeProxyMode: iptables
      containerRuntimeVersion: containerd://2.2.5-k3s1
      osImage: Ubuntu 24.04.3 LTS
      kernelVersion: 6.8.0-90-generic
      cgroupVersion: v2
      swapAtBoot: false
      allocatable: { cpu: 8, memory: 32Gi, pods: 110 }
      kubelet: { shutdownGracePeriod: 0s }
    - { <<: *worker, name: worker-2, internalIP: 10.0.0.22 }
    - { <<: *worker, name: worker-3, internalIP: 10.0.0.23 }
    - { <<: *worker, name: worker-4, internalIP: 10.0.0.24 }
    - &server
      <<: *worker
      name: cp-1
      internalIP: 10.0.0.11
      roles: [control-plane]
      taints: []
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
      redispatch: false
      monitor: { type: tcp, interval: 10s, downinter: 5s, fall: 3, rise: 2 }
  dns:
    provider: coredns
    version: 1.14.4
    replicas: 1
    lameduck: 0s
    spreading: none
    tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }]
    pods:
      - { name: coredns-1, node: cp-1 }
