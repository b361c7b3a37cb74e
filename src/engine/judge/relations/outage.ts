import { SEVERITIES } from '../../../model/finding.js';
import { mergeRanges, sumOf } from '../../../model/collections.js';
import { backgroundUses, feltRank, isBackground } from '../../../model/impacts/audience.js';
import { CAUSE_CODES } from '../../../model/impacts/cause-codes.js';
import { holdOf } from '../../../model/impacts/holds.js';
import { headlineLength } from '../../../model/impacts/intervals.js';
import { contains } from '../../../model/memoize.js';
import { outageSeverity, isBrief, isOnlyOne, isRestored } from '../../../model/impacts/severity.js';
import { type Place, samePlace } from '../../../model/place.js';
import { CERTAINTIES, mostCertain } from '../../../model/impacts/certainty.js';
import { type Impact } from '../../../model/timeline.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import { blockingBudgetsOf, drainedNodesOf } from '../findings/blocked-drains.js';
import { chainOf, stepsBy } from '../findings/cause-chain.js';
import { causeCodesOf } from '../findings/cause-codes.js';
import { dependentsOfOutage } from '../findings/dependents.js';
import { harmedWorkloads } from '../findings/specific-remedies.js';
import { relation, type Row, type World } from '../relation.js';
import { serviceOf, groupImpactsByOutage, targetOf } from '../findings/outages.js';

const fields = {
  kind: { type: 'string', what: 'the kind of impact', words: IMPACT_KINDS },
  target: {
    type: 'string',
    what: 'the affected workload or Service; for many, a count and the worst affected',
  },
  causes: { type: 'list<string>', what: `the codes in its cause chain: ${CAUSE_CODES.join(', ')}` },
  daemonSet: { type: 'bool', what: 'whether a DaemonSet is among the affected workloads' },
  many: { type: 'bool', what: 'whether target covers several objects' },
  severity: {
    type: 'string',
    what: 'error: avoidable impact; warning: unavoidable impact, or impact that needs another failure; info: no noticeable impact',
    words: SEVERITIES,
  },
  certainty: { type: 'string', what: 'the certainty of the prediction', words: CERTAINTIES },
  from: { type: 'double', what: 'when it begins, in seconds after the start of the plan' },
  to: { type: 'double', what: 'when it ends, in seconds; unknown if endless' },
  endless: { type: 'bool', what: 'whether it lasts until manual intervention' },
  worstEndless: { type: 'bool', what: 'whether it is endless in the worst simulated scenario' },
  worstTo: { type: 'double', what: 'the end in the worst simulated scenario, in seconds; unknown if endless' },
  times: { type: 'int', what: 'the number of separate intervals' },
  longest: { type: 'double', what: 'the longest of them, in seconds; unknown if endless' },
  nodes: { type: 'double', what: 'the number of affected nodes; an estimate unless exact is true' },
  atOnce: { type: 'double', what: 'the maximum number of nodes affected at once' },
  total: { type: 'int', what: 'how many nodes there are' },
  exact: { type: 'bool', what: 'whether nodes is an exact count' },
  deaf: { type: 'bool', what: 'whether stale Service rules contribute; if endless, whether they contribute to every endless interval' },
  apiGone: { type: 'bool', what: 'whether the API is completely and indefinitely unavailable, which blocks recovery' },
  balancerGone: { type: 'bool', what: 'whether the cause is stopping the only load balancer host' },
  endpointGone: { type: 'bool', what: "whether the cause is a client's own API endpoint that is down" },
  alone: {
    type: 'bool',
    what: 'whether there is no redundancy: a single API server, etcd member, evicted pod or eligible node',
  },
  restored: {
    type: 'bool',
    what: 'whether the cause is an etcd restore, which stops all members',
  },
  agent: { type: 'string', what: 'what writes the service rules on the nodes: kube-proxy, or the network agent where no node runs it' },
  fraction: { type: 'double', what: 'the peak fraction of failing lookups, requests or endpoints, from 0 to 1' },
  pinned: { type: 'bool', what: 'whether clients that reuse a source port are affected' },
  onlyPinned: { type: 'bool', what: 'whether only those clients are affected' },
  drainedNodes: { type: 'string', what: 'the nodes of a blocked drain; empty for batches and other kinds' },
  blockedBy: { type: 'string', what: 'the PodDisruptionBudgets or workloads that block a drain; empty for other kinds' },
  heldBy: {
    type: 'string',
    what: 'what keeps the evicted pods of a blocked drain in the API; empty if evictions are refused, and for other kinds',
    words: ['', 'termination', 'kubelet', 'finalizer'],
  },
  reason: {
    type: 'string',
    what: 'why an add-on, an API endpoint or a dependency is unavailable, why pods stay Terminating, or what is lost; empty for other outages',
  },
  dependents: { type: 'string', what: 'the routes, APIs and workloads that rely on the target, as a clause; empty if none is known' },
  loss: {
    type: 'string',
    what: 'what an irreversible loss is about; otherwise empty',
    words: ['', 'job', 'emptyDir', 'container', 'node', 'start'],
  },
  hangs: { type: 'bool', what: 'whether pods cannot stop because a dependency is down' },
  gaveUp: { type: 'bool', what: 'whether a blocked drain times out' },
  refused: {
    type: 'string',
    what: 'the overlapping PodDisruptionBudgets that make an eviction fail; otherwise empty',
  },
  asks: {
    type: 'string',
    what: 'the missing kubectl flags that make a drain fail; otherwise empty',
  },
  covered: { type: 'bool', what: 'whether it is too short to notice or hidden by retries' },
  background: { type: 'string', what: 'what a Service is for if no user feels its outage, such as metrics; otherwise empty' },
} as const;

