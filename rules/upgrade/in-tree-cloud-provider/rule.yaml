severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && component.component in ["kube-controller-manager", "kubelet"] && component.component in upgrade.reaches &&
  ((flag(component.flags, "cloud-provider") == "openstack" && upgrade.to.atLeast("1.26")) || (flag(component.flags,
  "cloud-provider") == "aws" && upgrade.to.atLeast("1.27")) || (flag(component.flags, "cloud-provider") in ["azure",
  "vsphere"] && upgrade.to.atLeast("1.30")) || (flag(component.flags, "cloud-provider") == "gce" &&
  upgrade.to.atLeast("1.31")) || (flag(component.flags, "cloud-provider") in ["azure", "gce", "vsphere"] &&
  upgrade.to.atLeast("1.29") && !("DisableCloudProviders=false" in component.gates)))
say: >-
  {{component.component}} uses the in-tree cloud provider {{flag(component.flags, "cloud-provider")}}, which
  {{upgrade.to}} {{upgrade.to.olderThan(flag(component.flags, "cloud-provider") == "gce" ? "1.31" : "1.30") &&
  flag(component.flags, "cloud-provider") in ["azure", "gce", "vsphere"] ? "refuses by default" : "no longer has"}}
identity: >-
  {{component.component}} built-in {{flag(component.flags, "cloud-provider")}}, {{upgrade.to}}
  {{upgrade.to.olderThan(flag(component.flags, "cloud-provider") == "gce" ? "1.31" : "1.30") && flag(component.flags,
  "cloud-provider") in ["azure", "gce", "vsphere"] ? "refuses by default" : "no longer has"}}
blame:
  component.flags: 'in-tree provider'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  The upgrade removes an in-tree cloud provider that is in use. Nodes get no addresses or provider ID, load balancers
  and routes are not reconciled, and in-tree volumes do not attach. OpenStack was removed in 1.26, AWS in 1.27, Azure
  and vSphere in 1.30, and GCE in 1.31. Since 1.29, DisableCloudProviders is enabled by default, and a component
  configured with any in-tree provider fails to start.
fix: |
  Install the cloud controller manager and the CSI driver of the provider, set --cloud-provider=external, and only
  then upgrade.
unless: |
  --cloud-provider is external or unset. DisableCloudProviders=false also works in 1.29, and for GCE in 1.30.
sources:
  - https://github.com/kubernetes/kubernetes/pull/115838
  - https://github.com/kubernetes/kubernetes/pull/117503
  - https://github.com/kubernetes/kubernetes/pull/122857
  - https://github.com/kubernetes/kubernetes/pull/122937
  - https://github.com/kubernetes/kubernetes/pull/128197
  - https://kubernetes.io/blog/2023/12/14/cloud-provider-integration-changes/
