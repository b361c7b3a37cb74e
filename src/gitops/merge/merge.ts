/** What merging a change does to one cluster: the summary, the findings, and what was not judged. */
import { provisioners } from '../../kubernetes/addons/installations.js';
import type { Finding } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import { firstOf, plural } from '../../model/list.js';
import { memoize } from '../../model/memoize.js';
import { MERGE_ACTIONS, type MergeEffect, type ObjectEffect, type UnknownEffect } from '../../model/merge.js';
import type { Json } from '../../model/values.js';
import { areaOfField } from '../areas/objects.js';
import { describeFields, type FieldPath } from '../desired/changed-fields.js';
import { hasDigest, replacedKey } from '../generated-names.js';
import { isJudgedAsWhole, unjudgedFields } from '../desired/judged-fields.js';
import { type DesiredObject, isWorkload, kindOf, nameOf } from '../../input/read/desired-object.js';
import type { ClusterChange } from '../clusters.js';
import { lacksInput, UNLESS_UNREAD } from '../missing-inputs.js';
import { isDumped } from '../repository.js';
import { abandonedBindings } from './abandoned-bindings.js';
import { changesBeyondAdditions } from './additions.js';
import { brokenDependencies } from './broken-dependencies.js';
import { dependencyCycles } from './dependency-cycles.js';
import { forcedKeys } from './forced-syncs.js';
import { missingPaths } from './missing-paths.js';
import { moveOutcomes } from './moves.js';
import { removedNetwork } from './network.js';
import { LISTED, type Outcome } from './outcome.js';
import { releaseOutcomes } from './releases.js';
import { deletionOutcomes, leftBehind } from './removals.js';
import { replacedVolumes } from './replaced-volumes.js';
import { gatedLimit, type Restart } from './restarts.js';
import { generatedChanges, nameIn, shortName, sidesOf } from './sides.js';
import { strayWorkloads } from './stray-workloads.js';
import { unknownEffects } from './unknown-effects.js';
import { opaqueDeployers } from './unknown-sources.js';
import { unmetNeedsOf } from './unmet-needs.js';
import { unservedWebhooks } from './unserved-webhooks.js';
import { type Update, updateOutcome } from './updates.js';

export interface Merge extends MergeEffect {
  readonly unknown: readonly UnknownEffect[];
  readonly findings: readonly Finding[];
  /** The rollouts that the merge starts. */
  readonly restarts: readonly Restart[];
}

/** The nodes that a provisioner replaces because of a changed object. */
function nodeReplacements({ base, head, snapshot }: ClusterChange, key: string): Outcome[] {
  const [old, now] = [base.get(key), head.get(key)];
  if (!old || !now || now.delivery.update === 'never') return [];
  const objects = (): Json[] =>
    uniqueBy([...head.values(), ...(snapshot?.objects ?? [])], (one) => `${kindOf(one)} ${nameOf(one)}`).map(({ value }) => value);
  const replacements = provisioners().flatMap(({ replacementsAfter }) =>
    replacementsAfter({ before: old.value, after: now.value }, objects, snapshot?.inventory.nodes),
  );
  return replacements.map(({ pool, fields, nodes, atOnce, isCertain }) => {
    const subject = nodes === undefined ? 'its nodes' : plural(nodes, 'node');
    const cause = `${subject} ${isCertain ? 'will' : 'may'} drift, because ${kindOf(now)} ${nameOf(now)} changes ${firstOf(fields, LISTED)}`;
    const pace = atOnce === undefined ? [] : [atOnce === 0 ? 'its disruption budget allows no replacement' : `${atOnce} at a time`];
    const effect: ObjectEffect = { action: atOnce === 0 ? 'skip' : 'replace', object: `Nodes of ${pool}`, details: [cause, ...pace] };
    return { effect: isCertain || atOnce === 0 ? effect : { ...effect, uncertain: true }, findings: [] };
  });
}

export const mergeOf = memoize((cluster: ClusterChange): Merge => {
  const hasChanges = cluster.changed.length > 0;
  const releases = releaseOutcomes(cluster);
  // The line of a release stands for the object that installs it.
  const installers = new Set(releases.map(({ installer }) => installer));
  const reinstallers = new Set(releases.flatMap(({ installer, effect }) => (effect.action === 'replace' ? [installer] : [])));
  const moves = moveOutcomes(cluster, reinstallers);
  const applied = new Set([...cluster.changed.filter((key) => cluster.head.has(key)), ...forcedKeys(cluster)]);
  const updates = [...new Set([...applied, ...moves.keys()])].flatMap((key): Update[] => {
    const update = applied.has(key) ? withMissingInput(updateOutcome(cluster, key), cluster, key) : undefined;
    const own = installers.has(key) && update?.effect.action !== 'reject' ? undefined : update;
    return [withMove(own, moves.get(key)) ?? []].flat();
  });
  const nodes = cluster.changed.flatMap((key) => nodeReplacements(cluster, key));
  const outcomes = [...nodes, ...releases, ...updates, ...(hasChanges ? deletionOutcomes(cluster) : []), ...leftBehind(cluster)];
  const scopes = new Map(
    cluster.changed.map((key) => {
      const [old, now] = [cluster.base, cluster.head].map((side) => side.get(key)?.delivery.deployer.object?.registered);
      return [shortName(key), old?.isAssumed ? old : (now ?? old)];
    }),
  );
  const objects = outcomes.map(({ effect }) => withDeclaredKinds(withClusters(effect, scopes.get(effect.object)), cluster));
  return {
    cluster: cluster.name,
    objects: objects.toSorted((a, b) => MERGE_ACTIONS.indexOf(a.action) - MERGE_ACTIONS.indexOf(b.action)),
    unknown: unknownEffects(cluster),
    findings: [
      ...outcomes.flatMap(({ findings }) => findings),
      ...missingPaths(cluster),
      ...abandonedBindings(cluster),
      ...(hasChanges ? [...removedNetwork(cluster), ...replacedVolumes(cluster)] : []),
      ...(hasChanges ? [...brokenDependencies(cluster), ...dependencyCycles(cluster), ...strayWorkloads(cluster)] : []),
    ],
    restarts: updates.flatMap(({ restart }) => (restart && restart.pace.pods > 0 ? [restart] : [])),
  };
});

