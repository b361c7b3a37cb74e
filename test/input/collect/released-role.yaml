apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: premortem-collect-released
rules:
  - { verbs: [list], apiGroups: [""], resources: [nodes, namespaces, pods, services, endpoints, persistentvolumes, persistentvolumeclaims] }
  - { verbs: [list], apiGroups: [apps], resources: [deployments, daemonsets, statefulsets, replicasets] }
  - { verbs: [list], apiGroups: [policy], resources: [poddisruptionbudgets, podsecuritypolicies] }
  - { verbs: [list], apiGroups: [scheduling.k8s.io], resources: [priorityclasses] }
  - { verbs: [list], apiGroups: [discovery.k8s.io], resources: [endpointslices] }
  - { verbs: [list], apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations] }
  - { verbs: [list], apiGroups: [cluster.x-k8s.io, machine.openshift.io], resources: [machinehealthchecks] }
  - { verbs: [list], apiGroups: [upgrade.cattle.io], resources: [plans] }
  - { verbs: [list], apiGroups: [postgresql.cnpg.io], resources: [clusters] }
  - { verbs: [list], apiGroups: [elasticsearch.k8s.elastic.co], resources: [elasticsearches] }
  - { verbs: [list], apiGroups: [karpenter.sh], resources: [nodepools, nodeclaims] }
  - { verbs: [list], apiGroups: [karpenter.k8s.aws], resources: [ec2nodeclasses] }
  - { verbs: [list], apiGroups: [longhorn.io], resources: [settings, volumes, replicas] }
  - { verbs: [list], apiGroups: [metallb.io], resources: [l2advertisements, bgpadvertisements] }
  - { verbs: [list], apiGroups: [ceph.rook.io], resources: [cephclusters, cephblockpools, cephfilesystems, cephobjectstores] }
  - { verbs: [list], apiGroups: [kafka.strimzi.io], resources: [kafkas, kafkatopics] }
  - { verbs: [list], apiGroups: [batch], resources: [cronjobs] }
  - { verbs: [list], apiGroups: [autoscaling], resources: [horizontalpodautoscalers] }
  - { verbs: [list], apiGroups: [networking.k8s.io], resources: [ingresses] }
  - { verbs: [list], apiGroups: [flowcontrol.apiserver.k8s.io], resources: [flowschemas, prioritylevelconfigurations] }
  - verbs: [get]
    apiGroups: [""]
    resources: [configmaps]
    # Before Kubernetes 1.25, add kubelet-config-1.MINOR. For Vault, add STATEFULSET-config.
    resourceNames: [cilium-config, cluster-info, coredns, dns-default, kube-proxy, kube-proxy-config, kubeadm-config, kubelet-config, rke2-coredns-rke2-coredns]
  - { verbs: [get], nonResourceURLs: [/metrics] }
