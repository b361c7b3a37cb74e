/** Whether the API server admits the next pod of a workload. The room in quotas changes during a plan, and is not decided here. */
import { findResult, uniqueBy } from '../../model/collections.js';
import type { Inventory, Pod, PodManifest, Workload } from '../../model/inventory.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { type Place, placeOf } from '../../model/place.js';
import type { Resource } from '../../model/resource.js';
import { valueAtKeys } from '../../model/values.js';
import { REDACTED } from '../kept-fields.js';
import { entityId } from '../dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { isSystemNamespace } from '../platforms/detect.js';
import { type Fault, fieldName } from './fault.js';
import { Field } from './field.js';
import { defaultsViolation, rangeViolation, withoutDefaults } from './limit-ranges.js';
import { asAdmitted, podSourcesOf, type PodSources, withInjectedContainers } from './new-pod.js';
import { checkPodSecurity } from './pod-security.js';
import { mutatingWebhookOf, type Policies, policiesIn } from './policies.js';
import { unstatedResource } from './quotas.js';

export interface Refusal {
  readonly code: 'pod-security' | 'limit-range' | 'resource-quota';
  /** The Namespace, LimitRange or ResourceQuota. */
  readonly by: EntityId;
  readonly place: Place;
  /** A clause. */
  readonly reason: string;
  /** Set if the input gives cause to doubt the refusal: what would admit the pod, as a clause. */
  readonly unless?: string;
}

export interface NextPod {
  /** As quotas charge it. */
  readonly manifest: PodManifest;
  /** Set if `manifest` has containers that a webhook is assumed to inject again: the pod without those. */
  readonly uninjected?: PodManifest;
  readonly refusal: Refusal | undefined;
}

export const describeRefusal = ({ reason, unless }: Refusal): string => (unless === undefined ? reason : `${reason}, unless ${unless}`);

export const policyId = ({ kind, namespace = 'default', name }: Resource): EntityId => entityId(kind, namespace, name);

function refusalBy(code: Refusal['code'], policy: Resource | undefined, predicate: string | undefined): Refusal | undefined {
  if (!policy || predicate === undefined) return undefined;
  return { code, by: policyId(policy), place: placeOf(policy), reason: `${policyId(policy)} ${predicate}` };
}

function podSecurityRefusal({ objects }: Inventory, namespace: string, { podSecurity }: Policies, pod: PodManifest): Refusal | undefined {
  if (!podSecurity) return undefined;
  const faults: Fault[] = [];
  checkPodSecurity(new Field(pod, faults), podSecurity);
  const [fault] = faults;
  if (!fault) return undefined;
  const by = entityId('Namespace', undefined, namespace);
  const value = valueAtKeys(pod, fault.path);
  const quoted = typeof value === 'string' && value !== REDACTED ? ` (${value})` : '';
  const violation = `${fieldName(pod, fault.path).replace(/^spec\./, '')}${quoted} ${fault.reason}`;
  const reason = `${by} enforces the Pod Security level ${podSecurity.level}, and ${violation}`;
  return { code: 'pod-security', by, place: placeOf(objects!.get(by)!, 'metadata/labels'), reason };
}

function admit(inventory: Inventory, namespace: string, policies: Policies, submitted: PodManifest): NextPod {
  const { limitRanges = [], quotas } = policies;
  const manifest = asAdmitted(inventory, submitted, limitRanges);
  const invalidating = limitRanges.find((_, index) => defaultsViolation(asAdmitted(inventory, submitted, limitRanges.slice(0, index + 1))));
  const refusal =
    refusalBy('limit-range', invalidating, defaultsViolation(manifest)) ??
    findResult(limitRanges, (range) => refusalBy('limit-range', range, rangeViolation(range, manifest))) ??
    podSecurityRefusal(inventory, namespace, policies, manifest) ??
    findResult(quotas, (quota) => refusalBy('resource-quota', quota, unstatedResource(quota, manifest)));
  return { manifest, refusal };
}

const doubted = ({ refusal, ...pod }: NextPod, unless: string | undefined): NextPod => ({
  ...pod,
  refusal: refusal && unless !== undefined ? { ...refusal, unless } : refusal,
});

