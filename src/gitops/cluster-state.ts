import type { Rule } from '../engine/judge/rule/rule.js';
import type { Finding } from '../model/finding.js';
import { lazy } from '../model/memoize.js';
import { identityText } from '../model/wording.js';
import { type Applied, applyManifests, factsOf } from './desired/apply.js';
import type { DesiredObject } from '../input/read/desired-object.js';
import type { Fragment } from '../input/read/fragment.js';
import { manifestHazards } from './merge/hazards.js';
import { mergeOf } from './merge/merge.js';
import { manifestsOf } from './merge/sides.js';
import type { ClusterChange } from './clusters.js';
import { withDoubtOfInputs } from './missing-inputs.js';
import type { Snapshot } from './repository.js';
import { affectedKeys } from './validation/admission.js';
import { validationFindings } from './validation/findings.js';
import { claimConflicts } from './validation/rollout/claims.js';

/** One side of a cluster, with its manifests applied. */
export interface ClusterState {
  readonly cluster: ClusterChange;
  readonly snapshot: Snapshot | undefined;
  readonly objects: readonly DesiredObject[];
  readonly apply: (observed: readonly Fragment[]) => Applied;
  readonly findings: (rules: readonly Rule[]) => Finding[];
}

/** The findings of these rules are caused by the change, wherever their subject is declared. */
const CAUSED_BY_CHANGE = /^(?:manifest\/(?:budget-removed|service-without-pods)|input\/rule)$/;

/** `validated` tells whether all objects are validated, or only those that the change affects. With `none`, no object is judged by itself. */
export function clusterState(
  cluster: ClusterChange,
  side: 'base' | 'head',
  snapshot: Snapshot | undefined,
  declaredVersion: string | undefined,
  validated: 'all' | 'affected' | 'none',
): ClusterState {
  const manifests = manifestsOf(cluster, side, snapshot);
  const results = new Map<string, Applied>();
  const apply: ClusterState['apply'] = (observed) => {
    const key = observed.map(({ at }) => at.file + at.pointer).join('\n');
    return results.getOrInsertComputed(key, () => applyManifests(observed, manifests));
  };
  const objects = [...manifests.objects.values()];
  const files = new Set([...objects, ...manifests.previous.values()].map(({ place }) => place.file));
  const hazards = (rules: readonly Rule[]): Finding[] =>
    manifestHazards(apply(snapshot?.fragments ?? []), declaredVersion, rules).filter(
      ({ rule, evidence }) => CAUSED_BY_CHANGE.test(rule) || evidence.some(({ place }) => files.has(place.file)),
    );
  const invalid = lazy(() =>
    invalidObjects(cluster, side, manifests.objects, validated === 'all' ? [...cluster[side].keys()] : affectedKeys(cluster)),
  );
  const name = snapshot?.inventory.name ?? cluster.name;
  const pruned =
    side === 'head' && cluster.afterPruning ? clusterState(cluster.afterPruning, side, snapshot, declaredVersion, validated) : undefined;
  const findings: ClusterState['findings'] = (rules) => {
    const own = validated === 'none' ? [] : [...hazards(rules), ...invalid()];
    const all = [
      ...own,
      ...cluster.conflicts[side],
      ...(side === 'head' ? [...mergeOf(cluster).findings, ...claimConflicts(cluster)] : []),
    ];
    const merged = all.map((finding) => ({ ...withDoubtOfInputs(finding, cluster, side), cluster: name }));
    return [...merged, ...onlyAfterPruning(cluster, pruned?.findings(rules) ?? [], merged)];
  };
  return { cluster, snapshot, objects, apply, findings };
}

/** The faults of the objects with these keys, and what could not be read of those that are applied. */
function invalidObjects(
  cluster: ClusterChange,
  side: 'base' | 'head',
  applied: ReadonlyMap<string, DesiredObject>,
  keys: readonly string[],
): Finding[] {
  const faults = new Map(keys.map((key) => [key, validationFindings(cluster, side, key)]));
  const unread = [...applied].flatMap(([key, object]) =>
    faults.get(key)?.some(({ severity }) => severity === 'error') ? [] : (factsOf(object)[0]?.problems ?? []),
  );
  return [...[...faults.values()].flat(), ...unread.filter(({ severity }) => severity !== 'info')];
}

/** A manual sync may prune. An automated one without `prune` never does, so there the hazard is only a warning. */
function onlyAfterPruning({ base, removals }: ClusterChange, pruned: readonly Finding[], merged: readonly Finding[]): Finding[] {
  const known = new Set(merged.map((finding) => finding.rule + identityText(finding)));
  const isManual = [...removals].some(([key, { outcome }]) => outcome === 'pending' && base.get(key)!.delivery.deployer.sync === 'manual');
  return pruned
    .filter((finding) => !known.has(finding.rule + identityText(finding)))
    .map((finding) => ({
      ...finding,
      identity: identityText(finding),
      message: `after a sync with pruning, ${finding.message}`,
      severity: finding.severity === 'error' && !isManual ? 'warning' : finding.severity,
    }));
}
