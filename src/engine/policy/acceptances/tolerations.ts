/** Reads the entries of `tolerate`, `--tolerate` and the annotations of owners as acceptances. */
import { workloadId, entityId } from '../../../kubernetes/dependencies/entity.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { dataLossOf } from '../../../kubernetes/software/data-loss.js';
import { placeBelow } from '../../../model/cluster-object.js';
import { uniqueBy } from '../../../model/collections.js';
import type { Extent } from '../../../model/concern.js';
import type { Harm } from '../../../model/decision.js';
import type { ReportedFinding } from '../../../model/finding.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { matchesWildcard } from '../../../model/pattern.js';
import { placeOf } from '../../../model/place.js';
import type { Timeline } from '../../../model/timeline.js';
import {
  type Toleration,
  TOLERATE_ANNOTATION,
  formatAllowance,
  formatDowntime,
  type Allowance,
  allows,
  combineAllowances,
  losesVolumes,
  outageName,
  POD_DATA,
} from '../../../model/toleration.js';
import { harmsOf, ALWAYS } from '../../decision/harms.js';
import { ANY_DOWNTIME } from '../../decision/needs.js';
import { type Subject, subjectOf } from '../../decision/subjects.js';
import { describeShortfall } from '../bounds.js';
import type { Settings } from '../settings.js';
import { hasExpired, type Acceptance, LATER_CHANGES } from './acceptance.js';
import { MIGRATION } from './outdated.js';

export interface Tolerations {
  readonly inventory: Inventory;
  readonly listed: readonly Toleration[];
  readonly today: string;
  /** False with `--no-ignores`. */
  readonly readsAnnotations: boolean;
}

/** The tolerations for the findings in a file. */
export function tolerationsFor(
  inventory: Inventory,
  settings: Settings,
  { tolerations, ignores, today }: { readonly tolerations: readonly Toleration[]; readonly ignores: boolean; readonly today: string },
): Tolerations {
  return { inventory, listed: [...(ignores ? settings.tolerations : []), ...tolerations], today, readsAnnotations: ignores };
}

const matchesAny = (name: string, patterns: readonly string[]): boolean => patterns.some((pattern) => matchesWildcard(name, pattern));

/** A Service is matched by its own name, or by those of all workloads behind it. Unknown labels match no selector. */
function appliesTo({ namespaces, selector, workloads: names }: Toleration, subject: Subject | undefined): boolean {
  if (!subject) return !namespaces && !names && selector === undefined;
  const { namespace, name, workloads } = subject;
  const holdsForAll = (test: (workload: Workload) => boolean): boolean => workloads.length > 0 && workloads.every(test);
  return (
    (!namespaces || matchesAny(namespace, namespaces)) &&
    (!names || matchesAny(`${namespace}/${name}`, names) || holdsForAll((one) => matchesAny(`${namespace}/${one.name}`, names))) &&
    (selector === undefined || holdsForAll(({ labels }) => labels !== undefined && matchesSelectorString(labels, selector)))
  );
}

/** The annotation of a workload replaces that of its namespace, so that an owner can also ask for less. */
function annotationOf({ objects }: Inventory, namespace: string, workload: Workload | undefined): Toleration | undefined {
  const own = workload && objects?.get(workloadId(workload));
  const object = own?.tolerates ? own : objects?.get(entityId('Namespace', undefined, namespace));
  if (!object?.tolerates) return undefined;
  const { allowance, pointer } = object.tolerates;
  const reason = `${object.id} has ${TOLERATE_ANNOTATION}: ${formatAllowance(allowance)}`;
  return { ...allowance, by: 'annotation', reason, place: placeBelow(object, pointer) };
}

/** The cluster autoscaler's annotations allow the loss of emptyDirs, but say nothing about downtime. */
function disposableData(inventory: Inventory, workload: Workload): Toleration | undefined {
  const { pods = [], mounts = [] } = workload;
  const marks = pods.flatMap(({ disposable }) => disposable ?? []);
  if (marks.length === 0 || marks.length < pods.length) return undefined;
  const kept = mounts.filter(({ volume }) => !marks.every(({ volumes }) => volumes?.includes(volume) ?? true));
  if (dataLossOf(inventory, { ...workload, mounts: kept }).emptyDir) return undefined;
  return { dataLoss: true, by: 'annotation', reason: `its pods have ${marks[0]!.annotation}`, place: placeOf(pods[0]!) };
}

/** The word of the owners counts only if all of them agree, so the annotation that falls short is preferred. */
function annotationFor(needs: Allowance, subject: Subject, inventory: Inventory, isEmptyDir: boolean): Toleration[] {
  const owners = (subject.workloads.length > 0 ? subject.workloads : [undefined]).map((workload) => {
    const annotation = annotationOf(inventory, subject.namespace, workload);
    if (!isEmptyDir || !workload || (annotation && allows(annotation, needs))) return annotation;
    return disposableData(inventory, workload) ?? annotation;
  });
  if (!owners.every((owner) => owner !== undefined)) return [];
  return [owners.find((owner) => !allows(owner, needs)) ?? owners[0]!];
}

