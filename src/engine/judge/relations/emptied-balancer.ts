import { findResource } from '../../../kubernetes/addons/members.js';
import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { EXCLUDE_LABEL, LOAD_BALANCER_SERVICES, targetsPods } from '../../../kubernetes/external-load-balancers.js';
import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import { type Inventory, isControlPlane, type Service } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { coversName } from '../facts/targets.js';
import { upgradedComponents } from '../facts/upgrades.js';
import { relation } from '../relation.js';

/** From this version on, the service controller keeps cordoned nodes in load balancers (kubernetes#90823). */
const KEEPS_CORDONED = parseVersion('1.19')!;

function dropsCordoned(version = ''): boolean {
  const parsed = parseVersion(version);
  return !!parsed && compareMinors(parsed, KEEPS_CORDONED) < 0;
}

/** The first step after which no worker is a target of cloud load balancers. Node groups without names are not followed. */
function emptyingStep(inventory: Inventory, steps: readonly TimelineStep[]): TimelineStep | undefined {
  const workers = inventory.nodes.filter((node) => !isControlPlane(node) && node.labels?.[EXCLUDE_LABEL] === undefined);
  if (workers.length < 2 || workers.some(({ count }) => count !== undefined)) return undefined;
  const [cordoned, labelled] = [new Set<string>(), new Set<string>()];
  let cordonsExclude = dropsCordoned(inventory.kubernetesVersion);
  for (const execution of steps) {
    const { action, step, rounds = 1 } = execution;
    if (action === 'add') return undefined;
    if (action === 'upgrade' && upgradedComponents(execution, inventory).includes('kube-apiserver'))
      cordonsExclude &&= dropsCordoned(step.to);
    const isLabel = action === 'label' && step.operation?.startsWith(EXCLUDE_LABEL) === true;
    const isCordon = cordonsExclude && (action === 'cordon' || (action === 'drain' && !step.pool?.surge));
    const excludes = isCordon || (isLabel && !step.operation!.endsWith('-'));
    const readmits = cordoned.size + labelled.size > 0 && !excludes && (isLabel || action === 'uncordon' || action === 'replace');
    // The batches of an `each` that are simulated together do not overlap.
    if (excludes ? rounds > 1 && !step.nodes : !readmits) continue;
    const covers = coversName(execution, inventory);
    const sets = action === 'replace' ? [cordoned, labelled] : [isLabel ? labelled : cordoned];
    for (const { name } of workers) if (covers(name)) for (const set of sets) set[excludes ? 'add' : 'delete'](name);
    if (workers.every(({ name }) => cordoned.has(name) || labelled.has(name))) return execution;
  }
  return undefined;
}

export const emptiedBalancer = relation({
  name: 'emptiedBalancer',
  what: 'A LoadBalancer Service with externalTrafficPolicy Cluster, at the step that excludes its last node from cloud load balancers.',
  example: 'emptiedBalancer.action == "cordon"',
  fields: {
    step: { type: 'string', what: "the step's id" },
    action: { type: 'string', what: 'what the step does', words: ['cordon', 'drain', 'label'] },
    service: { type: 'string', what: 'the Service, as namespace/name' },
  },
  rows(world) {
    const { inventory, timeline } = world.whole ?? world;
    const usesNodes = ({ type, externalTrafficPolicy, namespace, name }: Service): boolean =>
      type === 'LoadBalancer' &&
      externalTrafficPolicy !== 'Local' &&
      !targetsPods(findResource(inventory, LOAD_BALANCER_SERVICES, namespace, name)?.content);
    const services = inventory.services.filter(usesNodes);
    // Such add-ons and the Local policy are simulated.
    if (services.length === 0 || installationsOf(inventory).some(({ announcesServices }) => announcesServices)) return [];
    const execution = emptyingStep(inventory, timeline.steps);
    if (!execution || !world.timeline.steps.includes(execution)) return [];
    return services.map((service) => ({
      values: { step: execution.id, action: execution.action, service: qualifiedName(service) },
      place: placeOf(execution.step, 'nodes'),
      places: { service: placeOf(service) },
      of: qualifiedName(service),
      steps: [execution.id],
    }));
  },
});
