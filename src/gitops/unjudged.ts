/** Says what a change touches that was not judged. */
import { yamlLines } from '../advice/repair/write.js';
import type { Unused } from '../model/doubt.js';
import type { Masker } from '../model/masked.js';
import type { Place } from '../model/place.js';
import { memoize } from '../model/memoize.js';
import { NOT_JUDGED, UNDEPLOYED } from '../report/compare/rendered-diff.js';
import { firstOf } from '../model/list.js';
import { isEqual, textAt, valueAt, type Json, recordOf, isRecord } from '../model/values.js';
import { type DesiredObject, kindOf, nameOf } from '../input/read/desired-object.js';
import { significantContent } from '../source/secrets/significant.js';
import type { Deployer } from './delivery.js';
import { isDeployer } from './deployer-kinds.js';
import { lostSelection } from './labels/edits.js';
import { HEALTH_CHECKS } from './merge/link-needs.js';
import { shortName, storedChanges } from './merge/sides.js';
import { unmetNeedsOf } from './merge/unmet-needs.js';
import { isReplaced, replacedKey } from './generated-names.js';
import { admissionOf, refusalOf } from './validation/admission.js';
import { hasUnresolvedVariables } from './desired/variables.js';
import { baseName } from '../source/paths.js';
import { whyUnjudged } from './merge/merge.js';
import { whyBalancerIsUnjudged } from './balancers/workloads.js';
import { changedPlace } from './blame.js';
import type { RepositoryChange } from './change.js';
import type { ClusterChange } from './clusters.js';
import type { OwnedGap } from './deploy.js';
import { changedExternalFields, externalChange, isFluxSource } from './external-changes.js';
import { areaOf, deploysInfrastructure } from './areas/cluster.js';
import { deliversOnlyApplication, editsOnlyApplication, whyPartIsUnjudged } from './areas/edits.js';
import { unjudgedBySamples } from './samples.js';
import { unreadFiles } from './unread-files.js';
import { type Finding, UNJUDGED } from '../model/finding.js';
import { unusedInput } from '../input/read/explain/problem.js';
import { identified } from '../model/wording.js';

export interface Unjudged {
  readonly file: string;
  readonly reason: string;
  /** The edited line, if it is known. */
  readonly place?: Place;
  /** The edit touches nothing on which the cluster relies. It is listed, and is no doubt. */
  readonly isOfApplication?: boolean;
  /** No deployment reads the file, so only its words suggest what it concerns. */
  readonly isUnread?: boolean;
  /** The edit is known to touch a part on which the cluster relies. */
  readonly isOfCluster?: boolean;
}

/** The gaps of one side whose content the other side does not have. */
export function differingGaps(own: readonly OwnedGap[], other: readonly OwnedGap[]): OwnedGap[] {
  const others = Map.groupBy(other, ({ owner }) => owner);
  return own.filter(({ owner, target, content, place }) => {
    const isSame = (gap: OwnedGap): boolean => (gap.place.file === place.file || gap.target === target) && isEqual(gap.content, content);
    return !others.get(owner)?.some(isSame);
  });
}

export function unjudgedFiles(change: RepositoryChange): Unjudged[] {
  const { base, head, changedFiles } = change;
  const changedGaps = differingGaps(head.deployments.gaps, base.deployments.gaps);
  const gaps = [...changedGaps, ...differingGaps(base.deployments.gaps, head.deployments.gaps).filter(({ kind }) => kind === 'skipped')];
  const unrendered = gaps.flatMap(({ place, inputs = [], files, reason, owner, hasExactObjects = false }) => {
    const direct = [place.file, ...inputs].filter((file) => changedFiles.has(file));
    const isOfCluster = change.clusters.some((cluster) => deploysInfrastructure(cluster, owner));
    const edited = direct.length > 0 ? direct : files.filter((file) => changedFiles.has(file));
    return edited.map((file) => ({ file, reason, isOfApplication: hasExactObjects && !isOfCluster, isOfCluster }));
  });
  const ofFiles = oneOfEach([...unreadFiles(change), ...unrendered, ...unjudgedBySamples(change)], ({ file }) => file);
  const ofObjects = unjudgedObjects(change).map(({ key: _key, old: _old, object: _object, ...entry }) => entry);
  return oneOfEach([...ofFiles, ...ofObjects], ({ file, reason }) => `${file}\n${reason}`);
}

