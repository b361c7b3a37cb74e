# Virtual machines. Where a program takes a numeric ID, `--var` can supply the name of its node.

qm, pct:
  source: qm.1-synopsis.adoc of proxmox/pve-docs
  ignores: --timeout= --skiplock=
  subcommands:
    reboot: { does: reboots <operands> }
    reset: { does: resets <operands> }
    shutdown: { does: shuts down <operands> and waits, ignores: --forceStop= --keepActive= }
    stop: { does: powers off <operands>, ignores: --keepActive= --overrule-shutdown= }
    start: { does: starts <operands> }
    list, status, config, pending, listsnapshot: { ignores: any }
    wait: { slow: true, ignores: any }
    snapshot, resize, disk resize: { does: changes nothing in the cluster, ignores: any }
    set: { does: changes nothing in the cluster, ignores: --onboot= --startup= --description= --tags= --protection= }
  examples:
    qm shutdown 104 --timeout 60: shuts down 104 and waits
    qm set 104 --onboot 1: changes nothing in the cluster
    qm set 104 --memory 1024: unknown

pvesh:
  source: pvesh(1) in https://github.com/proxmox/pve-docs/tree/e5010dc, with the operations of qm
  subcommands:
    get, ls: { calls: query, ignores: any }
    create:
      ignores: --timeout= --output-format=
      subcommands:
        /nodes/*/*/<name>/status/reboot: { does: reboots <name> }
        /nodes/*/*/<name>/status/reset: { does: resets <name> }
        /nodes/*/*/<name>/status/shutdown: { does: shuts down <name> }
        /nodes/*/*/<name>/status/stop: { does: powers off <name> }
        /nodes/*/*/<name>/status/start: { does: starts <name> }
  examples:
    pvesh get /cluster/resources --type vm: { calls: [query] }
    pvesh create /nodes/pve/qemu/104/status/reboot: reboots 104

virsh:
  source: virsh(1) of libvirt 9.0
  ignores: -c= --connect= -q --quiet -r --readonly
  subcommands:
    reboot: { does: reboots <operands>, ignores: --mode= }
    reset: { does: resets <operands> }
    shutdown: { does: shuts down <operands>, ignores: --mode= }
    destroy: { does: powers off <operands>, ignores: --graceful --remove-logs }
    start: { does: starts <operands> }
    list, domstate, dominfo, domifaddr, domblklist, dumpxml, snapshot-list, net-list, net-dhcp-leases, version: { ignores: any }
  examples:
    virsh -c qemu:///system destroy worker-1: powers off worker-1
    virsh suspend worker-1: unknown

govc:
  source: govc/USAGE.md of vmware/govmomi
  singleDash: true
  ignores: -u= -k -dc= -json
  subcommands:
    vm.power:
      unknown: true
      ignores: -force
      options:
        -r: { does: reboots <operands> }
        -reset: { does: resets <operands> }
        -s: { does: shuts down <operands> }
        -off: { does: powers off <operands> }
        -on: { does: starts <operands> }
    about, ls, find, vm.info, vm.ip, host.info: { calls: query, ignores: any }
  examples:
    govc vm.power -off=true /dc/vm/worker-1: powers off /dc/vm/worker-1
    govc vm.power -off=false worker-1: unknown

vim-cmd:
  source: published scripts and notes of its users, and the operations of VirtualMachine in the vSphere API
  subcommands:
    vmsvc/power.reboot: { does: reboots <operands> }
    vmsvc/power.reset: { does: resets <operands> }
    vmsvc/power.shutdown: { does: shuts down <operands> }
    vmsvc/power.off: { does: powers off <operands> }
    vmsvc/power.on: { does: starts <operands> }
    vmsvc/getallvms, vmsvc/power.getstate, vmsvc/get.summary, vmsvc/get.guest, vmsvc/get.config: {}
  examples:
    vim-cmd vmsvc/power.reset 12: resets 12

