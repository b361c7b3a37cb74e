<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="premortem" tests="4" failures="3" errors="0" skipped="1">
  <testsuite name="patch-control-plane on prod-b" tests="4" failures="3" errors="0" skipped="1">
    <testcase classname="patch-control-plane on prod-b.outage/dns-resolution" name="DNS lookups fail on ~15 of 44 nodes, T+9m until kube-proxy is restarted; 2 of 3 lookups at peak" file="plan.yaml" line="10">
      <failure type="error" message="DNS lookups fail on ~15 of 44 nodes, T+9m until kube-proxy is restarted; 2 of 3 lookups at peak">DNS lookups fail on ~15 of 44 nodes, T+9m until kube-proxy is restarted; 2 of 3 lookups at peak
likely: with default values and typical durations; depends on timeout tunnel of k8s-api (not provided)
continues after the window closes at T+30m
worst case T+6m until restarted, all lookups: when every pod lands on cp-a
plan.yaml:10:18: T+1m stops abruptly: kube-proxy on ~15 nodes is stale
haproxy.cfg:4:3: T+1m06s keeps the client&#39;s side open [balancer/keeps-dead-connections]
nodes.json:3:45: T+1m06s cannot detect it [kube-proxy/dead-watch]
plan.yaml:20:15: T+9m two of the three endpoints in the stale rules are deleted
haproxy.cfg:4:3: haproxy keeps connections to a dead member open [balancer/keeps-dead-connections]
nodes.json:3:45: kube-proxy v1.19.3 cannot detect a dead watch [kube-proxy/dead-watch]
Fix (availability verified by simulation): restart kube-proxy on workers after steps 1 and 3 (adds 1m)</failure>
    </testcase>
    <testcase classname="patch-control-plane on prod-b.outage/node-not-ready" name="~15 of 44 nodes may be NotReady, T+1m46s to T+5m" file="nodes.json" line="4">
      <failure type="warning" message="~15 of 44 nodes may be NotReady, T+1m46s to T+5m">~15 of 44 nodes may be NotReady, T+1m46s to T+5m
possible: the plan does not rule it out; depends on timeout tunnel of k8s-api (not provided)
nodes.json:4:26: T+1m06s a write fails and the connection stays in the pool [kubelet/dead-connection-pool]
haproxy.cfg:4:3: haproxy keeps connections to a dead member open [balancer/keeps-dead-connections]
nodes.json:4:26: kubelet v1.19.3 can keep a closed connection in its pool (in 44 places) [kubelet/dead-connection-pool]</failure>
    </testcase>
    <testcase classname="patch-control-plane on prod-b.dns/replicas-on-control-plane" name="Both CoreDNS replicas run on nodes that this plan reboots" file="plan.yaml" line="16">
      <failure type="warning" message="Both CoreDNS replicas run on nodes that this plan reboots">Both CoreDNS replicas run on nodes that this plan reboots
plan.yaml:16:13: drained here
plan.yaml:18:28: and comes back here
fix: Spread CoreDNS over workers, with a topology spread constraint, before the first reboot</failure>
    </testcase>
    <testcase classname="patch-control-plane on prod-b.input/unknown" name="dns/too-few-replicas needs the number of CoreDNS replicas" file="nodes.json" line="2">
      <skipped message="dns/too-few-replicas needs the number of CoreDNS replicas"/>
    </testcase>
    <system-out>patch-control-plane on prod-b: DO NOT START: DNS lookups fail indefinitely (and 2 more). 1 error, 2 warnings; 4 of 4 plan steps simulated (all scenarios).</system-out>
  </testsuite>
</testsuites>
