severity: 'start.how == "restart" ? "warning" : "info"'
meaning: harm
confidence: high
for: { start: kubeletStart }
when: >-
  affected("kubeletStatusAfterRestart", start.version)
say: >-
  after step {{start.step}}, kubelet {{start.version}} may not report node status or request its serving certificate
identity: '{{start.step}} {{start.version}}'
blame:
  start: 'restarts here'
  start.version: "fixed in 1.32.3"
why: |
  A restarted kubelet 1.32.0 to 1.32.2 may not report node status. It skips the update if nothing has changed. With
  serverTLSBootstrap, it then never requests a serving certificate, so logs, exec and metrics fail for that node.
fix: |
  Upgrade the kubelet to 1.32.3 or later before it is restarted.
unless: |
  Without serverTLSBootstrap, only the status update is lost. A reboot is informational, because the new boot ID will
  most likely trigger an update.
sources:
  - https://github.com/kubernetes/kubernetes/issues/130001
  - https://github.com/kubernetes/kubernetes/pull/130348
  - https://github.com/kubernetes/kubernetes/pull/130356
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.32.md
