severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "client-disconnected"
say: >-
  {{outage.target}} {{outage.certainty == "possible" ? "may lose" : "will lose"}} the API {{outage.endless ? "from " +
  clock(outage.from) + " on" : timespan(outage.from, outage.to, outage.times, outage.longest)}}: {{outage.reason}}
identity: '{{outage.target}}'
why: |
  The API is available, but not at the address that these clients use. A node's own address leads to one API server. So
  does a virtual IP with no proxy behind it, and keepalived moves that only if a failed check releases it or lowers the
  holder's priority below that of a host that preempts. A client without the API acts on stale data, loses its leases
  and cannot restart. If it is the CNI agent, new pods get no network. Pods use the Service default/kubernetes, which
  bypasses the load balancer and leads to the addresses that the API servers advertise.
fix:
  - when: '!("address-kept" in outage.causes)'
    say: Point the client at a load balancer or a local proxy before the change.
  - causes: [address-kept]
    say: >-
      For a virtual IP, track a script that checks the local API server, and give it no weight, so that its failure
      releases the address.
unless: |
  Up to a minute is informational, and an outage that ends is a warning. Kubelets and kube-proxy with their own endpoint
  are reported by outage/node-not-ready and outage/service-routing-stale. If the Service default/kubernetes leads to no
  API server for 8s or more, that is an error.
sources:
  - https://github.com/kubernetes-sigs/kubespray/issues/12623
  - https://github.com/lablabs/ansible-role-rke2/issues/60
  - https://github.com/acassen/keepalived/blob/master/doc/man/man5/keepalived.conf.5.in
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/controlplane/reconcilers/lease.go
