import { actionsWith, hasTrait } from '../../../model/actions.js';
import { EFFECT_TAGS, hasTag, tagsOf } from '../../../model/effects.js';
import { sumOf } from '../../../model/collections.js';
import { type Node, countOf, findNode, type Inventory, nodesIn } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { instantOf } from '../../../model/time-zone.js';
import { serversOf } from '../facts/api-path.js';
import { relation } from '../relation.js';
import { ofBatch } from '../facts/targets.js';
import { isClusterUpgrade, upgradedComponents } from '../facts/upgrades.js';

const STOPS = actionsWith('stopsHost', 'restartsProcess');

export const plan = relation({
  name: 'plan',
  what: 'The plan as a whole: one row.',
  example: 'plan.changesControlPlane && !plan.backedUp',
  fields: {
    name: { type: 'string', what: 'its name' },
    steps: { type: 'int', what: 'the number of steps, counting those inside each and parallel once' },
    likely: { type: 'double', what: 'the likely duration in seconds' },
    dated: { type: 'bool', what: 'whether it has a start date' },
    window: { type: 'double', what: 'how long its window is, in seconds', fact: 'window/duration' },
    commands: { type: 'list<string>', what: 'the commands of its run steps' },
    effects: { type: 'list<string>', what: 'the effects of those commands', words: EFFECT_TAGS },
    gates: { type: 'int', what: 'how many gates it has' },
    rollbacks: { type: 'int', what: 'how many steps define a rollback' },
    touchesControlPlane: { type: 'bool', what: 'whether a step stops, restarts or upgrades something on a node that serves the API' },
    changesControlPlane: {
      type: 'bool',
      what: 'whether a step restores etcd or changes its members, replaces or removes a control-plane node that etcd runs on, or upgrades the control plane or etcd',
      fact: 'etcd/topology',
    },
    backedUp: {
      type: 'bool',
      what: 'whether a backup step or known snapshot command precedes the first such step',
    },
    firstChange: { type: 'string', what: 'id of the first of those; empty if there is none' },
    zones: { type: 'int', what: 'how many zones the nodes of the cluster are in; unknown if a node has none', fact: 'zone' },
    mostZones: {
      type: 'int',
      what: 'the maximum number of zones stopped in one batch; unknown if a node has no zone',
      fact: 'zone',
    },
    widest: { type: 'string', what: 'id of that batch; empty if no node is stopped' },
  },
  rows({ whole, ...own }) {
    const { inventory, plan: given, timeline } = whole ?? own;
    const onApi = (execution: TimelineStep) => serversOf(execution, inventory).length > 0;
    // Replacing an API server host risks no data if etcd is external. If the topology is unknown, so is the result.
    const topology = inventory.etcd?.topology;
    const upgradesControlPlane = (execution: TimelineStep) =>
      execution.action === 'upgrade' &&
      (isClusterUpgrade(execution, inventory) ||
        upgradedComponents(execution, inventory).includes('kube-apiserver') ||
        execution.step.component === 'etcd');
    const host = (execution: TimelineStep) => hasTrait(execution.action, 'discardsHost');
    const firstIrreversible = (withHosts: boolean) =>
      timeline.steps.find(
        (execution) =>
          upgradesControlPlane(execution) ||
          (hasTrait(execution.action, 'irreversible') && (host(execution) ? withHosts && onApi(execution) : true)),
      );
    const change = firstIrreversible(topology === 'stacked');
    const maybe = topology === undefined && firstIrreversible(true) !== change;
    const backup = timeline.steps.find(({ action, step }) => action === 'backup' || hasTag(step, 'backs-up-etcd'));
    const actions = actionsOf(given.steps);
    const wide = widest(timeline.steps, inventory);
    const zoneless = withoutZone(inventory);
    return [
      {
        values: {
          name: given.name,
          steps: actions.length,
          likely: timeline.duration.likely / 1000,
          dated: instantOf(given.window?.start ?? '') !== undefined,
          window: given.window?.duration === undefined ? undefined : given.window.duration / 1000,
          commands: actions.flatMap(({ command }) => command ?? []),
          effects: actions.flatMap(tagsOf),
          gates: actions.reduce((sum, { gates }) => sum + gates.length, 0),
          rollbacks: actions.filter(({ rollback }) => rollback !== undefined).length,
          touchesControlPlane: timeline.steps.some(
            (execution) => upgradesControlPlane(execution) || (STOPS.has(execution.action) && onApi(execution)),
          ),
          changesControlPlane: change === undefined && maybe ? undefined : change !== undefined,
          backedUp: backup !== undefined && (change === undefined || backup.to <= change.from),
          firstChange: change?.id ?? '',
          zones: zonesOf(inventory.nodes.map(zoneOf)),
          mostZones: wide?.zones,
          widest: wide?.execution.id ?? '',
        },
        place: placeOf(given, 'metadata/name'),
        places: {
          firstChange: change ? placeOf(change.step, 'action') : placeOf(given),
          widest: wide ? placeOf(wide.execution.step, 'action') : placeOf(given),
          window: placeOf(given, 'spec/window'),
          changesControlPlane: inventory.etcd ? placeOf(inventory.etcd, 'topology') : placeOf(inventory, 'spec/etcd'),
        },
        ...(zoneless && { lacking: { zones: zoneless, mostZones: zoneless } }),
        of: given.name,
        ...(change && { steps: [change.id] }),
        count: nodesIn(inventory),
      },
    ];
  },
});

function zonesOf(zones: readonly (string | undefined)[]): number | undefined {
  return zones.includes(undefined) ? undefined : new Set(zones).size;
}

/** The kubelet always sets the hostname label. If it is present, the labels are complete, and a node without a zone label has no zone. */
const zoneOf = (node: Node | undefined): string | undefined =>
  node?.zone ?? (node?.labels?.['kubernetes.io/hostname'] === undefined ? undefined : '');

/** The nodes of unknown zone, represented by the first. */
function withoutZone({ nodes }: Inventory): { of: string; place: Place; count: number } | undefined {
  const own = nodes.filter((node) => zoneOf(node) === undefined);
  const [first] = own;
  return first && { of: first.name, place: placeOf(first, 'name'), count: sumOf(own, countOf) };
}

/** The number of zones that an execution spans. Undefined if a node's zone is unknown. */
const zonesIn = ofBatch((parts, inventory) => zonesOf(parts.map(({ entry }) => zoneOf(findNode(inventory, entry)))));

/** The execution that stops nodes in the most zones at once. */
function widest(steps: readonly TimelineStep[], inventory: Inventory): { execution: TimelineStep; zones: number | undefined } | undefined {
  let best: { execution: TimelineStep; zones: number | undefined } | undefined;
  for (const execution of steps) {
    const atOnce = Math.ceil(execution.nodeCount / (execution.rounds ?? 1));
    if (!(hasTrait(execution.action, 'hostReturns') || execution.action === 'shutdown') || atOnce < 2) continue;
    const all = zonesIn(execution, inventory);
    const zones = all === undefined ? undefined : Math.min(all, atOnce);
    if (!best || zones === undefined || (best.zones !== undefined && zones > best.zones)) best = { execution, zones };
  }
  return best;
}
