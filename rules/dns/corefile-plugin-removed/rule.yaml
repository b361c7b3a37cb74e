severity: error
meaning: harm
confidence: high
for: { change: publishedChange, dns: dns }
when: change.rule == "dns/corefile-plugin-removed"
say: >-
  CoreDNS {{change.to}} fails to start with this Corefile: it does not support {{change.objects.join(" nor ")}} as configured
identity: '{{change.to}} {{dns.plugins.filter(word, word in change.objects).join(" nor ")}}'
blame:
  dns.plugins: 'uses a removed plugin or option'
  change.to: 'removes support for it'
why: |
  The Corefile uses a plugin or option that the new CoreDNS removed. Version 1.5.0 removed proxy. Version 1.7.0 removed
  federation, resyncperiod and upstream. In 1.8.0, transfer changed from an option to a plugin. New pods exit
  immediately. Depending on the update strategy, the rollout stalls or DNS fails across the cluster.
fix:
  - when: '"proxy" in change.objects'
    say: Replace proxy with forward.
  - when: change.objects.exists(word, word in ["federation", "resyncperiod", "upstream"])
    say: Delete removed options.
  - when: '"transfer" in change.objects'
    say: Move transfer to its own block.
  - Validate the file for the target version with corefile-tool.
unless: |
  kubeadm migrates the Corefile itself when it upgrades CoreDNS.
sources:
  - https://coredns.io/2019/04/06/coredns-1.5.0-release/
  - https://coredns.io/2020/06/15/coredns-1.7.0-release/
  - https://coredns.io/2020/10/22/coredns-1.8.0-release/
  - https://github.com/coredns/corefile-migration