function withMissingInput(update: Update | undefined, cluster: ClusterChange, key: string): Update | undefined {
  if (update?.effect.action !== 'reject' || !lacksInput(cluster, key)) return update;
  return { ...update, effect: { ...update.effect, details: [...update.effect.details, UNLESS_UNREAD] } };
}

/** A moved object may change as well. */
function withMove(update: Update | undefined, move: Outcome | undefined): Update | undefined {
  if (!update || !move) return update ?? move;
  const findings = [...move.findings, ...update.findings];
  if (MERGE_ACTIONS.indexOf(update.effect.action) <= MERGE_ACTIONS.indexOf('replace')) return { ...update, findings };
  const details = [...move.effect.details, ...(move.effect.uncertain ? update.effect.details : [])];
  return { ...update, effect: { ...move.effect, details }, findings };
}

/** Says which clusters of a generator get an effect, unless the name of the target does. */
function withClusters(effect: ObjectEffect, registered: DesiredObject['registered']): ObjectEffect {
  const { selector, exceptions = [] } = registered ?? {};
  if (registered?.isAssumed && !selector) return { ...effect, details: [...effect.details, 'if the cluster is registered already'] };
  if (selector === undefined || (selector !== '' && exceptions.length === 0)) return effect;
  const clause = `on every ${selector === '' ? 'registered' : 'such'} cluster${exceptions.length > 0 ? ` except ${firstOf(exceptions, LISTED)}` : ''}`;
  return { ...effect, details: [...effect.details, clause] };
}

/** An Argo Rollout has the key of a Deployment. */
function withDeclaredKinds(effect: ObjectEffect, cluster: ClusterChange): ObjectEffect {
  const rename = (text: string): string =>
    text.replace(/\bDeployment [^\s,]+/g, (key) => (cluster.head.has(key) || cluster.base.has(key) ? nameIn(cluster, key) : key));
  const { object, details, cascades } = effect;
  return { ...effect, object: rename(object), details: details.map(rename), ...(cascades && { cascades: cascades.map(rename) }) };
}

/** Whether the pace of a rollout depends on a feature gate, and is therefore not simulated. */
export function usesGatedLimit(cluster: ClusterChange, key: string): boolean {
  const old = cluster.base.get(key);
  const now = cluster.head.get(key);
  if (!old || !now || !gatedLimit(now)) return false;
  return gatedLimit(now) !== gatedLimit(old) || mergeOf(cluster).restarts.some((restart) => restart.key === key);
}

const worstFirst = (object: DesiredObject, paths: readonly FieldPath[]): FieldPath[] =>
  paths.toSorted((a, b) => Number(!areaOfField(object, a)) - Number(!areaOfField(object, b)));

/** Why the change of an object was not fully judged. Undefined if it was. */
export function whyUnjudged(cluster: ClusterChange, key: string): string | undefined {
  const [old, now] = [cluster.base.get(key), cluster.head.get(key)];
  const object = (now ?? old)!;
  if (replacedKey(cluster, key) !== undefined) return `${kindOf(object)}: ${describeFields(generatedChanges(cluster, key)) || 'its name'}`;
  if (!(old && now) && !isJudgedAsWhole(object, now ? 'create' : 'delete')) return `${kindOf(object)} is not simulated`;
  const unserved = now ? unservedWebhooks(cluster, key) : [];
  if (unserved.length > 0) return `${kindOf(object)}: whether ${firstOf(unserved, LISTED)} has a backend`;
  const mayBeUsed =
    !now && !isDumped(cluster.snapshot) && !isWorkload(object) && !hasDigest(key) && opaqueDeployers(key, cluster).length > 0;
  if (mayBeUsed) return `${kindOf(object)}: its users in what was not rendered`;
  const { unknown = [], needSnapshot = [] } = old && now ? unjudgedFields(now, changesBeyondAdditions(cluster, key)) : {};
  const { providers } = sidesOf(cluster).after;
  const unresolved = unmetNeedsOf(cluster).flatMap(({ need, failure }) =>
    failure === 'unknown' && (providers.get(need.from)?.key ?? need.from) === key ? [shortName(need.to)] : [],
  );
  const reasons = [
    ...(usesGatedLimit(cluster, key) ? [`${gatedLimit(object)}, which stops several pods at once if its feature gate is on`] : []),
    ...(unknown.length > 0 ? [describeFields(worstFirst(object, unknown))] : []),
    ...(needSnapshot.length > 0 && !cluster.snapshot ? [`${describeFields(worstFirst(object, needSnapshot))} without a snapshot`] : []),
    ...(unresolved.length > 0 ? [`the existence of ${firstOf([...new Set(unresolved)], LISTED)}`] : []),
  ];
  return reasons.length === 0 ? undefined : `${kindOf(object)}: ${reasons.join('; ')}`;
}
