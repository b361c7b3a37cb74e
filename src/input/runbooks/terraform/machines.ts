/** Single machines. Terraform neither drains their nodes nor waits for a new machine to become a Ready node. */
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { textAt } from '../../../model/values.js';
import { resolveHost, resolveInstance } from '../hosts.js';
import type { StepDocument } from '../../../model/step-document.js';
import type { ResourceChange } from './plan.js';
import { changesAny, has, matchesNoNode, type Outcome, type ResourceModel, unknownChanges } from './resource.js';
import { isAmong } from './values.js';

/** Attributes are separated by spaces. */
interface MachineSchema {
  readonly types: string;
  /** Changing one stops the machine and starts it again. */
  readonly restarts?: string;
  /** Changing one leaves the machine running. */
  readonly harmless?: string;
  /** The attribute that turns the machine on and off, and the step for each value. */
  readonly power?: { readonly attribute: string; readonly states: ReadonlyMap<unknown, StepDocument> };
}

/** This block configures Terraform, and not the machine. */
const TIMEOUTS = 'timeouts';
/** The attributes in which providers keep the host name or the address of a machine. */
const HOST_ATTRIBUTES =
  'private_dns computer_name hostname name label private_ip private_ip_address ipv4_address default_ipv4_address access_ip_v4';

/** A node with another instance ID is on another machine, even if it has the same name or address. */
function nodeOf({ before }: ResourceChange, inventory: Inventory): string | undefined {
  const byId = ['id', 'virtual_machine_id'].map((field) => resolveInstance(inventory, textAt(before, field) ?? '')).find(Boolean);
  const byHost = HOST_ATTRIBUTES.split(' ').flatMap((field) => resolveHost(inventory, textAt(before, field) ?? '') ?? []);
  const hasOtherId = (name: string): boolean => /\/i-\w+$/.test(findNode(inventory, name)?.providerID ?? '');
  return byId ?? resolveInstance(inventory, textAt(before, 'name') ?? '') ?? byHost.find((name) => !hasOtherId(name));
}

/** The steps of machines that are deleted, or replaced in the order of the actions. */
export function withoutDrain(
  { actions }: ResourceChange,
  nodes: readonly string[],
  added: readonly string[],
  inventory: Inventory,
): StepDocument[] {
  const role = nodes.some((name) => isControlPlane(findNode(inventory, name)!)) ? 'control-plane' : 'worker';
  return actions.flatMap((action): StepDocument[] => {
    if (action === 'delete') return [{ action: 'remove', mode: 'abrupt', nodes }];
    return added.length > 0 ? [{ action: 'add', role, nodes: added, async: true }] : [];
  });
}

/** `step` is undefined for a state that is unknown or not simulated. A new resource that keeps a machine running changes nothing. */
export function switchPower(change: ResourceChange, attribute: string, node: string | undefined, step: StepDocument | undefined): Outcome {
  const old = textAt(change.before, attribute);
  if (step?.['action'] === 'start' && (node === undefined || old === undefined || old === textAt(change.after, attribute))) return {};
  if (node === undefined) return { problems: [matchesNoNode(change, 'no node has the ID of its machine')] };
  return step ? { steps: [{ ...step, nodes: [node] }] } : { problems: unknownChanges({ ...change, changed: [attribute] }, '') };
}

function readMachine(change: ResourceChange, inventory: Inventory, { restarts = '', harmless = '', power }: MachineSchema): Outcome {
  const isHarmless = change.changed.every((path) => isAmong(path, `${TIMEOUTS} ${harmless}`));
  if (!has(change, 'delete') && isHarmless) return {};
  const node = nodeOf(change, inventory);
  if (node === undefined) return { problems: [matchesNoNode(change, 'no node has its ID, name or address')] };
  if (change.actions.join() === 'delete,create') return { steps: [{ action: 'replace', mode: 'abrupt', nodes: [node] }] };
  if (has(change, 'delete')) return { steps: withoutDrain(change, [node], [`${node}-new`], inventory) };
  const { steps, problems = [] }: Outcome =
    power && changesAny(change, power.attribute)
      ? switchPower(change, power.attribute, node, power.states.get(textAt(change.after, power.attribute)))
      : {};
  return {
    steps: steps ?? (changesAny(change, restarts) ? [{ action: 'reboot', nodes: [node] }] : []),
    problems: [...problems, ...unknownChanges(change, `${TIMEOUTS} ${harmless} ${restarts} ${power?.attribute ?? ''}`)],
  };
}

export const machineModel = (schema: MachineSchema): ResourceModel => ({
  types: schema.types,
  read: (change, { inventory }) => readMachine(change, inventory, schema),
});

/** The machines of clouds and hypervisors that have no platform. Which updates restart them is unknown, so those are reported. */
export const OTHER_MACHINES: ResourceModel = machineModel({
  types: `hcloud_server digitalocean_droplet linode_instance openstack_compute_instance_v2 vsphere_virtual_machine libvirt_domain
    proxmox_vm_qemu proxmox_virtual_environment_vm proxmox_virtual_environment_container proxmox_lxc oci_core_instance
    scaleway_instance_server vultr_instance equinix_metal_device exoscale_compute_instance alicloud_instance`,
});
