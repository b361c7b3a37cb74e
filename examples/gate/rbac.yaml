# The identity of a gate that runs in the cluster. The role can change nothing, and cannot read Secrets. See docs/guides/gate-another-tool.md.
apiVersion: v1
kind: Namespace
metadata: { name: premortem }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: gate, namespace: premortem }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: premortem-gate-reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: premortem-collect }
subjects: [{ kind: ServiceAccount, name: gate, namespace: premortem }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: premortem-collect
rules:
  - { verbs: [list], apiGroups: [""], resources: [nodes, namespaces, pods, services, endpoints, persistentvolumes, persistentvolumeclaims, serviceaccounts, events, resourcequotas, limitranges] }
  - { verbs: [list], apiGroups: [apps], resources: [deployments, daemonsets, statefulsets, replicasets] }
  - { verbs: [list], apiGroups: [policy], resources: [poddisruptionbudgets, podsecuritypolicies] }
  - { verbs: [list], apiGroups: [scheduling.k8s.io], resources: [priorityclasses] }
  - { verbs: [list], apiGroups: [discovery.k8s.io], resources: [endpointslices] }
  - { verbs: [list], apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations, validatingadmissionpolicies, validatingadmissionpolicybindings] }
  - { verbs: [list], apiGroups: [cluster.x-k8s.io, machine.openshift.io], resources: [machinehealthchecks] }
  - { verbs: [list], apiGroups: [upgrade.cattle.io], resources: [plans] }
  - { verbs: [list], apiGroups: [postgresql.cnpg.io], resources: [clusters] }
  - { verbs: [list], apiGroups: [elasticsearch.k8s.elastic.co], resources: [elasticsearches] }
  - { verbs: [list], apiGroups: [karpenter.sh], resources: [nodepools, nodeclaims] }
  - { verbs: [list], apiGroups: [karpenter.k8s.aws], resources: [ec2nodeclasses] }
  - { verbs: [list], apiGroups: [longhorn.io], resources: [settings, volumes, replicas, nodes] }
  - { verbs: [list], apiGroups: [metallb.io], resources: [l2advertisements, bgpadvertisements, ipaddresspools, bgppeers] }
  - { verbs: [list], apiGroups: [ceph.rook.io], resources: [cephclusters, cephblockpools, cephfilesystems, cephobjectstores] }
  - { verbs: [list], apiGroups: [kafka.strimzi.io], resources: [kafkas, kafkatopics] }
  - { verbs: [list], apiGroups: [batch], resources: [cronjobs, jobs] }
  - { verbs: [list], apiGroups: [autoscaling], resources: [horizontalpodautoscalers] }
  - { verbs: [list], apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses, networkpolicies] }
  - { verbs: [list], apiGroups: [gateway.networking.k8s.io], resources: [gateways, httproutes, grpcroutes, tlsroutes, tcproutes, udproutes] }
  - { verbs: [list], apiGroups: [elbv2.k8s.aws, eks.amazonaws.com], resources: [targetgroupbindings] }
  - { verbs: [list], apiGroups: [nodemaintenance.medik8s.io], resources: [nodemaintenances] }
  - { verbs: [list], apiGroups: [projectcontour.io], resources: [httpproxies] }
  - { verbs: [list], apiGroups: [route.openshift.io], resources: [routes] }
  - { verbs: [list], apiGroups: [policy.kruise.io], resources: [podunavailablebudgets] }
  - { verbs: [list], apiGroups: [traefik.io], resources: [ingressroutes, ingressroutetcps, ingressrouteudps, traefikservices] }
  - { verbs: [list], apiGroups: [apiregistration.k8s.io], resources: [apiservices] }
  - { verbs: [list], apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions] }
  - { verbs: [list], apiGroups: [storage.k8s.io], resources: [storageclasses, volumeattachments, csinodes] }
  - { verbs: [list], apiGroups: [coordination.k8s.io], resources: [leases] }
  - { verbs: [list], apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests] }
  - { verbs: [list], apiGroups: [resource.k8s.io], resources: [resourceslices] }
  - { verbs: [list], apiGroups: [node.k8s.io], resources: [runtimeclasses] }
  - { verbs: [list], apiGroups: [helm.toolkit.fluxcd.io], resources: [helmreleases] }
  - { verbs: [list], apiGroups: [flowcontrol.apiserver.k8s.io], resources: [flowschemas, prioritylevelconfigurations] }
  - verbs: [get]
    apiGroups: [""]
    resources: [configmaps]
    # Before Kubernetes 1.25, add kubelet-config-1.MINOR. For Vault, add STATEFULSET-config.
    resourceNames: [cilium-config, cluster-info, coredns, dns-default, kube-proxy, kube-proxy-config, kubeadm-config, kubelet-config, kubernetes-services-endpoint, rke2-coredns-rke2-coredns]
  - { verbs: [get], nonResourceURLs: [/metrics] }