/** The tolerations whose scope includes a subject, whatever they allow. */
function tolerationsOf(needs: Allowance, subject: Subject | undefined, policy: Tolerations, isEmptyDir: boolean): Toleration[] {
  const annotations = subject && policy.readsAnnotations ? annotationFor(needs, subject, policy.inventory, isEmptyDir) : [];
  return [...policy.listed.filter((one) => appliesTo(one, subject)), ...annotations];
}

/** Whether a workload may be down for any length of time. */
export function toleratesAnyDowntime(workload: Workload, policy: Tolerations): boolean {
  const subject = { namespace: workload.namespace ?? 'default', name: workload.name, workloads: [workload] };
  return tolerationsOf(ANY_DOWNTIME, subject, policy, false).some((one) => allows(one, ANY_DOWNTIME) && !hasExpired(one, policy.today));
}

/** The loss of data that the tolerations accept for a workload, if any. */
export function toleratedLossOf(workload: Workload, policy: Tolerations): Allowance | undefined {
  const subject = { namespace: workload.namespace ?? 'default', name: workload.name, workloads: [workload] };
  const own = tolerationsOf(POD_DATA, subject, policy, false).filter((one) => one.dataLoss && !hasExpired(one, policy.today));
  if (own.length === 0) return undefined;
  return own.every(({ isEphemeral }) => isEphemeral) ? POD_DATA : { dataLoss: true };
}

/** Whether a toleration lists its workloads by name. */
export const namesItsWorkloads = ({ workloads }: Toleration): boolean => workloads?.every((name) => !name.includes('*')) === true;

const grantOf = ({ downtime, dataLoss, isEphemeral }: Allowance): Extent => ({
  ...(downtime !== undefined && { downtime: formatDowntime(downtime) }),
  ...(dataLoss && { dataLoss: isEphemeral ? 'ephemeral' : 'persistent' }),
});

/** What a toleration for named workloads allows beyond a harm. */
function excessOf(given: Toleration, needs: Allowance): string | undefined {
  if (!namesItsWorkloads(given)) return undefined;
  if (given.downtime === 'any' && needs.downtime !== undefined) return LATER_CHANGES;
  const addsVolumes = given.by === 'toleration' && needs.isEphemeral && losesVolumes(given);
  return addsVolumes ? `the loss of volumes, until you write dataLoss: ephemeral or run ${MIGRATION}` : undefined;
}

function acceptancesOfTarget(harms: readonly Harm[], policy: Tolerations): Acceptance[] {
  const allowances = harms.map((harm) => harm.needs);
  if (!allowances.every((allowance) => allowance !== undefined)) return [];
  const harm = harms[0]!;
  const needs = combineAllowances(allowances);
  const subject = subjectOf(policy.inventory, harm);
  // No wildcard matches the name of an outage.
  const named = subject ? [] : policy.listed.filter(({ workloads }) => workloads?.includes(outageName(harm)));
  return [...named, ...tolerationsOf(needs, subject, policy, harm.isEmptyDir === true)].map((source) => ({
    source,
    target: harm.target,
    lapses: allows(source, needs) ? [] : [harm.kind === 'unknown' ? 'it settles no doubt' : describeShortfall(source, needs)],
    excess: excessOf(source, needs),
    grants: () => grantOf(source),
  }));
}

const harmsByTarget = (finding: ReportedFinding, timeline: Timeline): Harm[][] =>
  finding.severity === 'info'
    ? []
    : [...Map.groupBy(harmsOf(finding, finding.severity, timeline, ALWAYS), ({ target }) => target).values()];

export const readTolerations = (finding: ReportedFinding, timeline: Timeline, policy: Tolerations): Acceptance[] =>
  harmsByTarget(finding, timeline).flatMap((harms) => acceptancesOfTarget(harms, policy));

/** Adds the name under which a toleration applies to each target. A doubt about the cluster has its targets in all of `timelines`. */
export function withSubjects(finding: ReportedFinding, timelines: readonly Timeline[], inventory: Inventory): ReportedFinding {
  const harms = timelines.flatMap((timeline) => harmsByTarget(finding, timeline).flat()).filter(({ needs }) => needs);
  const subjects = uniqueBy(harms, ({ target }) => target).flatMap((harm) => {
    const subject = subjectOf(inventory, harm);
    if (subject) return { target: harm.target, name: `${subject.namespace}/${subject.name}` };
    return finding.doubt ? { target: harm.target, name: harm.target } : [];
  });
  return subjects.length > 0 ? { ...finding, subjects } : finding;
}
