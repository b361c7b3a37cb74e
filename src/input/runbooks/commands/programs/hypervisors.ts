/** The power commands of virtual machines. */
import { always, defineProgram, INERT, type Program, READ_ONLY, type Subcommand, UNKNOWN } from '../program.js';
import { DELETE, onMachines, POWER_OFF, POWER_ON, powerCommand, REBOOT, REQUEST_SHUTDOWN, RESET, SHUT_DOWN } from './power.js';

/** qm and pct (proxmox/pve-docs `qm.1-synopsis.adoc`). They take a numeric ID, for which `--var` can supply a node's name. */
export const proxmox: Program = defineProgram({
  irrelevant: 'timeout= skiplock=',
  readOnly: 'list, status, config, pending, listsnapshot',
  inert: 'snapshot, resize, disk resize',
  subcommands: {
    set: { irrelevant: 'onboot= startup= description= tags= protection=', read: () => INERT },
    reboot: powerCommand(REBOOT),
    reset: powerCommand(RESET),
    shutdown: powerCommand(SHUT_DOWN, { irrelevant: 'forceStop= keepActive=' }),
    stop: powerCommand(POWER_OFF, { irrelevant: 'keepActive= overrule-shutdown=' }),
    start: powerCommand(POWER_ON),
    wait: always({ ...READ_ONLY, immediate: false }),
  },
});

/** virsh(1) of libvirt 9.0 */
export const virsh: Program = defineProgram({
  irrelevant: 'c|connect= q|quiet',
  readOnly: 'list, domstate, dominfo, domifaddr, domblklist, dumpxml, snapshot-list, net-list, net-dhcp-leases, version',
  subcommands: {
    reboot: powerCommand(REBOOT, { irrelevant: 'mode=' }),
    reset: powerCommand(RESET),
    shutdown: powerCommand(REQUEST_SHUTDOWN, { irrelevant: 'mode=' }),
    destroy: powerCommand(POWER_OFF, { irrelevant: 'graceful remove-logs' }),
    start: powerCommand(POWER_ON),
  },
});

const GOVC_OPERATIONS = { r: REBOOT, reset: RESET, s: REQUEST_SHUTDOWN, off: POWER_OFF, on: POWER_ON };

const readGovc = defineProgram({
  irrelevant: 'u= k dc= json',
  readOnly: 'about, ls, find, vm.info, vm.ip, host.info',
  subcommands: {
    'vm.power': {
      modelled: Object.keys(GOVC_OPERATIONS).join(' '),
      irrelevant: 'force',
      read({ operands, has }) {
        const [, document] = Object.entries(GOVC_OPERATIONS).find(([flag]) => has(flag)) ?? [];
        return document ? onMachines(operands, document) : UNKNOWN;
      },
    },
  },
});

/** vmware/govmomi `govc/USAGE.md`. Its long options have one dash. */
export const govc: Program = (args, command) =>
  readGovc(
    args.map((word) => word.replace(/^-(?=\w)/, '--')),
    command,
  );

const stop: Subcommand = { modelled: 'f|force', read: ({ operands, has }) => onMachines(operands, has('force') ? POWER_OFF : SHUT_DOWN) };

/** https://canonical.com/multipass/docs/restart-command, stop-command and start-command */
export const multipass: Program = defineProgram({
  irrelevant: 'v|verbose timeout=',
  readOnly: 'list, ls, info, version',
  subcommands: {
    restart: powerCommand(REBOOT),
    stop,
    start: powerCommand(POWER_ON),
  },
});

/** hetznercloud/cli `internal/cmd/server` */
export const hcloud: Program = defineProgram({
  irrelevant: 'context= quiet',
  readOnly: 'server list, server describe, server ip, context list, version',
  subcommands: {
    'server reboot': powerCommand(REBOOT),
    'server reset': powerCommand(RESET),
    'server shutdown': powerCommand(REQUEST_SHUTDOWN),
    'server poweroff': powerCommand(POWER_OFF),
    'server delete': powerCommand(DELETE),
    'server poweron': powerCommand(POWER_ON),
  },
});

const restart: Subcommand = { modelled: 'f|force', read: ({ operands, has }) => onMachines(operands, has('force') ? RESET : REBOOT) };

/** https://developer.hashicorp.com/vagrant/docs/cli/reload, halt and destroy. `up` may also create a machine. */
export const vagrant: Program = defineProgram({
  irrelevant: 'no-provision',
  readOnly: 'status, global-status, ssh-config, version',
  subcommands: { reload: restart, halt: stop, destroy: powerCommand(DELETE, { irrelevant: 'f|force' }), up: powerCommand(POWER_ON) },
});

/** incus-restart(1) and incus-stop(1) of Incus 6.0, which took its command line from LXD */
export const incus: Program = defineProgram({
  irrelevant: 'timeout= project= q|quiet v|verbose',
  readOnly: 'list, info',
  subcommands: { restart, stop, start: powerCommand(POWER_ON) },
});