/** The first doubt of each group, or else its first entry. */
const oneOfEach = (entries: readonly Unjudged[], keyOf: (entry: Unjudged) => string): Unjudged[] =>
  [...Map.groupBy(entries, keyOf).values()].map((group) => group.find(({ isOfApplication }) => !isOfApplication) ?? group[0]!);

/** Whether each changed file was rendered in full. */
export const isFullyRendered = ({ base, head, changedFiles }: RepositoryChange, unjudged: readonly Unjudged[]): boolean =>
  unjudged.length === 0 && [...changedFiles].every((file) => [base, head].some(({ deployments }) => deployments.used.has(file)));

/** `old` is undefined if the change adds the object, and `object` if it deletes it. */
type UnjudgedObject = Unjudged & {
  readonly key: string;
  readonly old: DesiredObject | undefined;
  readonly object: DesiredObject | undefined;
};

const unjudgedObjects = memoize((change: RepositoryChange): UnjudgedObject[] =>
  change.clusters.flatMap((cluster) =>
    cluster.changed.flatMap((key) => {
      const object = cluster.head.get(key) ?? cluster.base.get(key)!;
      const cause = whyNotJudged(change, cluster, key);
      if (cause === undefined) return [];
      const { file } = changedPlace(change, cluster, key) ?? object.place;
      const isUntouched = cluster.maybeOld.has(key) && !change.changedFiles.has(file);
      return {
        file: (isUntouched && repairedFile(change)) || file,
        ...cause,
        key,
        old: cluster.base.get(replacedKey(cluster, key) ?? key),
        object: cluster.head.get(key),
      };
    }),
  ),
);

/** A changed file of a build that failed in the base. */
const repairedFile = ({ base, changedFiles }: RepositoryChange): string | undefined =>
  base.deployments.gaps.flatMap(({ error, files }) => (error === undefined ? [] : files)).find((file) => changedFiles.has(file));

/** Whether only the revision of a source changes, and only releases that were rendered use the source. */
function isRenderedBump(cluster: ClusterChange, key: string): boolean {
  const source = cluster.head.get(key);
  if (!source || !isFluxSource(source) || storedChanges(cluster, key).some(([, field]) => field !== 'ref' && field !== 'version'))
    return false;
  const isSource = (reference: unknown): boolean =>
    textAt(reference, 'kind') === kindOf(source) && textAt(reference, 'name') === nameOf(source);
  const usersBy = (path: string): Deployer[] =>
    [...cluster.deployers.head.values()].filter(({ object }) => isSource(valueAt(object?.value, path)));
  const releases = usersBy('spec.chartRef');
  return releases.length > 0 && releases.every(({ rendering }) => rendering === 'complete') && usersBy('spec.sourceRef').length === 0;
}

/** A chart or an operator may create what a new health check names. If it does not, all that depends on the Kustomization waits. */
function unknownHealthChecks(cluster: ClusterChange, key: string): Omit<Unjudged, 'file'> | undefined {
  const unknown = unmetNeedsOf(cluster).filter(
    ({ need, failure }) => failure === 'unknown' && need.from === key && need.via === HEALTH_CHECKS,
  );
  if (unknown.length === 0) return undefined;
  const names = unknown.map(({ need }) => shortName(need.to));
  const isOfApplication = !unknown.some(({ wasMet }) => wasMet) && !deploysInfrastructure(cluster, key);
  return { reason: `Kustomization: the existence of ${firstOf(names, NAMED)}, which a health check names`, isOfApplication };
}

