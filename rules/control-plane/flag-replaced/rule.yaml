severity: 'replacedFlag.unless == "" ? "error" : "warning"'
meaning: harm
confidence: high
for: { replacedFlag: replacedFlag }
when: 'true'
say: >-
  --{{replacedFlag.flag}} of kube-apiserver {{replacedFlag.after == "" ? "is removed" : "changes to " + replacedFlag.after}}:
  {{replacedFlag.consequence}}{{replacedFlag.unless == "" ? "" : ", unless " + replacedFlag.unless}}
identity: 'kube-apiserver/{{replacedFlag.flag}} {{replacedFlag.after}}'
blame:
  replacedFlag.step: "{{replacedFlag.remedy}}"
  replacedFlag.before: "{{replacedFlag.before}} is in use"
why: |
  An API server flag loses a value that is still in use. Tokens, certificates, Service addresses and stored objects outlive a restart of
  the API server. They keep working only while it accepts the value that they were created with.
fix: |
  Add the new value beside the old one. Remove the old one in a later change, when nothing uses it.
unless: |
  Nothing that is running was created with the old value.
sources:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#serviceaccount-token-volume-projection
  - https://kubernetes.io/docs/tasks/network/reconfigure-default-service-ip-ranges/
  - https://kubernetes.io/docs/tasks/administer-cluster/decrypt-data/
