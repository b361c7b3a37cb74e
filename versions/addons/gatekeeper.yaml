# A release is meant for the Kubernetes minors that are maintained at the same time: here the three newest when it
# came out, up to the one that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: gatekeeper
spec:
  date: "2026-08-19"
  sources:
    - https://github.com/open-policy-agent/gatekeeper/blob/master/docs/Release_Management.md#supported-kubernetes-versions
    - https://github.com/open-policy-agent/gatekeeper/blob/master/website/docs/install.md
    - https://github.com/open-policy-agent/gatekeeper/pull/1327
    - https://github.com/open-policy-agent/gatekeeper/blob/v3.4.1/pkg/controller/constrainttemplate/constrainttemplate_controller.go
  name: Gatekeeper
  components: [gatekeeper]
  apiGroups: [gatekeeper.sh]
  area: admission
  images: [openpolicyagent/gatekeeper]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - from: "3.4"
      checkedFrom: "1.21"
      maxKubernetes: "1.21"
      failure: the controller needs the removed API apiextensions.k8s.io/v1beta1
    - { from: "3.12", minKubernetes: "1.16", checkedFrom: "1.25", checkedUpTo: "1.27" }
    - { from: "3.13", minKubernetes: "1.16", checkedFrom: "1.25", checkedUpTo: "1.28" }
    - { from: "3.14", minKubernetes: "1.16", checkedFrom: "1.26", checkedUpTo: "1.29" }
    - { from: "3.15", minKubernetes: "1.16", checkedFrom: "1.27", checkedUpTo: "1.29" }
    - { from: "3.16", minKubernetes: "1.16", checkedFrom: "1.28", checkedUpTo: "1.30" }
    - { from: "3.17", minKubernetes: "1.16", checkedFrom: "1.29", checkedUpTo: "1.32" }
    - { from: "3.18", to: "3.19", minKubernetes: "1.16", checkedFrom: "1.30", checkedUpTo: "1.33" }
    - { from: "3.20", minKubernetes: "1.16", checkedFrom: "1.31", checkedUpTo: "1.34" }
    - { from: "3.21", minKubernetes: "1.16", checkedFrom: "1.32", checkedUpTo: "1.35" }
    - { from: "3.22", minKubernetes: "1.16", checkedFrom: "1.33", checkedUpTo: "1.36" }
    - { from: "3.23", minKubernetes: "1.16", checkedFrom: "1.34", checkedUpTo: "1.36" }