export const outage = relation({
  name: 'outage',
  what: 'A predicted outage: all intervals of one impact kind for one workload or Service. More than three targets that fail the same way share a row, as do drains that resume unaided. Figures describe the most certain intervals, or the likely scenario if it is much worse. The evidence is the cause chain.',
  example: 'outage.kind == "dns-resolution" && outage.endless',
  fields,
  rows(phase) {
    // Use the whole plan: every phase holds all impacts, but their causes may be in another phase.
    const world = phase.whole ?? phase;
    const { impacts } = world.timeline;
    const stepAt = stepsBy(world.timeline);
    const groups = groupImpactsByOutage(impacts);
    const rows = groups.map((indices) => rowOf(indices, world, stepAt));
    // A row leaves out the gaps that no user feels if it has worse impacts. They get one note together.
    const gaps = groups.flatMap((indices) =>
      indices.some((index) => !impacts[index]!.covered) ? indices.filter((index) => isShortGap(impacts[index]!)) : [],
    );
    if (gaps.length === 0) return rows;
    return [...rows, { ...rowOf(gaps, world, stepAt), identity: { target: 'gaps/background' }, standsAlone: true }];
  },
});

const isShortGap = (impact: Impact): boolean => impact.covered === true && isBackground(impact);

function rowOf(indices: readonly number[], world: World, stepAt: (place: Place) => string | undefined): Row<typeof fields> {
  const { timeline } = world;
  const impacts = indices.map((index) => timeline.impacts[index]!);
  const open = impacts.filter((impact) => impact.covered !== true);
  const gaps = impacts.filter(isShortGap);
  const shown = open.length > 0 ? open : gaps.length > 0 ? gaps : impacts;
  const { told, certainty } = mostCertain(shown);
  const flows = told.some(({ fraction }) => fraction > 0) ? told.filter(({ fraction }) => fraction > 0) : told;
  const first = impacts[0]!;
  // Only Services differ in who uses them.
  const named = first.kind === 'service-unreachable' ? shown : impacts;
  const target = targetOf(named, stepAt, feltRank);
  const background = flows.every(isBackground) ? backgroundUses(flows) : '';
  const endless = flows.some(({ to }) => to === null);
  const covered = impacts.every((impact) => impact.covered === true);
  const onlyPinned = flows.every((impact) => impact.fraction === 0 && impact.pinned);
  const fraction = most(flows.map((impact) => impact.fraction));
  const alone = flows.every((impact) => impact.alone === true || isOnlyOne(impact, world.inventory, timeline.steps));
  const restored = flows.every((impact) => isRestored(impact, timeline.steps));
  const nodes = nodesOf(flows, timeline.nodes, (impact) => impact.nodes);
  const periods = flows.map(({ from, to }) => [from, to ?? Number.POSITIVE_INFINITY] as const);
  const intervals = mergeRanges(periods, 0);
  const hits = intervals.map(([start, end]) => {
    const own = flows.filter(({ from, to }) => from < end && start < (to ?? Number.POSITIVE_INFINITY));
    return { lasts: end - start, nodes: nodesOf(own, timeline.nodes, (impact) => impact.nodes) };
  });
  const worst = shown.map((impact) => impact.worst);
  const worstEndless = worst.some(({ to }) => to === null);
  const chain = chainOf([...flows, ...shown], world, stepAt);
  const ids = [...new Set(chain.flatMap(({ place }) => stepAt(place) ?? []))];
  const dependents = dependentsOfOutage(flows, world);
  const links = dependents.evidence.filter(({ place }) => !chain.some((known) => samePlace(known.place, place)));
  return {
    values: {
      kind: first.kind,
      severity: outageSeverity({
        kind: first.kind,
        certainty: certainty!,
        covered,
        endless,
        alone: alone || restored,
        onlyPinned,
        fraction,
        named: target !== undefined,
        background: background !== '',
        nodes,
        brief: isBrief(hits, timeline.nodes),
      }),
      target,
      causes: causeCodesOf(shown, timeline, stepAt),
      daemonSet: harmedWorkloads(shown, world).some(({ kind }) => kind === 'DaemonSet'),
      many: named.some((impact) => serviceOf(impact) !== serviceOf(named[0]!)),
      background,
      certainty: certainty!,
      from: least(flows.map(({ from }) => from)) / 1000,
      to: endless ? undefined : most(flows.map(({ to }) => to ?? 0)) / 1000,
      endless,
      gaveUp: first.kind === 'drain-blocked' && flows.some(({ endedBy }) => endedBy !== undefined),
      drainedNodes: first.kind === 'drain-blocked' ? drainedNodesOf(flows, timeline) : '',
      blockedBy: first.kind === 'drain-blocked' ? (blockingBudgetsOf(flows, world.inventory) ?? target ?? 'a pod') : '',
      heldBy: holdOf(first) ?? '',
      reason: holdOf(first) ? flows[0]!.cause[1]!.event : reasonOf(flows.at(-1)!),
      dependents: dependents.text,
      loss: first.class['loss'] ?? '',
      hangs: 'hang' in first.class,
      asks: first.asks ?? '',
      refused: first.refused ?? '',
      worstEndless,
      worstTo: worstEndless ? undefined : most(worst.map(({ to }) => to ?? 0)) / 1000,
      times: intervals.length,
      longest: endless ? undefined : headlineLength(shown)! / 1000,
      nodes,
      atOnce: most(hits.map((hit) => hit.nodes)),
      total: timeline.nodes,
      exact: flows.every(({ exact }) => exact),
      deaf: endless ? flows.every((impact) => impact.to !== null || hasStaleWatch(impact)) : flows.some(hasStaleWatch),
      apiGone: timeline.impacts.some(
        ({ kind, to, fraction: share, certainty: sure }) => kind === 'api-unavailable' && to === null && share === 1 && sure !== 'possible',
      ),
      balancerGone: flows.some(({ cause }) => cause.some(({ hazard }) => hazard === 'balancer/only-instance-stopped')),
      endpointGone: flows.some(({ cause }) => cause.some(({ hazard }) => hazard === 'outage/client-disconnected')),
      alone,
      restored,
      agent:
        world.inventory.nodes.length > 0 && world.inventory.nodes.every(({ kubeProxyMode }) => kubeProxyMode === 'none')
          ? 'the network agent'
          : 'kube-proxy',
      fraction,
      pinned: told.some(({ pinned }) => pinned),
      onlyPinned,
      covered,
    },
    identity: { target: targetOf(impacts, stepAt) },
    assumes: (flows[0]!.assumes ?? []).filter((clause) => flows.every(({ assumes }) => assumes?.includes(clause))),
    place: chain[0].place,
    chain: [...chain, ...links],
    // Impacts hidden by retries are included only if there are no others.
    impacts: indices.filter((index) => contains(shown, timeline.impacts[index]!)),
    of: target ?? first.kind,
    ...(ids.length > 0 && { steps: ids }),
  };
}

/** Impacts with one of these class keys explain themselves in their last cause. */
const SELF_EXPLAINING = ['addon', 'endpoint', 'root', 'hang', 'loss', 'needs'];
const reasonOf = (impact: Impact): string => (SELF_EXPLAINING.some((key) => impact.class[key]) ? (impact.cause.at(-1)?.event ?? '') : '');

const least = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.min(a, b));
const most = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b));
const hasStaleWatch = ({ cause }: Impact): boolean => cause.some(({ hazard }) => hazard === 'kube-proxy/dead-watch');

/** Sums over node classes. Impacts on one class affect the same nodes, so only their maximum counts. */
function nodesOf(impacts: readonly Impact[], total: number, amount: (impact: Impact) => number): number {
  const classes = new Map<string, number>();
  for (const impact of impacts) {
    const key = JSON.stringify(Object.entries(impact.class).sort(([a], [b]) => (a < b ? -1 : 1)));
    classes.set(key, Math.max(classes.get(key) ?? 0, amount(impact)));
  }
  const nodes = sumOf(classes.values(), (count) => count);
  return Math.min(total, nodes);
}