function whyNotJudged({ clusters }: RepositoryChange, cluster: ClusterChange, key: string): Omit<Unjudged, 'file'> | undefined {
  const old = cluster.base.get(key);
  const now = cluster.head.get(key);
  const object = (now ?? old)!;
  if (cluster.maybeOld.has(key)) return { reason: 'the base was not rendered, so it is unknown what changes' };
  if (cluster.ambiguous.includes(key)) return { reason: `${key} is declared more than once, and only one changed declaration was applied` };
  if (hasUnresolvedVariables(object)) return { reason: 'a variable has no known value' };
  if (isRenderedBump(cluster, key) || isReplaced(cluster, key)) return undefined;
  if (isDeployer(object) || isFluxSource(object)) {
    const reason = externalChange(old, now);
    if (reason === undefined) return unknownHealthChecks(cluster, key);
    // The users of a deleted source are reported as broken dependencies.
    return { reason, isOfApplication: !now || deliversOnlyApplication(clusters, key, changedExternalFields(old!, now)) };
  }
  if (refusalOf(cluster, 'head', key)) return undefined;
  if (!old && admissionOf(cluster, 'head', key).isPartial)
    return { reason: `${kindOf(object)}: whether the object exists, of which the manifest has only some fields` };
  const ofDependents = whyBalancerIsUnjudged(cluster, key) ?? lostSelection(cluster, key);
  if (ofDependents !== undefined) return { reason: ofDependents, isOfCluster: areaOf(cluster, key) !== undefined };
  const reason = whyUnjudged(cluster, key) ?? whyPartIsUnjudged(cluster, key);
  if (reason === undefined) return undefined;
  return { reason, isOfApplication: editsOnlyApplication(cluster, key), isOfCluster: areaOf(cluster, key) !== undefined };
}

const NAMED = 10;

const filesOf = (entries: readonly Unjudged[]): string => firstOf([...new Set(entries.map(({ file }) => file))], NAMED);

export function unjudgedRemarks(entries: readonly Unjudged[]): string[] {
  const byReason = Map.groupBy(entries, ({ reason }) => reason);
  const groups = [...byReason].sort(([a], [b]) => Number(b === UNDEPLOYED) - Number(a === UNDEPLOYED));
  const shown = groups.length > NAMED + 1 ? groups.slice(0, NAMED) : groups;
  const others = groups.slice(shown.length).flatMap(([, group]) => group);
  return [
    ...shown.map(([reason, group]) => `${NOT_JUDGED}${filesOf(group)} (${reason}).`),
    ...(others.length > 0 ? [`${NOT_JUDGED}${others.length} more changes in ${filesOf(others)} (see -f json).`] : []),
  ];
}

const objectText = (key: string, object: DesiredObject | undefined): string =>
  `${key}\n${object ? yamlLines(withSortedKeys(withoutSecretValues(object))).join('\n') : ''}`;

/** Both sides of what was not judged: of the objects that give the reason, or else of the whole file. */
function editedTexts({ file, reason }: Unjudged, change: RepositoryChange): string[] {
  const objects = unjudgedObjects(change).filter((one) => one.file === file && one.reason === reason);
  if (objects.length > 0) return objects.map(({ key, old, object }) => `${objectText(key, old)}\n---\n${objectText(key, object)}`);
  const [before = '', after = ''] = [change.base, change.head].map(({ tree }) => tree.text(file));
  const contentOf = (text: string): string => significantContent(baseName(file), text);
  return [`before\n${contentOf(before)}`, `after\n${contentOf(after)}`];
}

function withSortedKeys<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withSortedKeys) as T;
  if (!isRecord(value)) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, withSortedKeys(value[key])])) as T;
}

function withoutSecretValues(object: DesiredObject): Json {
  const { data, stringData, ...rest } = object.value;
  return kindOf(object) === 'Secret' ? { ...rest, names: Object.keys({ ...recordOf(data), ...recordOf(stringData) }) } : object.value;
}

/** A doubt for each edit, or a note for that of an application. `mask` hides the values that come from Secrets. */
export const unjudgedFindings = (entries: readonly Unjudged[], change: RepositoryChange, mask: Masker): Finding[] =>
  entries.map((entry) => {
    const { file, reason, place = { file, pointer: '/0' } } = entry;
    const message = identified(`the change to ${file} was not judged (${reason})`, 'gitops/unjudged', file, reason);
    const unused: Unused = entry.isOfApplication
      ? { irrelevant: 'it concerns only an application' }
      : { doubt: { cause: 'unjudged-edit', content: { subject: file, texts: mask(editedTexts(entry, change)) } } };
    return unusedInput(UNJUDGED, place, message, 'not judged', { severity: 'info', ...unused });
  });

/** The edits of the cluster's own parts come first, and those of applications last. */
export function rankedForReview(entries: readonly Unjudged[]): Unjudged[] {
  const rankOf = ({ isOfCluster, isOfApplication, isUnread }: Unjudged): number => {
    if (!isOfApplication) return isOfCluster ? 0 : 1;
    return isUnread ? 2 : 3;
  };
  return entries.toSorted((a, b) => rankOf(a) - rankOf(b));
}
