# The machines of clouds that have no plugin.

hcloud:
  source: internal/cmd/server of hetznercloud/cli
  ignores: --context= --quiet
  subcommands:
    server reboot: { does: reboots <operands> }
    server reset: { does: resets <operands> }
    server shutdown: { does: shuts down <operands> }
    server poweroff: { does: powers off <operands> }
    server poweron: { does: starts <operands> }
    server delete: { does: deletes <operands> }
    server rebuild: { does: reimages <operands>, ignores: --image= }
    server list, server describe, server ip, context list, version: { calls: query, ignores: any }
  examples:
    hcloud server delete worker-1 worker-2: deletes worker-1 worker-2

openstack:
  source: openstackclient/compute/v2/server.py of python-openstackclient 6.0
  ignores: --os-cloud= --os-region-name= --os-project-name= --os-compute-api-version=
  subcommands:
    server reboot:
      does: reboots <operands>
      ignores: --soft --wait
      options:
        --hard: { does: resets <operands> }
    server stop: { does: shuts down <operands>, ignores: --all-projects }
    server start: { does: starts <operands>, ignores: --all-projects }
    server delete: { does: deletes <operands>, ignores: --force --all-projects --wait }
    server rebuild: { does: reimages <operands>, ignores: --image= --key-name= --user-data= --property= --preserve-ephemeral --wait }
    server list, server show, image list, image show, flavor list, flavor show, volume list, volume show: { calls: query, ignores: any }
  examples:
    openstack server reboot --hard --wait worker-1: resets worker-1
    openstack server rebuild --image jammy worker-1: reimages worker-1
    openstack server show worker-1 -f value -c status: { calls: [query] }

# `k8s node reboot` and `replace` drain the node first.
scw:
  source: the usage in cmd/scw/testdata of https://github.com/scaleway/scaleway-cli/tree/1ad679221
  noDashes: true
  ignores: --zone= --region= -p= --profile= -o= --output= -w --wait
  subcommands:
    instance server, baremetal server:
      subcommands:
        reboot: { does: reboots <operands> }
        stop: { does: shuts down <operands> }
        start: { does: starts <operands> }
        delete, terminate: { does: deletes <operands>, ignores: --with-ip= --with-block= --with-volumes= --force-shutdown= }
        list, get: { calls: query, ignores: any }
    k8s node reboot, k8s node replace: { disrupts: has the provider drain and stop a node, on: <operands> }
    k8s * list, k8s * get: { calls: query, ignores: any }
  examples:
    scw instance server reboot 1f2e zone=fr-par-1: reboots 1f2e

vultr-cli:
  source: https://github.com/vultr/vultr-cli/blob/1c52558/cmd/instance/instance.go
  ignores: --config= -o= --output=
  subcommands:
    instance restart: { does: reboots <operands> }
    instance stop: { does: shuts down <operands> }
    instance start: { does: starts <operands> }
    instance delete: { does: deletes <operands> }
    instance reinstall: { does: reimages <operands> }
    instance list, instance get: { calls: query, ignores: any }
  examples:
    vultr-cli instance restart 1f2e: reboots 1f2e

oci:
  source: the operation InstanceAction in https://docs.oracle.com/en-us/iaas/tools, and published scripts of its users
  ignores: --profile= --region= --auth= --config-file= --output= --query=
  subcommands:
    compute instance:
      ignores: --instance-id= --wait-for-state=
      subcommands:
        action:
          unknown: true
          options:
            --action=:
              values:
                softreset: { does: reboots <--instance-id> }
                reset: { does: resets <--instance-id> }
                softstop: { does: shuts down <--instance-id> }
                stop: { does: powers off <--instance-id> }
                start: { does: starts <--instance-id> }
        terminate: { does: deletes <--instance-id>, ignores: --force --preserve-boot-volume= }
        list, get: { calls: query, ignores: any }
  examples:
    oci compute instance action --instance-id ocid1.a --action SOFTRESET: reboots ocid1.a
    oci compute instance action --instance-id ocid1.a --action SENDDIAGNOSTICINTERRUPT: unknown

ibmcloud:
  source: the reference of the VPC plug-in in IBM Cloud's documentation, and published runbooks for `ks worker`
  ignores: -f --force -q --quiet --output=
  subcommands:
    is instance-reboot: { does: reboots <operands>, ignores: --no-wait }
    is instance-reset: { does: resets <operands> }
    is instance-stop: { does: shuts down <operands>, ignores: --no-wait }
    is instance-start: { does: starts <operands> }
    is instance-delete: { does: deletes <operands> }
    ks worker:
      ignores: --cluster= --worker=
      subcommands:
        reboot:
          does: reboots <--worker>
          options:
            --hard: { does: resets <--worker> }
        reload: { does: reimages <--worker> }
        replace: { does: replaces <--worker> }
        ls, get: { calls: query, ignores: any }
    is instances, is instance: { calls: query }
  examples:
    ibmcloud ks worker reboot --cluster prod --worker kube-a --worker kube-b -f: reboots kube-a kube-b

civo:
  source: cmd/instance in https://github.com/civo/cli/tree/d5e359b
  ignores: --region= -y --yes -o= --output=
  subcommands:
    instance, instances:
      subcommands:
        soft-reboot: { does: reboots <operands> }
        reboot, hard-reboot: { does: resets <operands> }
        stop, shutdown: { does: shuts down <operands>, ignores: -w --wait }
        start, boot: { does: starts <operands> }
        remove, delete, destroy, rm: { does: deletes <operands> }
        ls, list, show, get: { calls: query, ignores: any }
  examples:
    civo instance reboot worker-1: resets worker-1

metal:
  source: docs/metal_device_*.md in https://github.com/equinix/metal-cli/tree/cb7a88a
  ignores: --config= --token= -o= --output=
  subcommands:
    device:
      options:
        -i, -d, --id=: {}
      subcommands:
        reboot: { does: reboots <--id> }
        stop: { does: shuts down <--id> }
        start: { does: starts <--id> }
        delete: { does: deletes <--id>, ignores: -f --force }
        reinstall: { does: reimages <--id>, ignores: -O= --operating-system= --preserve-data --deprovision-fast }
        get: { calls: query, ignores: any }
  examples:
    metal device reboot -i 1f2e: reboots 1f2e
    metal device reboot -i 1f2e 3d4c: unknown

# The first word is the profile.
maas:
  source: https://canonical.com/maas/docs/latest/reference/cli-reference/machine/
  noDashes: true
  ignores: -d --debug -k --insecure --comment=
  subcommands:
    '* machine power-off':
      does: powers off <operands>
      options:
        --stop_mode=: { values: { soft: { does: shuts down <operands> }, hard: {} } }
    '* machine power-on': { does: starts <operands> }
    '* machine release': { does: deletes <operands>, ignores: --erase= --secure_erase= --quick_erase= }
    '* machine read, * machine query-power-state, * machines read': { calls: query, ignores: any }
  examples:
    maas admin machine power-off abc123 stop_mode=soft: shuts down abc123
