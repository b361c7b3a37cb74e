/** Downtime and data loss that a user accepts, and the one syntax of `--tolerate` and of the annotation. */
import { formatDuration, MAX_DURATION, milliseconds } from './duration.js';
import type { Place } from './place.js';

/** On a workload, its pod template or its namespace. */
export const TOLERATE_ANNOTATION = 'premortem.dev/tolerate';

export const UNTIL_NODE_RETURNS = 'until-node-returns';

/** In milliseconds. `any` includes an outage that does not end. */
export type Downtime = number | typeof UNTIL_NODE_RETURNS | 'any';

export interface Allowance {
  /** The longest single outage. */
  readonly downtime?: Downtime;
  /** Of what a harm needs: the absence of a node causes the outage, so `until-node-returns` allows it too. */
  readonly isOfNode?: true;
  readonly dataLoss?: true;
  /** Limits `dataLoss` to what is lost with a pod. */
  readonly isEphemeral?: true;
}

export const POD_DATA: Allowance = { dataLoss: true, isEphemeral: true };

export const losesVolumes = ({ dataLoss, isEphemeral }: Allowance): boolean => dataLoss === true && !isEphemeral;

/** The field `dataLoss` of a toleration in a configuration. */
export const dataLossField = ({ dataLoss, isEphemeral }: Allowance): { dataLoss?: true | 'ephemeral' } =>
  dataLoss ? { dataLoss: isEphemeral ? 'ephemeral' : true } : {};

/** A toleration applies where all of its `namespaces`, `selector` and `workloads` match. Without any, it applies to the whole cluster. */
export interface Toleration extends Allowance {
  readonly by: 'toleration' | 'annotation' | 'option';
  /** Names, in which `*` stands for any text. */
  readonly namespaces?: readonly string[];
  /** A selector for the labels of pods, as for kubectl. */
  readonly selector?: string;
  /** namespace/name of a workload or Service, in which `*` stands for any text. */
  readonly workloads?: readonly string[];
  /** For an entry under `overrides`: the files that it is limited to. */
  readonly paths?: readonly string[];
  readonly reason: string;
  /** The last day on which the toleration applies. */
  readonly until?: string;
  /** Absent for an option. */
  readonly place?: Place;
}

const LIMITS = { any: Number.POSITIVE_INFINITY, [UNTIL_NODE_RETURNS]: Number.MAX_SAFE_INTEGER };

const limitOf = ({ downtime = -1 }: Allowance): number => (typeof downtime === 'number' ? downtime : LIMITS[downtime]);

const hasOtherCause = ({ downtime, isOfNode }: Allowance): boolean => typeof downtime === 'number' && !isOfNode;

/** Whether `given` allows all that `needed` asks for. */
export function allows(given: Allowance, needed: Allowance): boolean {
  if (needed.dataLoss && !given.dataLoss) return false;
  if (losesVolumes(needed) && !losesVolumes(given)) return false;
  if (given.downtime === UNTIL_NODE_RETURNS && hasOtherCause(needed)) return false;
  return limitOf(given) >= limitOf(needed);
}

/** The least allowance that includes all of these. */
export function combineAllowances(all: readonly Allowance[]): Allowance {
  const { downtime } = all.reduce((longest, one) => (limitOf(one) > limitOf(longest) ? one : longest), {});
  const isOfNode = typeof downtime === 'number' && !all.some(hasOtherCause);
  return {
    ...(downtime !== undefined && { downtime }),
    ...(isOfNode && { isOfNode }),
    ...(all.some(({ dataLoss }) => dataLoss) && (all.some(losesVolumes) ? { dataLoss: true } : POD_DATA)),
  };
}

/** The forms that `parseAllowance` reads, as the end of a sentence that begins with "must be". */
export const ALLOWANCE_FORMS = 'a duration such as 30s, until-node-returns, any, data-loss, or a list such as 5m,data-loss';

/** Undefined unless the text has one of the `ALLOWANCE_FORMS`. */
export function parseAllowance(text: string): Allowance | undefined {
  const parts = text.split(',').map((part): Allowance | undefined => {
    const word = part.trim();
    if (word === 'data-loss') return { dataLoss: true };
    const downtime = parseDowntime(word);
    return downtime === undefined || Number(downtime) > MAX_DURATION ? undefined : { downtime };
  });
  return parts.every((part) => part !== undefined) ? combineAllowances(parts) : undefined;
}

export const formatDowntime = (downtime: Downtime): string => (typeof downtime === 'number' ? formatDuration(downtime) : downtime);

export const parseDowntime = (text: string): Downtime | undefined =>
  text === 'any' || text === UNTIL_NODE_RETURNS ? text : milliseconds(text);

const MINUTE = 60_000;

export const toWholeMinutes = (length: number): number => Math.max(1, Math.ceil(length / MINUTE)) * MINUTE;

const DOWNTIME_PHRASES = { any: 'any downtime', [UNTIL_NODE_RETURNS]: 'downtime until its node returns' };

/** An allowance as a noun phrase. */
export function describeAllowance({ downtime, dataLoss }: Allowance): string {
  const outage = typeof downtime === 'number' ? `${formatDuration(downtime)} of downtime` : downtime && DOWNTIME_PHRASES[downtime];
  return [outage, dataLoss && 'data loss'].filter(Boolean).join(' and ');
}

/** The inverse of `parseAllowance`. */
export const formatAllowance = ({ downtime, dataLoss }: Allowance): string =>
  [...(downtime === undefined ? [] : [formatDowntime(downtime)]), ...(dataLoss ? ['data-loss'] : [])].join(',');

/** Reads `[SCOPE=]ALLOWANCE`, where SCOPE is a list of namespaces, or a list of namespace/name. Undefined if the text is invalid. */
export function parseTolerateOption(text: string): Toleration | undefined {
  const [, scope, value = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(text)!;
  const allowance = parseAllowance(value);
  const toleration = allowance && ({ ...allowance, by: 'option', reason: `--tolerate ${text}` } as const);
  if (!toleration || scope === undefined) return toleration;
  const names = scope.split(',');
  if (names.every((name) => /^[^\s/]+$/.test(name))) return { ...toleration, namespaces: names };
  return names.every((name) => /^[^\s/]+\/[^\s/]+$/.test(name)) ? { ...toleration, workloads: names } : undefined;
}

/** The name by which a toleration accepts a harm that belongs to no workload, such as `outage/api-unavailable`. */
export const outageName = ({ kind }: { readonly kind: string }): string => `outage/${kind}`;
