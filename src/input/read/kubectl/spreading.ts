import { matchesLabelSelector } from '../../../kubernetes/selector.js';
import { type LabelMap } from '../../../model/cluster-object.js';
import type { Workload } from '../../../model/inventory.js';
import { child, childAt, children, type Cursor, integer, text, word } from '../../../model/cursor.js';
import { selectorOf } from './selector.js';
import { requiredTerms } from './scheduling.js';

type Labels = LabelMap | undefined;

const HOST = 'kubernetes.io/hostname';
const ZONE = /^(topology\.kubernetes\.io|failure-domain\.beta\.kubernetes\.io)\/zone$/;

/**
 * Whether a workload's pods avoid sharing a node. `required`: by a required podAntiAffinity on host or zone. A constraint counts
 * only if it selects the pods themselves. See also `nodeSkewOf`.
 */
export function spreadingOf(spec: Cursor, labels: Labels): NonNullable<Workload['spreading']> {
  const isSpread = children(spec, 'topologySpreadConstraints').some((constraint) => selectsOwnPods(constraint, labels));
  for (const term of requiredTerms(spec, 'podAntiAffinity')) {
    const key = text(term, 'topologyKey') ?? '';
    if ((key === HOST || ZONE.test(key)) && selectsOwnPods(term, labels)) return 'required';
  }
  const weighted = children(childAt(spec, 'affinity.podAntiAffinity'), 'preferredDuringSchedulingIgnoredDuringExecution');
  const preferred = weighted.filter((one) => selectsOwnPods(child(one, 'podAffinityTerm'), labels));
  return isSpread || preferred.length > 0 ? 'preferred' : 'none';
}

/**
 * The host ports of a pod, sidecars included (kubernetes `pkg/scheduler/util/utils.go`, GetHostPorts). With hostNetwork, every declared
 * port is one (`pkg/apis/core/v1/defaults.go`, defaultHostNetworkPorts).
 */
export function hostPortsOf(spec: Cursor): NonNullable<Workload['hostPorts']> {
  const listens = spec.value['hostNetwork'] === true;
  const sidecars = children(spec, 'initContainers').filter(({ value }) => value['restartPolicy'] === 'Always');
  return [...children(spec, 'containers'), ...sidecars].flatMap((container) =>
    children(container, 'ports').flatMap((port) => {
      const hostPort = integer(port, 'hostPort') || (listens && integer(port, 'containerPort'));
      if (!hostPort) return [];
      const protocol = word(port, 'protocol', PROTOCOLS);
      const hostIP = text(port, 'hostIP');
      return [{ hostPort, ...(protocol && { protocol }), ...(hostIP !== undefined && { hostIP }) }];
    }),
  );
}

const PROTOCOLS = ['TCP', 'UDP', 'SCTP'] as const;

/**
 * Whether a constraint keeps the pods themselves Pending during a drain. With nodeTaintsPolicy Honor, cordoned nodes do not count and so
 * block no pod (https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#spread-constraint-definition).
 */
const canBlock = (constraint: Cursor, labels: Labels): boolean =>
  text(constraint, 'whenUnsatisfiable') !== 'ScheduleAnyway' &&
  text(constraint, 'nodeTaintsPolicy') !== 'Honor' &&
  selectsOwnPods(constraint, labels);

/** The maxSkew over hosts of a DoNotSchedule constraint. */
export function nodeSkewOf(spec: Cursor, labels: Labels): number | undefined {
  const skews = children(spec, 'topologySpreadConstraints').flatMap((constraint) => {
    const skew = integer(constraint, 'maxSkew');
    return text(constraint, 'topologyKey') === HOST && skew !== undefined && canBlock(constraint, labels) ? [skew] : [];
  });
  return skews.length === 0 ? undefined : Math.min(...skews);
}

/**
 * Whether pods must spread over zones: at most one per zone (required podAntiAffinity), or evenly (a hard constraint with maxSkew 1).
 * Undefined if neither applies.
 */
export function zoneSpreadingOf(spec: Cursor, labels: Labels): Workload['zoneSpreading'] {
  const isZonal = (term: Cursor): boolean => ZONE.test(text(term, 'topologyKey') ?? '');
  if (requiredTerms(spec, 'podAntiAffinity').some((term) => isZonal(term) && selectsOwnPods(term, labels))) return 'apart';
  const isEven = (constraint: Cursor): boolean => isZonal(constraint) && constraint.value.maxSkew === 1 && canBlock(constraint, labels);
  return children(spec, 'topologySpreadConstraints').some(isEven) ? 'even' : undefined;
}

/** Whether pods have a required affinity or anti-affinity to pods other than their own. */
export const hasInterPodAffinity = (spec: Cursor, labels: Labels): boolean =>
  [...requiredTerms(spec, 'podAffinity'), ...requiredTerms(spec, 'podAntiAffinity')].some((term) => !selectsOwnPods(term, labels));

function selectsOwnPods(term: Cursor | undefined, labels: Labels): boolean {
  const selector = child(term, 'labelSelector');
  return selector !== undefined && matchesLabelSelector(labels ?? {}, selectorOf(selector));
}
