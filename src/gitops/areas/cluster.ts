/** Finds the parts on which a cluster relies, and follows the dependency graph to what those parts rely on. */
import { type DesiredObject, kindOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { isDns } from '../../input/read/join/dns.js';
import { entityId, nameOfEntity, workloadId } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { webhookId } from '../../kubernetes/dependencies/extractors/api-extensions.js';
import { ingressControllersOf } from '../../kubernetes/dependencies/extractors/selection.js';
import { graphOf } from '../../kubernetes/dependencies/graph.js';
import { findResult } from '../../model/collections.js';
import type { Edge } from '../../model/edge.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { listAt, textAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import type { Deployer } from '../delivery.js';
import { type MergeSide, sidesOf } from '../merge/sides.js';
import { textsIn } from '../desired/values.js';
import { opaqueDeployers } from '../merge/unknown-sources.js';
import { type Area, areaNamedIn, areaOfImage } from './names.js';
import { ownAreaOf, podSpecOf } from './objects.js';

type Areas = Map<EntityId, Area>;

function observedParts(inventory: Inventory): Areas {
  const areas: Areas = new Map();
  for (const workload of inventory.workloads) {
    const area = isDns(workload) ? 'dns' : findResult(workload.images ?? [], areaOfImage);
    if (area) areas.set(workloadId(workload), area);
  }
  for (const controller of ingressControllersOf(inventory)) areas.set(workloadId(controller), 'ingress');
  return areas;
}

/** The backends of a route are applications, and an owner or a policy is no need. */
const FOLLOWED: readonly Edge['type'][] = ['reference', 'storage', 'selection', 'api-extension', 'cni', 'csi', 'registry', 'declared'];

const isNeed = ({ type, via, optional }: Edge): boolean =>
  FOLLOWED.includes(type) && !(type === 'api-extension' && (optional || via === 'kind'));

function addNeeds(areas: Areas, inventory: Inventory): void {
  const { needs, neededBy, entities } = graphOf(inventory);
  for (const webhook of inventory.webhooks) areas.set(webhookId(webhook), 'admission');
  for (const { id, kind } of entities.values()) if (kind === 'APIService') areas.set(id, 'control-plane');
  // The loop also visits the entries that it adds.
  for (const [id, area] of areas) {
    const needed = (needs.get(id) ?? []).filter(isNeed).map(({ to }) => to);
    const services = (neededBy.get(id) ?? []).filter(({ type }) => type === 'selection').map(({ from }) => from);
    for (const other of [...needed, ...services]) if (!areas.has(other)) areas.set(other, area);
  }
}

/** The graph has no edges for permissions. */
function addPermissions(areas: Areas, objects: MergeSide['objects']): void {
  for (const [key, binding] of objects) {
    if (!kindOf(binding).endsWith('RoleBinding')) continue;
    const area = findResult(listAt(binding.value, 'subjects'), (subject) => {
      const name = textAt(subject, 'name') ?? '';
      const namespace = textAt(subject, 'namespace') ?? namespaceOf(binding);
      if (/^system:(?:node|bootstrappers|kube-)/.test(name) || namespace === 'kube-system') return 'control-plane';
      return areas.get(entityId('ServiceAccount', namespace, name));
    });
    if (!area) continue;
    const kind = textAt(binding.value, 'roleRef.kind') ?? '';
    areas.set(key, area);
    areas.set(entityId(kind, kind === 'Role' ? namespaceOf(binding) : undefined, textAt(binding.value, 'roleRef.name') ?? ''), area);
  }
}

/** A controller reads settings in its namespace through the API, which no edge shows. */
function addNeighbours(areas: Areas, controllers: Areas, { objects, inventory }: MergeSide): void {
  const byNamespace = new Map([...controllers].map(([id, area]) => [nameOfEntity(id).namespace, area]));
  for (const [key, object] of objects) {
    const area = byNamespace.get(kindOf(object) === 'Namespace' ? nameOf(object) : (nameOfEntity(key).namespace ?? ''));
    if (!area || areas.has(key) || podSpecOf(object) || kindOf(object) === 'Service' || ownAreaOf(object) === 'application') continue;
    const isOfApplication = inventory && graphOf(inventory).neededBy.get(key)?.some(isNeed);
    if (!isOfApplication) areas.set(key, area);
  }
}

const areasOn = memoize((side: MergeSide): Areas => {
  const { objects, inventory, providers } = side;
  const controllers = inventory ? observedParts(inventory) : new Map<EntityId, Area>();
  const areas = new Map(controllers);
  for (const [key, object] of objects) {
    const area = ownAreaOf(object);
    if (area && area !== 'application') areas.set(key, area);
  }
  if (inventory) addNeeds(areas, inventory);
  addPermissions(areas, objects);
  addNeighbours(areas, controllers, side);
  for (const [id, { key }] of providers) {
    const area = areas.get(id);
    if (area) areas.set(key, area);
  }
  return areas;
});

/** The name of a release counts only while its images are not known. */
const areaOfCharts = ({ charts, rendering }: Deployer): Area | undefined =>
  findResult(charts, ({ chart, name }) => areaNamedIn(`${chart.split('/').at(-1)} ${rendering === 'partial' ? name : ''}`));

/** A part whose chart was not rendered may use an object that its values name, or that is named after its release. */
function areaOfUnrenderedUser(cluster: ClusterChange, key: string): Area | undefined {
  const { name } = nameOfEntity(key);
  return findResult(opaqueDeployers(key, cluster), (deployer) => {
    const mayUse = deployer.charts.some((chart) => name.startsWith(chart.name) || textsIn(chart.values).has(name));
    return mayUse ? areaOfCharts(deployer) : undefined;
  });
}

/** The area of a declared object on either side of a change. Undefined for an object of an application. */
export function areaOf(cluster: ClusterChange, key: string): Area | undefined {
  const { before, after } = sidesOf(cluster);
  const object = cluster.head.get(key) ?? cluster.base.get(key);
  const isOpen = object !== undefined && ownAreaOf(object) !== 'application';
  const ofCharts = isOpen ? (areaOfCharts(object.delivery.deployer) ?? areaOfUnrenderedUser(cluster, key)) : undefined;
  return areasOn(after).get(key) ?? areasOn(before).get(key) ?? ofCharts;
}

/** Whether a deployer runs a part that has an area. */
export function deploysInfrastructure(cluster: ClusterChange, id: string): boolean {
  const isOwn = (object: DesiredObject | undefined): boolean => object?.owners.includes(id) === true;
  const deployers = [...cluster.deployers.head.values()].filter((deployer) => deployer.id === id || isOwn(deployer.object));
  return (
    deployers.some(areaOfCharts) || [...cluster.head].some(([key, object]) => isOwn(object) && podSpecOf(object) && areaOf(cluster, key))
  );
}
