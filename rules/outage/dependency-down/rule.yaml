severity: outage.severity
meaning: harm
confidence: medium
for: { outage: outage }
when: outage.kind == "dependency-down"
say: >-
  {{outage.target}} {{outage.many ? "are" : "is"}} unavailable
  {{outage.endless ? "from " + clock(outage.from) : timespan(outage.from, outage.to, outage.times, outage.longest)}}:
  {{outage.many ? "for one of them, " : ""}}{{outage.reason}}{{outage.dependents == "" ? "" : "; " + outage.dependents}}
identity: '{{outage.target}} {{outage.hangs ? "when/stop" : "when/run"}}'
why: |
  A node, server, pod or object is gone while something needs it. The need is declared with dependsOn, or a volume, variable or
  argument holds the address. Running pods then fail, and pods that need it to stop stay Terminating, which blocks a
  drain. A volume on Ceph or NFS cannot be unmounted without its storage, which can also make a shutdown hang. An address that merely occurs in a value gives at most a warning.
fix:
  - when: outage.hangs
    say: Stop the workloads that need it first, and wait until their pods are gone.
  - when: '!outage.hangs && !("object-deleted" in outage.causes)'
    say: Stop the workloads that need it first, or give them an address that fails over.
  - causes: [object-deleted]
    say: Keep the object until no workload needs it.
unless: |
  The workload tolerates the downtime, or does not use the address.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#nfs
  - https://github.com/siderolabs/talos/issues/10174
  - https://github.com/rook/rook/issues/2517
