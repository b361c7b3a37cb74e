import type { PodAffinityTermDocument, SelectorDocument, TopologySpreadDocument } from '../../../generated/documents.js';
import { REVISION_LABELS } from '../../../kubernetes/scheduler/selection.js';
import type { Workload } from '../../../model/inventory.js';
import { child, children, type Cursor, integer, list, text, texts, word } from '../../../model/cursor.js';
import { selectorOf } from './selector.js';

const POLICIES = ['Honor', 'Ignore'] as const;
const OPERATORS: readonly string[] = ['In', 'NotIn', 'Exists', 'DoesNotExist'];

/** The hard constraints of a pod spec that involve other pods, and those that are not simulated. Undefined if it has none. */
export function schedulingOf(spec: Cursor): Workload['scheduling'] {
  const unsimulated = unsimulatedOf(spec);
  const lists = {
    podAffinity: requiredTerms(spec, 'podAffinity').flatMap((term) => termOf(term, unsimulated) ?? []),
    podAntiAffinity: requiredTerms(spec, 'podAntiAffinity').flatMap((term) => termOf(term, unsimulated) ?? []),
    topologySpreadConstraints: children(spec, 'topologySpreadConstraints').flatMap((one) => spreadOf(one, unsimulated) ?? []),
    unsimulated,
  };
  const present = Object.entries(lists).filter(([, { length }]) => length > 0);
  return present.length > 0 ? Object.fromEntries(present) : undefined;
}

export const requiredTerms = (spec: Cursor, kind: 'podAffinity' | 'podAntiAffinity'): Cursor[] =>
  children(child(child(spec, 'affinity'), kind), 'requiredDuringSchedulingIgnoredDuringExecution');

function termOf(cursor: Cursor, unsimulated: string[]): PodAffinityTermDocument | undefined {
  const topologyKey = text(cursor, 'topologyKey');
  if (topologyKey === undefined) return void unsimulated.push('a constraint without topologyKey');
  const term: PodAffinityTermDocument = { topologyKey };
  for (const key of ['namespaces', 'matchLabelKeys', 'mismatchLabelKeys'] as const)
    if (list(cursor, key).length > 0) term[key] = texts(cursor, key);
  if (term.mismatchLabelKeys?.some((key) => REVISION_LABELS.has(key)))
    return void unsimulated.push('mismatchLabelKeys with a revision label');
  for (const field of ['labelSelector', 'namespaceSelector'] as const) {
    const selector = child(cursor, field);
    if (!selector) continue;
    const { matchLabels, matchExpressions = [] } = selectorOf(selector);
    if (matchExpressions.some(({ operator }) => !OPERATORS.includes(operator)))
      return void unsimulated.push(`a ${field} with an unknown operator`);
    // In a Pod, the API server has merged matchLabelKeys into the selector.
    const written = matchExpressions.filter(({ key }) => !(REVISION_LABELS.has(key) && term.matchLabelKeys?.includes(key)));
    term[field] = { ...(matchLabels && { matchLabels }), ...(written.length > 0 && { matchExpressions: written }) } as SelectorDocument;
  }
  return term;
}

function spreadOf(cursor: Cursor, unsimulated: string[]): TopologySpreadDocument | undefined {
  if (text(cursor, 'whenUnsatisfiable') === 'ScheduleAnyway') return undefined;
  const maxSkew = integer(cursor, 'maxSkew') ?? 0;
  if (maxSkew < 1) return void unsimulated.push('a topology spread constraint without a valid maxSkew');
  const term = termOf(cursor, unsimulated);
  if (!term) return undefined;
  const minDomains = integer(cursor, 'minDomains') ?? 1;
  const constraint: TopologySpreadDocument = { ...term, maxSkew, ...(minDomains > 1 && { minDomains }) };
  for (const key of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const) {
    const policy = word(cursor, key, POLICIES);
    if (policy) constraint[key] = policy;
  }
  return constraint;
}

function unsimulatedOf(spec: Cursor): string[] {
  const scheduler = text(spec, 'schedulerName') ?? 'default-scheduler';
  // A Pod has a nodeName once it is scheduled, and admission has copied the constraints of its RuntimeClass into it.
  const templateFields = spec.parent?.key === 'template' ? ['nodeName', 'runtimeClassName'] : [];
  return [
    ...(scheduler === 'default-scheduler' ? [] : [`schedulerName ${scheduler}`]),
    ...['schedulingGates', 'resourceClaims'].filter((key) => list(spec, key).length > 0),
    ...templateFields.filter((key) => text(spec, key) !== undefined),
  ];
}
