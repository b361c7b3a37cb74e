/** Turns the needs that a merge leaves unmet into findings, one for each cause. */
import { DNS } from '../../kubernetes/dependencies/entity.js';
import { workloadsById } from '../../kubernetes/dependencies/objects.js';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { identified, type Worded } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import type { DesiredObject } from '../../input/read/desired-object.js';
import { linksOf } from '../references/links.js';
import { deletionsOf } from './deletions.js';
import { HEALTH_CHECKS } from './link-needs.js';
import type { Need } from './manifest-needs.js';
import { shortName, sidesOf } from './sides.js';
import { possibleSource } from './unknown-sources.js';
import { describeFailure, type UnmetNeed, unmetNeedsOf } from './unmet-needs.js';

const RULE = 'manifest/dependency-broken';
const NAMED = 3;

export function brokenDependencies(cluster: ClusterChange): Finding[] {
  const { providers } = sidesOf(cluster).after;
  // Pods and Jobs in a snapshot have usually ended by the time of the merge.
  const isLasting = ({ need: { from } }: UnmetNeed): boolean => providers.has(from) || !/^(?:Pod|Job|ReplicaSet) /.test(from);
  const unmet = unmetNeedsOf(cluster).filter((one) => isLasting(one) && one.failure !== 'unknown');
  const causes = Map.groupBy(unmet, (one) => describeFailure(one, cluster));
  return [...deletedContents(cluster), ...[...causes].map(([cause, group]) => findingOf(cause, group, cluster))];
}

const wordingOf = (text: string, need: Need): Required<Worded> => identified(text, 'broken-dependency', need.to, need.port, need.part);

/** The changed manifest whose removal or edit takes away what a finding misses. Undefined if the user of the target is to blame. */
export function breakerOf({ rule, identity }: Finding, cluster: ClusterChange): string | undefined {
  const unmet = rule === RULE ? unmetNeedsOf(cluster).find(({ need }) => wordingOf('', need).identity === identity) : undefined;
  if (!unmet) return undefined;
  const { from, to } = unmet.need;
  const { gone, abandoned } = deletionsOf(cluster);
  const { providers } = sidesOf(cluster).after;
  const isChanged = (key: string | undefined): boolean => key !== undefined && cluster.changed.includes(key);
  const edited = isChanged(providers.get(from)?.key) ? undefined : providers.get(to)?.key;
  const key = gone.get(to)?.cause ?? abandoned.get(to) ?? edited;
  const deployer = key === undefined ? undefined : cluster.removals.get(key)?.withDeployer?.id;
  return [deployer, key].find(isChanged);
}

/** Objects that the repository still declares in a deleted Namespace, or of a deleted CustomResourceDefinition. */
function deletedContents(cluster: ClusterChange): Finding[] {
  const { providers } = sidesOf(cluster).after;
  const edges = [...deletionsOf(cluster).gone.values()].flatMap(({ despite }) => despite ?? []);
  return [...Map.groupBy(edges, ({ to }) => to)].map(([container, group]) => {
    const names = group.map(({ from }) => shortName(from));
    const text = `${container} is deleted, and with it ${firstOf(names, NAMED)}, which the repository still declares`;
    const { place } = providers.get(group[0]!.from)!.object;
    return problem(
      RULE,
      { ...place, pointer: `${place.pointer}/metadata/name` },
      identified(text, 'deleted-contents', container),
      `needs ${container}`,
    );
  });
}

function findingOf(cause: string, group: readonly UnmetNeed[], cluster: ClusterChange): Finding {
  const shown = group.filter(({ need }) => need.unless === undefined);
  const certain = shown.filter((one) => isCertain(one, cluster));
  const [{ need, failure }, ...others] = [...new Set([...certain, ...shown, ...group])] as [UnmetNeed, ...UnmetNeed[]];
  const possible = failure === 'mismatch' ? undefined : possibleSource(need.to, cluster);
  // A deployer cannot create what it needs in order to deploy anything.
  const source = possible === need.from && need.when === 'request' ? undefined : possible;
  const users = [...new Set([need, ...others.map((one) => one.need)].map(({ from }) => (from === DNS ? 'cluster DNS' : shortName(from))))];
  const what = need.to === DNS ? 'DNS' : failure === 'mismatch' && need.type === 'policy' ? shortName(need.to) : 'it';
  const field = need.type === 'policy' ? '' : ` (${need.via})`;
  const uses = `${firstOf(users, NAMED)} ${need.basis === 'inferred' ? 'may need' : users.length > 1 ? 'need' : 'needs'} ${what}${field}`;
  const effect = failure === 'abandoned' || need.optional ? '' : consequenceOf(need, cluster);
  const unless = need.unless ?? (source && `${shortName(source)} creates it`);
  const text = `${cause}, but ${uses}${effect}${unless === undefined ? '' : `, unless ${unless}`}`;
  const more = others.slice(0, NAMED).map((one) => ({ place: one.need.place, label: `also needs ${what}` }));
  const severity = certain.length > 0 && source === undefined ? 'error' : 'warning';
  const finding = problem(RULE, need.place, wordingOf(text, need), `needs ${what}`, severity, more);
  return need.unless === undefined ? finding : { ...finding, doubt: {} };
}

function consequenceOf({ from, when, via, consequence }: Need, { head }: ClusterChange): string {
  if (consequence === undefined) return when === 'start' ? ': new pods cannot start' : '';
  const waits = (object: DesiredObject): boolean => linksOf(object).some(({ to }) => to === from);
  const waiting = via === HEALTH_CHECKS ? [...head].flatMap(([key, object]) => (waits(object) ? shortName(key) : [])) : [];
  return `: ${consequence}${waiting.length > 0 ? `, which blocks ${firstOf(waiting, NAMED)}` : ''}`;
}

/** Whether something that works today is known to stop working. */
function isCertain({ need, failure, wasMet }: UnmetNeed, cluster: ClusterChange): boolean {
  const { before, after } = sidesOf(cluster);
  if (need.basis === 'inferred' || need.optional || failure === 'abandoned' || failure === 'undeclared') return false;
  if (cluster.removals.has(after.providers.get(need.from)?.key ?? '')) return false;
  if (after.inventory && workloadsById(after.inventory).get(need.from)?.replicas === 0) return false;
  if (need.via === HEALTH_CHECKS && failure === 'mismatch') return true;
  return failure === 'deleted' || wasMet || (failure === 'absent' && need.type === 'reference' && before.providers.has(need.from));
}