esxcli:
  source: published scripts of its users
  subcommands:
    vm process kill: { does: powers off <--world-id>, ignores: --type= --world-id= }
    vm process list: {}
  examples:
    esxcli vm process kill --type=force --world-id=2099: powers off 2099

xe:
  source: the CLI reference in https://github.com/xcp-ng/xcp-ng-org/tree/3f64fda
  noDashes: true
  ignores: --vm= --uuid= --name-label=
  subcommands:
    vm-reboot:
      does: reboots <--vm> <--uuid> <--name-label>
      options:
        --force: { does: resets <--vm> <--uuid> <--name-label> }
    vm-shutdown:
      does: shuts down <--vm> <--uuid> <--name-label>
      options:
        --force: { does: powers off <--vm> <--uuid> <--name-label> }
    vm-start: { does: starts <--vm> <--uuid> <--name-label>, ignores: --on= }
    '*-list, *-param-get': { calls: query, ignores: any }
  examples:
    xe vm-reboot vm=worker-1 force=true: resets worker-1
    xe vm-reboot power-state=running --multiple: unknown
    xe vm-list name-label=worker-1 --minimal: { calls: [query] }

VBoxManage, vboxmanage:
  source: a published copy of the usage of VBoxManage 7
  subcommands:
    controlvm <name>:
      subcommands:
        reboot: { does: reboots <name> }
        reset: { does: resets <name> }
        acpipowerbutton, shutdown: { does: shuts down <name> }
        poweroff: { does: powers off <name> }
    startvm: { does: starts <operands>, ignores: --type= }
    list, showvminfo: { ignores: any }
  examples:
    VBoxManage controlvm worker-1 acpipowerbutton: shuts down worker-1
    VBoxManage controlvm worker-1 pause: unknown

virtctl:
  source: https://docs.redhat.com/en/documentation/red_hat_openshift_virtualization/4.21/administer-virt_vm_management_commands
  ignores: -n= --namespace= --context= --kubeconfig=
  subcommands:
    restart: { does: reboots <operands>, ignores: --force --grace-period= }
    stop:
      does: shuts down <operands>
      ignores: --grace-period=
      options:
        --force: { does: powers off <operands> }
    start: { does: starts <operands> }
    version: { calls: query, ignores: any }
  examples:
    virtctl -n machines stop worker-1 --grace-period 0 --force: powers off worker-1

multipass:
  source: https://canonical.com/multipass/docs/restart-command, stop-command and start-command
  ignores: -v --verbose --timeout=
  subcommands:
    restart: { does: reboots <operands> }
    stop:
      does: shuts down <operands or its default> and waits
      options:
        -f, --force: { does: powers off <operands or its default> }
    start: { does: starts <operands> }
    list, ls, info, version: { ignores: any }
  examples:
    multipass restart worker-1: reboots worker-1
    multipass stop --all: unknown

# `up` may also create a machine.
vagrant:
  source: https://developer.hashicorp.com/vagrant/docs/cli/reload, halt and destroy
  ignores: --no-provision
  subcommands:
    reload:
      does: reboots <operands or its default>
      options:
        -f, --force: { does: resets <operands or its default> }
    halt:
      does: shuts down <operands or its default> and waits
      options:
        -f, --force: { does: powers off <operands or its default> }
    destroy: { does: deletes <operands or its default>, ignores: -f --force }
    up: { does: starts <operands> }
    status, global-status, ssh-config, version: { ignores: any }
  examples:
    vagrant destroy -f worker-1: deletes worker-1

incus, lxc:
  source: incus-restart(1) and incus-stop(1) of Incus 6.0, which took its command line from LXD
  ignores: --timeout= --project= -q --quiet -v --verbose
  subcommands:
    restart:
      does: reboots <operands>
      options:
        -f, --force: { does: resets <operands> }
    stop:
      does: shuts down <operands> and waits
      options:
        -f, --force: { does: powers off <operands> }
    start: { does: starts <operands> }
    list, info: { ignores: any }
  examples:
    incus restart --force worker-1: resets worker-1
