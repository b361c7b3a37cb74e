severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "pod-network"
say: >-
  pod traffic between nodes {{outage.certainty == "possible" ? "may fail" : "fails"}} {{outage.endless ? "from " +
  clock(outage.from) + " until the routes are restored" : timespan(outage.from, outage.to, outage.times, outage.longest)}}
identity: >-
  {{outage.certainty == "possible" ? "may not" : "do not"}} {{outage.endless ? "from " + clock(outage.from) + " until the routes" :
  between(outage.from, outage.to, outage.times, outage.longest)}}
why: |
  The pod network loses its routes. Nodes learn routes to other nodes' pods from route reflectors, which are selected by
  label. If a step removes that label, all peerings are deleted and each node can reach only its own pods. DNS, Services
  and webhooks fail too, which makes recovery from inside the cluster difficult.
fix: |
  Before the step, select route reflectors by a label that the step preserves, preferably your own. Prepare a `kubectl
  label` command to restore the label, and node access that does not depend on pods.
unless: |
  The cluster uses a full node-to-node mesh, or the inventory lists no route reflectors.
sources:
  - https://www.reddit.com/r/RedditEng/comments/11xx5o0/
  - https://docs.tigera.io/calico/latest/networking/configuring/bgp
