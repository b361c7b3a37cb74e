/** Decides whether the report on a mutant names the planted mistake. */
import { type Kind, kindOfRule } from '../mistake-rules.js';
import type { Mutation } from './plant.js';

export interface Outcome {
  readonly end: 'passes' | 'fails' | 'unreadable' | 'stopped';
  /** The rule of each mistake. A question is none. */
  readonly mistakes: readonly string[];
}

/** Work after an early uncordon is also work on a node that is not drained. */
const KINDS: Record<Mutation, readonly Kind[]> = {
  'serial removed': ['too-many'],
  'drain ignored': ['failure-ignored'],
  'uncordon removed': ['not-undone'],
  'uncordon moved': ['wrong-order', 'no-drain'],
  'wait removed': ['no-wait', 'wrong-wait'],
};

/** `status` is null if the lint was stopped. */
export function outcomeOf(status: number | null, report: string): Outcome {
  if (status === null) return { end: 'stopped', mistakes: [] };
  const findings = report === '' ? [] : JSON.parse(report).findings;
  const mistakes = findings.filter(({ severity, mistake }) => severity !== 'info' && mistake && !mistake.question);
  return { end: (['passes', 'fails'] as const)[status] ?? 'unreadable', mistakes: mistakes.map(({ rule }) => rule) };
}

const fitting = (mutation: Mutation, { mistakes }: Outcome) => mistakes.filter((rule) => KINDS[mutation].includes(kindOfRule(rule)!));

export const hasKind = (mutation: Mutation, outcome: Outcome): boolean => fitting(mutation, outcome).length > 0;

export function isNamed(mutation: Mutation, original: Outcome, mutant: Outcome): boolean {
  const count = ({ mistakes }: Outcome, rule: string) => mistakes.filter((one) => one === rule).length;
  return original.end !== 'stopped' && fitting(mutation, mutant).some((rule) => count(mutant, rule) > count(original, rule));
}
