import type { Decision } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import type { Masked } from '../../model/masked.js';
import type { Report } from '../../model/report.js';
import type { Sources } from '../../report/reporter.js';
import type { PastRestart } from './next-step.js';
import type { Proof } from './proof.js';
import { blocks, type Difference } from './recovery/difference.js';
import type { Marks, SettleRestart } from './settle.js';

/** What the gate is asked. */
export interface Question {
  readonly node: string | undefined;
  /** They replace the drain and reboot of the node. */
  readonly commands: readonly string[];
  readonly since: { readonly file: string; readonly time: number } | undefined;
  /** Patterns for the differences that the user has made on purpose. */
  readonly accept?: readonly string[];
  /** Every new fault blocks, also after a change by its owner. */
  readonly strict?: boolean;
  /** Whether a drained node must have rebooted. By default it must if the next step is a reboot, or if another node has rebooted. */
  readonly expectsReboots?: boolean | undefined;
}

export const hasNextStep = ({ node, commands }: Pick<Question, 'node' | 'commands'>): boolean => node !== undefined || commands.length > 0;

/** The simulation of the next step, with credentials masked. */
export interface StepResult {
  readonly report: Masked<Report>;
  readonly sources: Sources;
  readonly decision: Decision;
  /** The findings whose harms count in the decision, or with `--fail-on` those at or above the threshold. */
  readonly blocking: readonly Finding[];
  /** When waiting alone removes them, if it does. */
  readonly safeFrom: number | undefined;
  /** No wait removes one of them. */
  readonly isFinal?: boolean;
  /** The starting pods that a PodDisruptionBudget makes the drain wait for. They were simulated as Ready. */
  readonly awaitedPods?: readonly string[];
}

/** The result of one poll. Times are in milliseconds since the epoch. */
export interface Verdict {
  readonly time: number;
  /** Why the cluster could not be read. Nothing else is known then. */
  readonly unreadable?: string;
  readonly differences: readonly Difference[];
  readonly restarts: readonly PastRestart[];
  /** By the name of each node that was rebooted, replaced or added. */
  readonly returned?: ReadonlyMap<string, Proof>;
  /** The number of objects of each kind that were compared. */
  readonly compared?: ReadonlyMap<string, number>;
  /** What could not be compared, as sentences. */
  readonly unseen?: readonly string[];
  /** The user's own checks that were made, such as `2 commands`. */
  readonly ownChecks?: readonly string[];
  readonly marks?: Marks;
  /** Absent if this poll did not simulate. */
  readonly step?: StepResult;
  /** The milliseconds for which health must still hold. */
  readonly settling?: number;
  readonly settleRestarts?: readonly SettleRestart[];
}

export const unreadableAt = (time: number, why: string): Verdict => ({ time, unreadable: why, differences: [], restarts: [] });

export const hasRecovered = ({ unreadable, differences }: Verdict): boolean => unreadable === undefined && !differences.some(blocks);

/** A next step that was not simulated is not safe. */
export const passes = (question: Question, verdict: Verdict): boolean =>
  hasRecovered(verdict) && verdict.settling === undefined && (!hasNextStep(question) || verdict.step?.blocking.length === 0);
