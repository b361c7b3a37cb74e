linode-cli:
  source: https://techdocs.akamai.com/linode-api/reference/post-reboot-linode-instance, the other operations there, and published scripts
  ignores: --text --json --no-headers --format= --as-user=
  subcommands:
    linodes reboot: { does: reboots <operands> }
    linodes shutdown: { does: shuts down <operands> }
    linodes boot: { does: starts <operands> }
    linodes delete: { does: deletes <operands> }
    linodes rebuild: { does: reimages <operands>, ignores: --image= --root_pass= --authorized_keys= }
    linodes list, linodes view: { calls: query, ignores: any }
  examples:
    linode-cli linodes reboot 123: reboots 123
