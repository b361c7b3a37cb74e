/** What an update may change in a Pod, and in the template of a Job. Every other field is immutable. All values are in decoded form. */
import { isEqual, type Json, numberAt, omit, recordAt, recordOf, recordsOf, textAt } from '../../model/values.js';
import { pullPolicy } from '../stored/defaults.js';

const ACCOUNT = ['serviceAccountName', 'serviceAccount'];
const CONTAINERS = ['initContainers', 'containers'];
/** Admission derives these from the pod's PriorityClass and RuntimeClass. */
const DERIVED = ['priority', 'preemptionPolicy', 'overhead'];

/** The server stores the account under both names, so an update that drops one name keeps the account. */
function changesAccount(old: Json, now: Json, byDefault: string | undefined): boolean {
  const [before = byDefault, after = before] = [old, now].map((spec) => spec.serviceAccountName ?? spec.serviceAccount);
  return before !== after;
}

const withoutNodeSelection = (spec: Json): Json => ({
  ...omit(spec, ['nodeSelector']),
  affinity: omit(recordAt(spec, 'affinity'), ['nodeAffinity']),
});

/** `validatePodTemplateUpdate` in kubernetes `pkg/apis/batch/validation`. A suspended Job is taken not to have started. */
export function refusesJobTemplate(before: unknown, after: unknown, isSuspended: boolean): boolean {
  function immutablePart(template: unknown): Json {
    const metadata = recordAt(template, 'metadata');
    const spec = omit(recordAt(template, 'spec'), ACCOUNT);
    if (!isSuspended) return { metadata, spec };
    return {
      metadata: omit(metadata, ['labels', 'annotations']),
      spec: omit(withoutNodeSelection(spec), ['tolerations', 'schedulingGates']),
    };
  }
  return (
    changesAccount(recordAt(before, 'spec'), recordAt(after, 'spec'), undefined) || !isEqual(immutablePart(before), immutablePart(after))
  );
}

/** `ValidatePodUpdate` in kubernetes `pkg/apis/core/validation`. */
export function refusesPodSpec(before: unknown, after: unknown): boolean {
  const [old, now] = [recordOf(before), recordOf(after)];
  const mutable = [...ACCOUNT, ...CONTAINERS, ...DERIVED, 'activeDeadlineSeconds', 'tolerations', 'schedulingGates'];
  const immutablePart = (spec: Json): Json => omit(old.schedulingGates ? withoutNodeSelection(spec) : spec, mutable);
  return (
    !isEqual(immutablePart(old), immutablePart(now)) ||
    changesAccount(old, now, 'default') ||
    CONTAINERS.some((key) => changesContainers(recordsOf(old[key]), recordsOf(now[key]), old.hostNetwork === true)) ||
    deadlineOf(now) > deadlineOf(old) ||
    !includesAll(tolerationsOf(now), tolerationsOf(old)) ||
    !includesAll(recordsOf(old.schedulingGates), recordsOf(now.schedulingGates))
  );
}

const deadlineOf = (spec: Json): number => numberAt(spec, 'activeDeadlineSeconds') ?? Infinity;
const includesAll = (all: readonly Json[], some: readonly Json[]): boolean => some.every((one) => all.some((other) => isEqual(one, other)));

/** The admission plugin DefaultTolerationSeconds restores these. */
const DEFAULT_TOLERATIONS = ['not-ready', 'unreachable'].map((name) => ({
  key: `node.kubernetes.io/${name}`,
  operator: 'Exists',
  effect: 'NoExecute',
}));

const tolerationsOf = (spec: Json): Json[] => [
  ...recordsOf(spec.tolerations).map((one) => omit(one, ['tolerationSeconds'])),
  ...DEFAULT_TOLERATIONS,
];

function changesContainers(before: readonly Json[], after: readonly Json[], hostNetwork: boolean): boolean {
  if (before.length !== after.length) return true;
  return before.some((old, index) => {
    const now = after[index]!;
    // The decoded form lacks the pull policy that is the default for its image.
    const hasSameDefault = pullPolicy(textAt(old, 'image')) === pullPolicy(textAt(now, 'image'));
    const ignored = hasSameDefault ? ['image'] : ['image', 'imagePullPolicy'];
    const immutablePart = (container: Json): Json => omit(withPodDefaults(container, hostNetwork), ignored);
    return !isEqual(immutablePart(old), immutablePart(now));
  });
}

/** `SetDefaults_Pod` in kubernetes `pkg/apis/core/v1/defaults.go`. Templates do not get these defaults. */
function withPodDefaults(container: Json, hostNetwork: boolean): Json {
  const resources = recordAt(container, 'resources');
  return {
    ...container,
    resources: { ...resources, requests: { ...recordAt(resources, 'limits'), ...recordAt(resources, 'requests') } },
    ports: recordsOf(container.ports).map((port) => (hostNetwork ? { hostPort: port.containerPort, ...port } : port)),
  };
}
