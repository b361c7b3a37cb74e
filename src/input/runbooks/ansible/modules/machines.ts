/** Modules that power the virtual machines of nodes. */
import { lookUp } from '../../../../model/values.js';
import { POWER_OFF, POWER_ON, REBOOT, REQUEST_SHUTDOWN, RESET, SHUT_DOWN } from '../../commands/programs/power.js';
import { resolveHost } from '../../hosts.js';
import type { StepDocument } from '../../../../model/step-document.js';
import { textOf } from '../jinja/values.js';
import { nodeByAlias } from '../node-names.js';
import type { Project } from '../project.js';
import { hostVariables } from '../variables.js';
import { type Call, NOTHING, type Outcome } from './call.js';

/** By the values of `state`, from the modules' sources in Ansible 7.7. None of them waits for the guest to boot. */
const STATES: Readonly<Record<string, Readonly<Record<string, StepDocument>>>> = {
  proxmox_kvm: { started: POWER_ON, stopped: SHUT_DOWN, restarted: REBOOT },
  wakeonlan: { '': POWER_ON },
  virt: { running: POWER_ON, shutdown: REQUEST_SHUTDOWN, destroyed: POWER_OFF },
  vmware_guest_powerstate: {
    'powered-on': POWER_ON,
    'powered-off': POWER_OFF,
    'shutdown-guest': REQUEST_SHUTDOWN,
    'reboot-guest': REBOOT,
    restarted: RESET,
  },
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

function power({ run: { stopped }, at }: Call, node: string, document: StepDocument): Outcome {
  if (document.action === 'start' && !stopped.delete(node)) return NOTHING;
  return { steps: [{ at, document: { ...document, nodes: [node] } }] };
}

/** Undefined for any other module, state or machine. */
export function powerMachine(call: Call): Outcome | undefined {
  const states = lookUp(STATES, call.task.module);
  if (!states) return undefined;
  const { name, vmid, mac, state = '' } = call.args();
  const node = resolveHost(call.run.context.inventory, textOf(name)) ?? call.run.machines.get(textOf(vmid ?? mac));
  const document = lookUp(states, textOf(state));
  return node === undefined || !document ? undefined : power(call, node, document);
}
