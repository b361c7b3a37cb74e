/** Modules that power the machines of nodes. */
import { machineOfController, powerChange, type PowerVerb } from '../../../../model/power.js';
import { lookUp } from '../../../../model/values.js';
import { powerStep } from '../../commands/resolve/power.js';
import { namedNodes } from '../../groups.js';
import { resolveMachine } from '../../hosts.js';
import { isYes, listOf, textOf } from '../jinja/values.js';
import { nodeByAlias } from '../node-names.js';
import type { Project } from '../project.js';
import { hostVariables } from '../variables.js';
import { type Call, NOTHING, type Outcome } from './call.js';

interface PowerModule {
  /** The arguments that name the machine, or with `controller` its management controller. */
  readonly machine: readonly string[];
  readonly controller?: true;
  /** The argument that selects the operation. By default it is `state`. */
  readonly operation?: string;
  /** The only other arguments that a task may have, if the module can do more than its verbs say. */
  readonly ignores?: string;
  readonly verbs: Readonly<Record<string, PowerVerb>>;
}

const GUEST: PowerModule = {
  machine: ['name'],
  verbs: {
    'powered-on': 'starts',
    'powered-off': 'powers off',
    'shutdown-guest': 'shuts down',
    'reboot-guest': 'reboots',
    restarted: 'resets',
  },
};
const RESET_TYPES: PowerModule['verbs'] = {
  On: 'starts',
  ForceOff: 'powers off',
  ForceRestart: 'resets',
  GracefulRestart: 'reboots',
  GracefulShutdown: 'shuts down',
};
const REDFISH_LOGIN = 'username password auth_token timeout';
const REDFISH_COMMANDS = Object.fromEntries(Object.entries(RESET_TYPES).map(([type, verb]) => [`Power${type}`, verb]));

/** From the modules' sources in Ansible 7.7. None of them is taken to wait until the guest has booted. */
const MODULES: Readonly<Record<string, PowerModule>> = {
  proxmox_kvm: { machine: ['name', 'vmid'], verbs: { started: 'starts', stopped: 'shuts down and waits', restarted: 'reboots' } },
  wakeonlan: { machine: ['mac'], verbs: { '': 'starts' } },
  virt: { machine: ['name'], verbs: { running: 'starts', shutdown: 'shuts down', destroyed: 'powers off' } },
  vmware_guest_powerstate: GUEST,
  xenserver_guest_powerstate: GUEST,
  ipmi_power: {
    machine: ['name'],
    controller: true,
    ignores: 'port user password key timeout',
    verbs: { on: 'starts', off: 'powers off', shutdown: 'shuts down', reset: 'resets', boot: 'resets' },
  },
  redfish_command: {
    machine: ['baseuri'],
    controller: true,
    operation: 'command',
    ignores: `${REDFISH_LOGIN} category`,
    verbs: { ...REDFISH_COMMANDS, PowerReboot: 'reboots' },
  },
  redfish_powerstate: {
    machine: ['baseuri'],
    controller: true,
    operation: 'reset_type',
    ignores: `${REDFISH_LOGIN} validate_certs ca_path`,
    verbs: { ...RESET_TYPES, PowerCycle: 'resets' },
  },
  hpilo_boot: {
    machine: ['host'],
    controller: true,
    ignores: 'login password force ssl_version',
    verbs: { poweroff: 'powers off', force: 'resets' },
  },
  ec2_instance: {
    machine: ['instance_ids'],
    ignores: 'region profile wait wait_timeout',
    verbs: {
      running: 'starts',
      started: 'starts',
      stopped: 'shuts down',
      rebooted: 'reboots',
      restarted: 'reboots',
      terminated: 'terminates',
      absent: 'terminates',
    },
  },
  hcloud_server: {
    machine: ['name', 'id'],
    ignores: 'api_token',
    verbs: { stopped: 'powers off', restarted: 'resets', absent: 'deletes' },
  },
  server_action: { machine: ['server'], operation: 'action', verbs: { start: 'starts', stop: 'shuts down' } },
};

const MACHINE_ID = /(?:^|_)(?:vm_?id|mac(?:_addr(?:ess)?)?)$/;

/** The nodes by the IDs and MAC addresses of their machines, from host variables such as `vmid`. Ambiguous ones are left out. */
export function machinesById(project: Project, folder: string): Map<string, string> {
  const pairs = [...project.inventory.hosts.keys()].flatMap((host) => {
    const variables = hostVariables(project, folder, host);
    const node = nodeByAlias(project.context.inventory, host, variables);
    return Object.keys(variables).flatMap((key) => (MACHINE_ID.test(key) ? { id: textOf(variables[key]), node } : []));
  });
  const nodes = new Map<string, string | undefined>();
  for (const { id, node } of pairs) nodes.set(id, nodes.has(id) && nodes.get(id) !== node ? undefined : node);
  return new Map([...nodes].flatMap(([id, node]) => (node === undefined ? [] : [[id, node] as const])));
}

function operationOf({ task, args }: Call, { operation = 'state' }: PowerModule): string {
  // The other categories of redfish_command have commands of the same names.
  if (textOf(args()['category'] ?? 'Systems') !== 'Systems') return 'other';
  // hpilo_boot then reboots a running server in every state.
  return task.module === 'hpilo_boot' && isYes(args()['force']) ? 'force' : listOf(args()[operation]).map(textOf).join();
}

/** Whether an argument may make the module change something else, or act on other machines. */
function hasOtherArguments({ args }: Call, { machine, operation = 'state', ignores }: PowerModule): boolean {
  const known = [...machine, operation, ...(ignores?.split(' ') ?? [])];
  return ignores !== undefined && Object.keys(args()).some((key) => !known.includes(key));
}

function machinesOf({ args, run }: Call, { machine, controller }: PowerModule): readonly string[] {
  const { inventory } = run.context;
  const candidates = machine.map((key) => listOf(args()[key]).map(textOf));
  const nodeOf = (name: string): string => run.machines.get(name) ?? (controller ? machineOfController(name) : name);
  const lists = candidates.map((names) => names.map(nodeOf));
  return lists.find((names) => names.length > 0 && names.every((name) => inventory && resolveMachine(inventory, name))) ?? [];
}

/** Undefined for any other module, state or machine. */
export function powerMachine(call: Call): Outcome | undefined {
  const { task, run, at } = call;
  const module = lookUp(MODULES, task.module);
  const verb = module && lookUp(module.verbs, operationOf(call, module));
  if (!verb || hasOtherArguments(call, module)) return undefined;
  const machines = machinesOf(call, module);
  const document = machines.length > 0 ? powerStep({ machines, ...powerChange(verb) }, run.context.inventory!) : undefined;
  if (!document) return undefined;
  const nodes = namedNodes(document).filter((node) => verb !== 'starts' || run.stopped.delete(node));
  return nodes.length > 0 ? { steps: [{ at, document: { ...document, nodes } }] } : NOTHING;
}
