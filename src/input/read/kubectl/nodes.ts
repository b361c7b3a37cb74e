import { ZONE_LABELS } from '../../../kubernetes/dependencies/node-groups.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import type { Node } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { token } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { isAddress } from '../join/addresses.js';
import { evidence } from '../../../model/remarks.js';
import { child, children, type Cursor, flag, originOf, placeAt, reportInvalidValue, strings, text, word } from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { type NamedObject, withName } from './objects.js';
import { nodeDetails } from './references/routes.js';
import type { Kind } from './kind.js';
import { trueSince } from './pod-start.js';
import { whole } from '../../../kubernetes/kept-fields.js';

const ROLE = 'node-role.kubernetes.io/';
/** Labels by which distributions mark a control plane without the usual one. */
const controlPlaneLabels = lazy(() => fromPlatforms(({ controlPlaneLabel }) => controlPlaneLabel));
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;
/** The lifecycle conditions of work that is under way (KEP-5683). `Drained` stays True until somebody clears it. */
const MAINTENANCE_CONDITIONS = ['MaintenanceInProgress', 'DrainInProgress', 'GracefulNodeShutdownInProgress'] as const;
const INFO = ['kubeletVersion', 'kernelVersion', 'containerRuntimeVersion', 'osImage', 'architecture'] as const;

/**
 * A Node object. NodeInfo's kubeProxyVersion is not read: it is the kubelet's own version
 * (https://github.com/kubernetes/kubernetes/issues/117756) and empty on new clusters.
 */
function readNode({ cursor, name, metadata }: NamedObject, draft: Draft): void {
  const uid = metadata.value.uid;
  if (typeof uid === 'string') draft.nodeUids.set(name, uid);
  const labels = strings(metadata, 'labels');
  const spec = child(cursor, 'spec');
  const status = child(cursor, 'status');
  const provider = spec?.value.providerID;
  const info = child(status, 'nodeInfo');
  const zone = ZONE_LABELS.find((label) => labels?.[label]);
  const roles = rolesOf(labels ?? {});
  if (roles.some((role) => role === 'control-plane' || role === 'master')) readKeeper(metadata, draft);
  const address = status && addressOf(status, name);
  const ready = status && readyOf(status);
  if (ready?.heard !== undefined && ready.heard > draft.heard) draft.heard = ready.heard;
  const since = trueSince(status?.value, 'Ready');
  if (!Number.isNaN(since)) draft.readySince.set(name, since);
  const swap = info && swapOf(info);
  const allocatable = status && quantities(status, 'allocatable');
  // Fields are assigned one by one: with ten thousand nodes, spreads and computed keys would take most of the time.
  const node: Unfinished = { name };
  if (roles.length > 0) node.roles = roles;
  if (zone !== undefined) node.zone = labels![zone]!;
  if (address) node.internalIP = address.value;
  if (typeof provider === 'string' && provider !== '') node.providerID = provider;
  if (info) {
    const kubeletVersion = text(info, 'kubeletVersion');
    const kernelVersion = text(info, 'kernelVersion');
    const containerRuntimeVersion = text(info, 'containerRuntimeVersion');
    const osImage = text(info, 'osImage');
    const architecture = text(info, 'architecture');
    if (kubeletVersion !== undefined) node.kubeletVersion = kubeletVersion;
    if (kernelVersion !== undefined) node.kernelVersion = kernelVersion;
    if (containerRuntimeVersion !== undefined) node.containerRuntimeVersion = containerRuntimeVersion;
    if (osImage !== undefined) node.osImage = osImage;
    if (architecture !== undefined) node.architecture = architecture;
  }
  if (labels) node.labels = labels;
  const taints = spec ? taintsOf(spec) : status && [];
  if (taints) node.taints = taints;
  if (spec !== undefined || status !== undefined) node.unschedulable = flag(spec, 'unschedulable') ?? false;
  if (ready) node.ready = ready.value === 'True';
  if (ready && ready.value !== 'True') node.kubeletReports = ready.value === 'False';
  const maintenance = status && maintenanceOf(status);
  if (maintenance) node.maintenanceCondition = maintenance;
  if (swap !== undefined) node.swap = swap;
  if (allocatable) node.allocatable = allocatable;
  node.at = originOf(cursor, fieldsFor(zone, address?.index, ready?.index));
  draft.nodes.push(node as Node);
}

type Unfinished = { -readonly [K in keyof Node]?: Node[K] };

/** The annotation with the kind that owns the Machine of a node (Cluster API `api/core/v1beta2/common_types.go`, OwnerKindAnnotation). */
const OWNER = 'cluster.x-k8s.io/owner-kind';

/** Records the controller that replaces control-plane machines, from the first node that names it. */
function readKeeper(metadata: Cursor, { once }: Draft): void {
  const annotations = child(metadata, 'annotations');
  const keeper = text(annotations, OWNER);
  if (keeper === undefined || !keeper.endsWith('ControlPlane') || once.controlPlane.some((entry) => entry.keeper !== undefined)) return;
  const place = placeAt(annotations!, token(OWNER));
  once.controlPlane.push({ keeper, at: { ...place, fields: { keeper: place } } });
}

interface FieldLayout {
  readonly zone: string | undefined;
  readonly address: number | undefined;
  readonly ready: number | undefined;
  readonly fields: Readonly<Record<string, string>>;
}

