/** Words for the results on an assumed cluster. They name no invented object, and no duration. */
import { escapeRegex } from '../../model/regex.js';
import type { Consequence } from '../../engine/decision/consequences.js';
import { uniqueBy } from '../../model/collections.js';
import type { Harm } from '../../model/decision.js';
import { type ImpactKind, KINDS } from '../../model/impacts/kinds.js';
import type { Mistake } from '../../model/mistake.js';
import type { Timeline } from '../../model/timeline.js';
import { readableText } from './readable-names.js';

const NODE = String.raw`(?<![\w-])(?:[\w-]{0,63}?assumed-[a-z-]+-\d+(?:[\w.-]*\w)?|192\.0\.2\.\d+)`;
const NODES = new RegExp(String.raw`(?:\bnodes? )?${NODE}(?:(?:,| and| to|, and) ${NODE})*(?: and \d+ more)?`, 'g');
const WORKLOAD = /(?:\b(?:Deployment|DaemonSet|Service) )?\bassumed\/[\w/-]+/g;

function nodesInWords(names: string): string {
  const isSeveral = /,| and | to /.test(names);
  const hasServer = names.includes('control-plane');
  const hasWorker = names.includes('worker');
  const noun = hasServer === hasWorker ? 'node' : hasServer ? 'control-plane node' : 'worker';
  return isSeveral ? `several ${noun}s` : `a ${noun}`;
}

export const withoutInventedNames = (text: string): string => text.replaceAll(WORKLOAD, 'an application').replaceAll(NODES, nodesInWords);

const BOTH_REPLICAS_DOWN = 'both replicas of an application can be down together';
const SOME_REQUESTS_FAIL = 'some connections to an application can fail';

const CLAUSES: Readonly<Partial<Record<Harm['kind'], string>>> = {
  'no-ready-pod': BOTH_REPLICAS_DOWN,
  'failed-requests': SOME_REQUESTS_FAIL,
  'workload-below-budget': 'an application can fall below its PodDisruptionBudget',
  'pod-data': 'a pod can lose its data',
  'protected-pod': 'a protected pod can be evicted',
};

const isImpactKind = (kind: string): kind is ImpactKind => Object.hasOwn(KINDS, kind);

function clauseOfHarm({ harm, finding }: Consequence, { impacts }: Timeline): string | undefined {
  // The message of this rule counts the nodes that remain.
  if (finding.rule === 'plan/stop-leaves-degraded')
    return 'a stop here can leave the cluster degraded until someone undoes the earlier steps';
  if (!harm) return undefined;
  if (harm.kind !== 'service-unreachable')
    return CLAUSES[harm.kind] ?? (isImpactKind(harm.kind) ? KINDS[harm.kind].possibleNoun : undefined);
  const own = (finding.impacts ?? []).map((index) => impacts[index]!).filter(({ target }) => target === harm.target);
  return own.some(({ fraction }) => fraction === 1) ? BOTH_REPLICAS_DOWN : SOME_REQUESTS_FAIL;
}

/** Removes the invented version and the times, which depend on the size of the cluster. */
export function withoutFigures(text: string, { assumed }: Timeline): string {
  const timeless = text.replaceAll(/ (?:from|at) T\+\w+/g, '');
  const version = assumed?.inventedVersion;
  return version === undefined ? timeless : timeless.replaceAll(new RegExp(` v?${escapeRegex(version)}[\\w+]*`, 'g'), '');
}

/** The message of a rule is a clause only if no outage is predicted, because it says the mistake again in other words. */
export function generalConsequences(all: readonly Consequence[], timeline: Timeline): NonNullable<Mistake['consequences']> {
  const ofHarms = all.flatMap((one) => {
    const text = clauseOfHarm(one, timeline);
    return text === undefined ? [] : { text, severity: one.severity };
  });
  const inWords = (text: string): string => withoutFigures(withoutInventedNames(readableText(timeline)(text)), timeline);
  const clauses = ofHarms.length > 0 ? ofHarms : all.map(({ text, severity }) => ({ text: inWords(text), severity }));
  return uniqueBy(clauses, ({ text }) => text);
}