/** The API server applies the defaults of several LimitRanges in no fixed order (https://kubernetes.io/docs/concepts/policy/limit-range/). */
function admitInAnyOrder(inventory: Inventory, namespace: string, policies: Policies, submitted: PodManifest): NextPod {
  const { limitRanges = [] } = policies;
  const orders =
    limitRanges.length > 1 ? limitRanges.map((first) => [first, ...limitRanges.filter((one) => one !== first)]) : [limitRanges];
  const results = orders.map((order) => admit(inventory, namespace, { ...policies, limitRanges: order }, submitted));
  const refused = results.find(({ refusal }) => refusal) ?? results[0]!;
  return results.every(({ refusal }) => refusal) ? refused : doubted(refused, 'the defaults of another LimitRange are applied first');
}

/** No input has the admission configuration, which can exempt namespaces and RuntimeClasses. Most exempt only those of the system. */
function doubtAboutPolicies({ controlPlane }: Inventory, namespace: string, policies: Policies, next: NextPod): string | undefined {
  const { refusal, manifest } = next;
  if (refusal?.code === 'resource-quota' && !policies.limitRanges) return 'a LimitRange that the input lacks supplies a default';
  const isConfigured = controlPlane?.apiserver?.flags?.['admission-control-config-file'] !== undefined;
  const mayBeExempt = isConfigured && (isSystemNamespace(namespace) || manifest.spec.runtimeClassName !== undefined);
  return refusal?.code === 'pod-security' && mayBeExempt ? 'the admission configuration exempts the pod' : undefined;
}

/** A running pod of the same template is the best evidence of what mutation does. Where nothing mutates pods, the template decides. */
function predict(inventory: Inventory, workload: Workload, policies: Policies, sources: PodSources): NextPod | undefined {
  const { namespace = 'default' } = workload;
  const { template, running, isCurrent } = sources;
  const judge = (pod: PodManifest): NextPod => admitInAnyOrder(inventory, namespace, policies, pod);
  const likeRunning = running && judge(policies.limitRanges ? withoutDefaults(running, template) : running);
  const webhook = mutatingWebhookOf(inventory, workload);
  const mayBeMutated = webhook !== undefined || inventory.unsaid?.has('webhooks') || !policies.limitRanges;
  if (!template || (likeRunning && isCurrent && mayBeMutated)) return likeRunning;
  const declared = judge(template);
  if (webhook !== undefined) {
    const injected = likeRunning && withInjectedContainers(template, likeRunning.manifest);
    const mutated = injected ? { ...judge(injected), uninjected: declared.manifest } : declared;
    const refusal = declared.refusal ?? likeRunning?.refusal ?? mutated.refusal;
    return doubted({ ...mutated, refusal }, `the mutating webhook ${webhook} leaves the pod acceptable`);
  }
  // Not every mutation is a webhook: OpenShift's admission sets security contexts, and so can a MutatingAdmissionPolicy.
  const mayDiffer = isCurrent ? declared.refusal?.code === 'pod-security' : mayBeMutated;
  return doubted(declared, mayDiffer && likeRunning && !likeRunning.refusal ? 'admission makes new pods like the running ones' : undefined);
}

const predictionsOf = memoize((inventory: Inventory) =>
  memoizePerKey(
    (workload: Workload, replaced: Pod | undefined): NextPod | undefined => {
      const { namespace = 'default' } = workload;
      const policies = policiesIn(inventory, namespace);
      const next = policies && predict(inventory, workload, policies, podSourcesOf(workload, replaced));
      return next && doubted(next, doubtAboutPolicies(inventory, namespace, policies, next));
    },
    // The replicas of one revision share their manifest.
    (replaced) => replaced?.admission,
  ),
);

/** The replacement for a pod or, without one, the pod of a rollout or a scale-up. Undefined if no policy applies, or the input lacks the pod. */
export const nextPodOf = (inventory: Inventory, workload: Workload, replaced?: Pod): NextPod | undefined =>
  predictionsOf(inventory)(workload, replaced?.admission && replaced);

/** The refusals of a workload's rollouts, and of the replacements for its pods. */
export const refusalsOf = memoizePerKey((inventory: Inventory, workload: Workload): readonly Refusal[] => {
  if (!policiesIn(inventory, workload.namespace ?? 'default')) return [];
  const refusals = [undefined, ...(workload.pods ?? [])].flatMap((pod) => nextPodOf(inventory, workload, pod)?.refusal ?? []);
  return uniqueBy(refusals, describeRefusal);
});