let recentLayouts: readonly FieldLayout[] = [];
const MAX_LAYOUTS = 16;

/** The relative pointers of the fields of a node. Nodes with the same layout share one record, which saves memory in large clusters. */
function fieldsFor(zone: string | undefined, address: number | undefined, ready: number | undefined): Readonly<Record<string, string>> {
  let layout = recentLayouts.find((one) => one.zone === zone && one.address === address && one.ready === ready);
  if (!layout) {
    const fields = {
      '': 'metadata/name',
      name: 'metadata/name',
      labels: 'metadata/labels',
      roles: 'metadata/labels',
      zone: `metadata/labels/${token(zone ?? '')}`,
      internalIP: address === undefined ? 'status/addresses' : `status/addresses/${address}/address`,
      providerID: 'spec/providerID',
      taints: 'spec/taints',
      unschedulable: 'spec/unschedulable',
      ready: ready === undefined ? 'status/conditions' : `status/conditions/${ready}/status`,
      maintenanceCondition: 'status/conditions',
      swap: 'status/nodeInfo/swap',
      allocatable: 'status/allocatable',
      requested: 'status/allocatable',
      ...Object.fromEntries(INFO.map((field) => [field, `status/nodeInfo/${field}`])),
    };
    layout = { zone, address, ready, fields };
    recentLayouts = [layout, ...recentLayouts.slice(0, MAX_LAYOUTS - 1)];
  }
  return layout.fields;
}

function rolesOf(labels: Readonly<Record<string, string>>): string[] {
  const roles: string[] = [];
  for (const label in labels) {
    if (label.startsWith(ROLE) && label.length > ROLE.length) roles.push(label.slice(ROLE.length));
    else if (label === 'kubernetes.io/role' && labels[label]) roles.push(labels[label]);
    else if (controlPlaneLabels().includes(label)) roles.push('control-plane');
  }
  return roles.length < 2 ? roles : [...new Set(roles)];
}

/** The first valid InternalIP. A redacted one is reported. */
function addressOf(status: Cursor, node: string): { value: string; index: number } | undefined {
  for (const address of children(status, 'addresses', ({ type }) => type === 'InternalIP')) {
    const value = text(address, 'address');
    if (value === undefined) continue;
    if (isAddress(value)) return { value, index: address.index };
    status.base.remarks.add({
      rule: 'input/ignored',
      severity: 'info',
      key: 'hidden address',
      irrelevant: 'the join reports each member that matches no node',
      subject: node,
      message: identified(`the InternalIP of ${node} is redacted: it cannot be matched to load balancer members`, 'redacted-address', node),
      many: (count, names) =>
        identified(
          `the InternalIP of ${count} nodes is redacted (${names}): they cannot be matched to load balancer members`,
          'redacted-addresses',
          count,
          names,
        ),
      evidence: [evidence(placeAt(address, 'address'), 'not an address')],
    });
  }
  return undefined;
}

function readyOf(status: Cursor): { value: string; index: number; heard: string | undefined } | undefined {
  const [ready] = children(status, 'conditions', ({ type }) => type === 'Ready');
  const value = text(ready, 'status');
  return value === undefined ? undefined : { value, index: ready!.index, heard: text(ready, 'lastHeartbeatTime') };
}

function maintenanceOf(status: Cursor): Node['maintenanceCondition'] {
  const active = children(status, 'conditions', (condition) => condition.status === 'True' && condition.type !== 'Ready');
  return MAINTENANCE_CONDITIONS.find((type) => active.some(({ value }) => value.type === type));
}

function taintsOf(spec: Cursor): NonNullable<Node['taints']> {
  return children(spec, 'taints').flatMap((taint) => {
    const key = text(taint, 'key');
    const effect = word(taint, 'effect', EFFECTS);
    const value = text(taint, 'value');
    return key !== undefined && effect ? [{ key, effect, ...(value !== undefined && { value }) }] : [];
  });
}

/** A ResourceList, without copying it. Undefined if a value is neither a string nor a number, which is reported. */
function quantities(status: Cursor, key: string): Node['allocatable'] {
  const found = child(status, key);
  if (!found) return undefined;
  for (const name in found.value) {
    const value = found.value[name];
    if (typeof value !== 'string' && typeof value !== 'number')
      return reportInvalidValue(found, name, value, 'a quantity such as 4 or 16Gi');
  }
  return found.value as Node['allocatable'];
}

/** Whether the node has swap, from NodeInfo's `swap.capacity` (Kubernetes 1.34 and later). */
function swapOf(info: Cursor): boolean | undefined {
  const swap = child(info, 'swap');
  return swap && typeof swap.value.capacity === 'number' ? swap.value.capacity > 0 : undefined;
}

export const NODES: Kind = {
  group: '',
  kind: 'Node',
  plural: 'nodes',
  fields: {
    spec: whole('providerID taints unschedulable'),
    status: {
      ...whole('addresses allocatable capacity'),
      images: whole('names'),
      conditions: whole('type status reason lastHeartbeatTime lastTransitionTime'),
      nodeInfo: whole('architecture bootID containerRuntimeVersion kernelVersion kubeletVersion operatingSystem osImage swap'),
    },
  },
  read: withName(readNode),
  details: nodeDetails,
  clusterScoped: true,
  provesAbsence: true,
  hasAddresses: true,
};
