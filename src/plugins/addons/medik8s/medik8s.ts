/** Follows medik8s/node-maintenance-operator (`internal/controller/nodemaintenance_controller.go`). `steps.ts` makes steps of this. */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import type { Lock } from '../../../kubernetes/work-controllers.js';
import type { Inventory } from '../../../model/inventory.js';
import { type FieldDeclarations, placeOfPath, qualifiedName, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { textAt } from '../../../model/values.js';

/** The operator had the second group before it moved from KubeVirt to medik8s. */
export const GROUPS: readonly string[] = ['nodemaintenance.medik8s.io', 'nodemaintenance.kubevirt.io'];
export const KIND = 'NodeMaintenance';
export const NODE_NAME = 'spec.nodeName';
export const CONTROLLER = 'node-maintenance-operator-controller-manager';

/** `api/v1beta1/nodemaintenance_types.go` */
export const FIELDS: FieldDeclarations = { spec: { modelled: 'nodeName', irrelevant: 'reason' } };

export const MAINTENANCES: ResourceRequest = {
  group: GROUPS[0]!,
  kind: KIND,
  plural: 'nodemaintenances',
  paths: [NODE_NAME],
  fields: FIELDS,
  supplementary: true,
};

/** The operators of medik8s take the Lease `node-NAME` before they act on a node (medik8s/common `pkg/lease`). */
const HOLDER = 'spec.holderIdentity';
const OWN_IDENTITY = 'node-maintenance';
const LEASE_NAMESPACE = 'medik8s-leases';
const LEASES: ResourceRequest = {
  group: 'coordination.k8s.io',
  kind: 'Lease',
  paths: [HOLDER],
  when: (content) => textAt(content, 'metadata.namespace') === LEASE_NAMESPACE,
};

function lockOn(inventory: Inventory, nodes: readonly string[]): Lock | undefined {
  const names = new Set(nodes.map((node) => `node-${node}`));
  const leases = resourcesOf(inventory, LEASES).filter(({ namespace, name }) => namespace === LEASE_NAMESPACE && names.has(name));
  const held = leases.find(({ content }) => (textAt(content, HOLDER) || OWN_IDENTITY) !== OWN_IDENTITY);
  return held && { text: `${textAt(held.content, HOLDER)} holds the Lease ${qualifiedName(held)}`, place: placeOfPath(held, HOLDER) };
}

export const medik8s: Addon = {
  name: 'Node Maintenance Operator',
  requests: [MAINTENANCES],
  configurationKinds: [LEASES],
  maintenanceGroups: GROUPS,
  workController: { name: CONTROLLER, image: '/node-maintenance-operator', lockOn },
  detect: () => [],
};
