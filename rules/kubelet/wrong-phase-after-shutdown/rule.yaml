severity: info
meaning: harm
confidence: high
for: { host: host }
when: >-
  affected("podPhaseAfterShutdown", host.kubeletVersion) && host.shutdownGracePeriod > 0.0 && !(has(host.mode) &&
  host.mode == "abrupt")
say: >-
  kubelet {{host.kubeletVersion}} reports the wrong pod phase after step {{host.step}} shuts down {{host.node}}
identity: '{{host.step}} {{host.node}} {{host.kubeletVersion}}'
blame:
  host: "shut down here"
  host.kubeletVersion: "fixed in 1.22.5 and 1.23.1"
why: |
  Pods have the wrong phase after a graceful node shutdown. Kubelets 1.22.0 to 1.22.4 and 1.23.0 update the phase too
  late. Jobs wait for terminated pods, and dashboards count them as running.
fix: |
  Delete the pods in question after the reboot, or upgrade the kubelet first.
unless: |
  Nodes without a shutdownGracePeriod.
sources:
  - https://github.com/kubernetes/kubernetes/pull/106899
  - https://github.com/kubernetes/kubernetes/pull/106900
  - https://github.com/kubernetes/kubernetes/pull/106901
