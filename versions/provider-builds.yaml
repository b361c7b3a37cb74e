apiVersion: premortem.dev/v1alpha1
kind: ProviderBuilds
metadata:
  name: aks
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/MicrosoftDocs/azure-aks-docs/blob/main/articles/aks/integrations.md
    - https://github.com/Azure/AKS/tree/master/vhd-notes
  provider: AKS
  imageParts: [mcr.microsoft.com/oss/, mcr.microsoft.com/containernetworking/]
---
apiVersion: premortem.dev/v1alpha1
kind: ProviderBuilds
metadata:
  name: eks
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/awsdocs/amazon-eks-user-guide/blob/HEAD/latest/ug/manage-access/aws-access/service-accounts.adoc
  provider: EKS
  imageParts: [-eksbuild.]
---
apiVersion: premortem.dev/v1alpha1
kind: ProviderBuilds
metadata:
  name: gke
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/GoogleCloudPlatform/gcs-fuse-csi-driver/pull/886
  provider: GKE
  imageParts: [gke.gcr.io/, /gke-release/]
---
apiVersion: premortem.dev/v1alpha1
kind: ProviderBuilds
metadata:
  name: rke2
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
  provider: RKE2
  imageParts: [rancher/hardened-, rancher/nginx-ingress-controller]
