/** Applies tolerations to findings: those of the configuration and the command line, and the annotations of owners. */
import { entityId, workloadId } from '../../kubernetes/dependencies/entity.js';
import { dataLossOf } from '../../kubernetes/software/data-loss.js';
import { matchesSelectorString } from '../../kubernetes/selector.js';
import { placeBelow } from '../../model/cluster-object.js';
import type { Acceptance, Harm } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import { matchesWildcard } from '../../model/pattern.js';
import { placeOf } from '../../model/place.js';
import type { Timeline } from '../../model/timeline.js';
import { type Allowance, allows, formatAllowance, outageName, TOLERATE_ANNOTATION, type Toleration } from '../../model/toleration.js';
import { identityText } from '../../model/wording.js';
import { ALWAYS, harmsOf } from './harms.js';
import { type Subject, subjectOf } from './subjects.js';

export interface Tolerations {
  readonly inventory: Inventory;
  readonly listed: readonly Toleration[];
  /** False with `--no-ignores`. */
  readonly readsAnnotations: boolean;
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

function tolerationFor(needs: Allowance, subject: Subject | undefined, policy: Tolerations, isEmptyDir: boolean): Toleration | undefined {
  const listed = policy.listed.find((one) => allows(one, needs) && appliesTo(one, subject));
  if (listed || !subject || !policy.readsAnnotations) return listed;
  const owners = (subject.workloads.length > 0 ? subject.workloads : [undefined]).map((workload) => {
    const annotation = annotationOf(policy.inventory, subject.namespace, workload);
    return annotation && allows(annotation, needs)
      ? annotation
      : isEmptyDir && workload
        ? disposableData(policy.inventory, workload)
        : undefined;
  });
  return owners.every(Boolean) ? owners[0] : undefined;
}

/** Whether a workload may be down for any length of time. */
export function toleratesAnyDowntime(workload: Workload, policy: Tolerations): boolean {
  const subject = { namespace: workload.namespace ?? 'default', name: workload.name, workloads: [workload] };
  return tolerationFor({ downtime: 'any' }, subject, policy, false) !== undefined;
}

function acceptanceOf(harm: Harm, subject: Subject | undefined, policy: Tolerations): Acceptance | undefined {
  const { needs, isEmptyDir } = harm;
  if (!needs) return undefined;
  // No wildcard matches the name of an outage.
  const named = subject ? undefined : policy.listed.find((one) => one.workloads?.includes(outageName(harm)) && allows(one, needs));
  const toleration = named ?? tolerationFor(needs, subject, policy, isEmptyDir === true);
  return toleration && { by: toleration.by, reason: toleration.reason, ...(toleration.place && { place: toleration.place }) };
}

const MAX_NAMED = 3;

/** Marks the tolerated harms of a finding, and makes the finding a note if it has no others. Its fingerprint stays the same. */
export function tolerate(finding: Finding, timeline: Timeline, policy: Tolerations): Finding {
  const { severity, ruled = severity, message } = finding;
  const harms = severity === 'info' ? [] : harmsOf(finding, severity, timeline, ALWAYS);
  const targets = uniqueBy(harms, ({ target }) => target).map((harm) => {
    const subject = harm.needs && subjectOf(policy.inventory, harm);
    return { target: harm.target, subject, acceptance: acceptanceOf(harm, subject, policy) };
  });
  const subjects = targets.flatMap(({ target, subject }) => (subject ? { target, name: `${subject.namespace}/${subject.name}` } : []));
  const tolerated = targets.flatMap(({ target, acceptance }) => (acceptance ? { target, acceptance } : []));
  if (tolerated.length === 0) return subjects.length > 0 ? { ...finding, subjects } : finding;
  const marked = { ...finding, identity: identityText(finding), subjects, tolerated };
  const reasons = firstOf([...new Set(tolerated.map(({ acceptance }) => acceptance.reason))], MAX_NAMED);
  if (tolerated.length === targets.length) return { ...marked, severity: 'info', ruled, message: `${message}; tolerated: ${reasons}` };
  const names = tolerated.map(({ target }) => target);
  return { ...marked, message: `${message}; tolerated only for ${firstOf(names, MAX_NAMED)}` };
}
