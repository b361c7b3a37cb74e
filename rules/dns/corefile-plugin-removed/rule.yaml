severity: error
confidence: high
for: { upgrade: upgrade, dns: dns }
when: >-
  upgrade.component == "coredns" && (upgrade.to.atLeast("1.5.0") && "proxy" in dns.plugins || upgrade.to.atLeast("1.7.0") &&
  dns.plugins.exists(word, word in ["federation", "resyncperiod", "upstream"]) ||
  upgrade.to.atLeast("1.8.0") && dns.transferOption && upgrade.from.olderThan("1.8.0"))
say: >-
  CoreDNS {{upgrade.to}} fails to start with this Corefile: it does not support {{dns.plugins.filter(word, word ==
  "proxy" || upgrade.to.atLeast("1.7.0") && word in ["federation", "resyncperiod", "upstream"] ||
  upgrade.to.atLeast("1.8.0") && word == "transfer" && dns.transferOption &&
  upgrade.from.olderThan("1.8.0")).join(" nor ")}} as configured
identity: >-
  {{upgrade.to}} {{dns.plugins.filter(word, word == "proxy" || upgrade.to.atLeast("1.7.0") && word in ["federation", "resyncperiod",
  "upstream"] || upgrade.to.atLeast("1.8.0") && word == "transfer" && upgrade.from.olderThan("1.8.0")).join(" nor ")}}
blame:
  dns.plugins: 'uses a removed plugin or option'
  upgrade: 'removes support for it'
why: |
  The Corefile uses a plugin or option that the new CoreDNS removed. Version 1.5.0 removed proxy. Version 1.7.0 removed
  federation, resyncperiod and upstream. In 1.8.0, transfer changed from an option to a plugin. New pods exit
  immediately. Depending on the update strategy, the rollout stalls or DNS fails across the cluster.
fix:
  - when: '"proxy" in dns.plugins'
    say: Replace proxy with forward.
  - when: '"federation" in dns.plugins || "resyncperiod" in dns.plugins || "upstream" in dns.plugins'
    say: Delete removed options.
  - when: dns.transferOption && upgrade.to.atLeast("1.8.0")
    say: Move transfer to its own block.
  - Validate the file for the target version with corefile-tool.
unless: |
  kubeadm migrates the Corefile itself when it upgrades CoreDNS.
sources:
  - https://coredns.io/2019/04/06/coredns-1.5.0-release/
  - https://coredns.io/2020/06/15/coredns-1.7.0-release/
  - https://coredns.io/2020/10/22/coredns-1.8.0-release/
  - https://github.com/coredns/corefile-migration
