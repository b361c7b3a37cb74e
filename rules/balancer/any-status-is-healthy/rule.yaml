severity: info
meaning: advice
confidence: medium
for: { balancer: balancer, stop: stop }
when: >-
  stop.balancer == balancer.name && balancer.monitored && balancer.anyStatus
say: >-
  the health check of {{balancer.name}} {{balancer.expects == "" ? "accepts any HTTP status, including 500 and 403" :
  "accepts errors: the response of a failing API server also satisfies `" + balancer.expects + "`"}}
identity: >-
  {{balancer.name}}'s
blame:
  balancer.anyStatus: '{{balancer.expects == "" ? "accepts any status" : "accepts status 500"}}'
  stop: "stopped here"
explains: [api-unavailable]
why: |
  The load balancer health check accepts error responses. It expects nothing, or text that an error contains too: the
  body of a failing /readyz has lines such as `[+]ping ok`. An API server that returns 500 (not ready) therefore stays
  in rotation.
fix: |
  Send GET /readyz and require status 200. Configure credentials or anonymous access for the check.
unless: |
  The check requires a specific status, or the plan stops no API server.
sources:
  - https://github.com/F5Networks/f5-appsvcs-extension/blob/main/schema/latest/as3-schema.json
  - https://kubernetes.io/docs/reference/using-api/health-checks/
  - https://techdocs.f5.com/en-us/bigip-16-0-0/big-ip-local-traffic-manager-monitors-reference/monitors-settings-reference.html
