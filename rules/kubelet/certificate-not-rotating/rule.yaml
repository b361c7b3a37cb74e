severity: warning
meaning: harm
confidence: high
for: { host: host, certificate: certificate }
when: >-
  host.action != "disconnect" &&
  certificate.days < 30.0 && certificate.name.contains("kubelet") && !certificate.name.startsWith("apiserver") &&
  certificate.node in host.nodes && !certificate.renewed && !host.rotateCertificates
say: >-
  the kubelet certificate of {{certificate.node}} expires {{certificate.notAfter}} and rotation is disabled
identity: >-
  {{certificate.node}}'s {{certificate.notAfter}}
blame:
  certificate: 'expiry date'
  host.rotateCertificates: "does not rotate"
why: |
  A kubelet client certificate expires soon and is not rotated. rotateCertificates defaults to false in the kubelet
  configuration. After expiry, the node is NotReady until you join it again. A restart near that date exposes the
  problem.
fix: |
  Set rotateCertificates: true (and approve the request), or renew the certificate before the plan.
unless: |
  Rotation is enabled, k3s or RKE2 renews the certificate at the restart, or it is valid for more than 30 days.
sources:
  - https://kubernetes.io/docs/tasks/tls/certificate-rotation/
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
