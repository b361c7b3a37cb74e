severity: warning
meaning: advice
confidence: high
for: { host: host }
when: >-
  host.action != "disconnect" &&
  host.unattendedUpgrades && !("stops-automatic-upgrades" in host.effectsBefore)
say: >-
  unattended upgrades may change or reboot {{host.count == 1 ? host.node : plural(host.count, "node")}} during step
  {{host.step}}
identity: '{{host.count == 1 ? host.node + " upgrades its packages" : plural(host.count, "node") + " upgrade their"}} {{host.step}}'
blame:
  host.unattendedUpgrades: 'unattended upgrades are enabled'
  host: "stopped here"
why: |
  Unattended upgrades are enabled on nodes under maintenance. apt and dnf timers run at boot and at the same hour on
  every node. They can restart services, reboot again, or install versions that you did not test on the first node. On 8
  March 2023, such an upgrade disconnected more than half of Datadog's nodes across all regions within an hour.
fix: |
  Run `systemctl stop apt-daily.timer apt-daily-upgrade.timer` (or stop dnf-automatic.timer) for the window, and install
  packages in a plan step. At other times, stagger the timers by zone.
unless: |
  An earlier command stops the timers, or automatic updates are disabled or known to restart nothing.
sources:
  - https://www.datadoghq.com/blog/2023-03-08-multiregion-infrastructure-connectivity-issue/
  - https://www.datadoghq.com/blog/engineering/2023-03-08-deep-dive-into-platform-level-impact/
