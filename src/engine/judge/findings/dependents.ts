/** What an outage reaches through the dependency graph. It is reported with that outage, not as one of its own. */
import { type Dependent, dependentsOf, entryPointRank } from '../../../kubernetes/dependencies/dependents.js';
import type { Edge } from '../../../model/edge.js';
import { entityId } from '../../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../../model/edge.js';
import { workloadsById } from '../../../kubernetes/dependencies/objects.js';
import type { Evidence } from '../../../model/finding.js';
import { firstOf } from '../../../model/list.js';
import type { Impact } from '../../../model/timeline.js';
import { scaledToZeroIn } from '../facts/scaled-to-zero.js';
import type { World } from '../relation.js';
import { serviceOf } from './outages.js';

const MAX_NAMED = 3;

export interface OutageDependents {
  /** A clause, or empty if nothing is known to rely on the target. */
  readonly text: string;
  readonly evidence: readonly Evidence[];
}

function rootOf(impact: Impact): EntityId | undefined {
  if (impact.kind === 'dependency-down') return impact.class['root'];
  const service = impact.kind === 'service-unreachable' ? serviceOf(impact) : undefined;
  if (service === undefined || service !== impact.target) return undefined;
  return entityId('Service', service.includes('/') ? undefined : 'default', service);
}

const inferredEdgeOf = ({ path }: Dependent): Edge | undefined => path.find(({ basis }) => basis === 'inferred');

const evidenceOf = ({ from, to, via, basis, place }: Edge): Evidence => ({
  place,
  label: `${from} needs ${to} (${via}${basis === 'inferred' ? ', inferred' : ''})`,
});

function describe(named: readonly Dependent[], pronoun: string): string {
  const stated = named.filter((one) => !inferredEdgeOf(one)).map(({ id }) => id);
  const inferred = named.filter(inferredEdgeOf);
  const clauses = stated.length > 0 ? [`${firstOf(stated, MAX_NAMED)} ${stated.length === 1 ? 'relies' : 'rely'} on ${pronoun}`] : [];
  if (inferred[0]) {
    const { from, via } = inferredEdgeOf(inferred[0])!;
    const ids = inferred.map(({ id }) => id);
    clauses.push(`${firstOf(ids, MAX_NAMED)} may rely on ${pronoun} (inferred from ${via}${ids[0] === from ? '' : ` of ${from}`})`);
  }
  return clauses.join('; ');
}

/** Names what users reach. Workloads are named if they lead to nothing of that kind. */
export function dependentsOfOutage(impacts: readonly Impact[], world: World): OutageDependents {
  const { inventory } = world;
  const noticed = impacts.filter((impact) => !impact.covered && rootOf(impact) !== undefined);
  if (noticed.length === 0) return { text: '', evidence: [] };
  const roots = [...new Set(noticed.map((impact) => rootOf(impact)!))];
  const idleTime = scaledToZeroIn(world);
  const isTotal = noticed.some(({ kind, fraction }) => kind === 'service-unreachable' && fraction === 1);
  const all = dependentsOf(inventory, roots, ({ from, toPods }) => {
    if (toPods && !isTotal) return false;
    const workload = workloadsById(inventory).get(from);
    if (!workload) return true;
    const { idleFrom, idleTo } = idleTime(workload);
    return noticed.some((impact) => impact.from / 1000 < idleFrom || (impact.to ?? 1e12) / 1000 > idleTo);
  });
  const rank = ({ id }: Dependent): number | undefined => entryPointRank(inventory, id);
  const entryPoints = all.filter((one) => rank(one) !== undefined).sort((a, b) => rank(a)! - rank(b)!);
  const onTheWay = new Set(entryPoints.flatMap(({ path }) => path.map(({ from }) => from)));
  // The message of `dependency-down` names the workloads itself.
  const isUnnamed = ({ id, path }: Dependent): boolean =>
    noticed[0]!.kind !== 'dependency-down' && !onTheWay.has(id) && (workloadsById(inventory).has(id) || path.at(-1)!.type === 'declared');
  const named = [...entryPoints, ...all.filter(isUnnamed)];
  const edges = new Set(named.slice(0, MAX_NAMED).flatMap(({ path }) => path));
  return { text: describe(named, roots.length > 1 ? 'them' : 'it'), evidence: [...edges].map(evidenceOf) };
}
