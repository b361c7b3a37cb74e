/** Compares the verdict on a script with the simulations of what Bash really runs, and with the verdicts on the same script in other words. */
import type { Outcome } from '../../../pairs/concerns.js';
import { type Linter, lintPlan } from '../../../pairs/judge.js';
import { filesOf } from '../../../procedures/files.js';
import { executionsOf } from './executions.js';
import { generate, PLAIN, RESTYLED } from './generate.js';

const CLUSTER = filesOf('kubeadm');
const planOf = (file: string, text: string) => ({ name: file, files: { ...CLUSTER, [file]: text }, args: [file, ...Object.keys(CLUSTER)] });

const outcomes = new Map<string, Outcome>();
const outcomeOfCalls = (calls: string): Outcome => outcomes.getOrInsertComputed(calls, () => lintPlan(planOf('calls.sh', calls)));
const losesService = ({ concerns }: Outcome) => concerns.some(({ rule }) => /^outage\/(?:service-unreachable|dns-resolution)$/.test(rule));

export interface Judgement {
  readonly text: string;
  readonly passes: boolean;
  /** An execution that loses a Service. */
  readonly harmful: string | undefined;
  /** No execution loses a Service, and those in which every step succeeds pass. */
  readonly isSound: boolean;
  /** The styles in which the script gets another verdict. */
  readonly changedBy: readonly string[];
}

/** An execution that ends at a failed drain leaves its node cordoned, which says nothing about the script. */
const hasFailedDrain = (calls: string) => calls.includes('kubectl cordon');

export function judge(seed: number, lint: Linter = lintPlan, usesEnvironment = false): Judgement {
  const text = generate(seed, PLAIN, usesEnvironment);
  const { status, verdict } = lint(planOf(PLAIN.file, text));
  const executions = executionsOf(text, seed);
  const harmful = executions.find((calls) => losesService(outcomeOfCalls(calls)));
  const isSound = harmful === undefined && executions.every((calls) => hasFailedDrain(calls) || outcomeOfCalls(calls).status === 0);
  const changed = Object.entries(RESTYLED).filter(
    ([, style]) => lint(planOf(style.file, generate(seed, style, usesEnvironment))).verdict !== verdict,
  );
  return { text, passes: status === 0, harmful, isSound, changedBy: changed.map(([name]) => name) };
}
