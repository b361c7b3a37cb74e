doctl:
  source: commands/droplet_actions.go and kubernetes.go of digitalocean/doctl, and https://docs.digitalocean.com/reference/doctl
  ignores: -t= --access-token= -u= --api-url= -c= --config= --context= -o= --output=
  subcommands:
    compute droplet-action:
      ignores: --wait --format= --no-header
      subcommands:
        reboot: { does: reboots <operands> }
        power-cycle: { does: resets <operands> }
        shutdown: { does: shuts down <operands> }
        power-off: { does: powers off <operands> }
        power-on: { does: starts <operands> }
        rebuild: { does: reimages <operands>, ignores: --image= }
        get: { calls: query, ignores: any }
    compute droplet delete: { does: deletes <operands>, ignores: -f --force }
    compute droplet list, compute droplet get: { calls: query, ignores: any }
    kubernetes, k8s:
      subcommands:
        cluster get, cluster list, cluster get-upgrades, cluster node-pool list, options: { calls: query, ignores: any }
        cluster kubeconfig: { does: changes nothing in the cluster, ignores: any }
    auth: { does: changes nothing in the cluster, ignores: any }
  examples:
    doctl compute droplet-action power-cycle 4711 --wait: resets 4711
    doctl k8s cluster list: { calls: [query] }
