import type { Masked } from '../model/masked.js';
import type { VerdictCode } from '../model/verdict.js';
import type { Difference } from '../report/compare/difference.js';
import type { Shown } from '../report/compare/print.js';
import type { RuleProblem } from '../engine/judge/rule/rule.js';
import { uniqueBy } from '../model/collections.js';
import type { Inventory } from '../model/inventory.js';
import type { Plan } from '../model/plan.js';
import type { Report } from '../model/report.js';
import type { ToolInfo, Sources } from '../report/reporter.js';

export interface Outcome {
  /** The code of the verdict. For a comparison, it is that of the findings that are new or worse. */
  readonly verdict: VerdictCode;
  /** The command's exit status: 0 passed, 1 failed, 2 an input or a rule could not be read. */
  readonly status: 0 | 1 | 2;
  /** Custom rules that did not load and were not applied. */
  readonly ruleProblems: readonly RuleProblem[];
}

export interface LintResult extends Outcome {
  /** The report after configuration, ignore comments and baselines were applied. */
  readonly report: Report;
  /** Why the status is 1. */
  readonly failure: string | undefined;
  /** Resolves places in the report to lines and columns. */
  readonly sources: Sources;
  /** With `gitops`: both without the values that git does not store, if there are any. Every format but `pretty` prints them. */
  readonly published?: Pick<LintResult, 'report' | 'sources'> | undefined;
  /** The version and the rule descriptions, for reporters. */
  readonly about: ToolInfo;
  /** The plan and the cluster of each timeline, in the order of `report.timelines`. */
  readonly simulated: readonly { readonly plan: Plan; readonly inventory: Inventory }[];
  /** Every cluster that was read, with or without a plan. */
  readonly inventories: readonly Inventory[];
  /** Files in the given folders that have no supported format. */
  readonly unrecognizedFiles: readonly string[];
  /** Files and folders that were skipped because git ignores them. */
  readonly ignoredFiles: readonly string[];
}

export interface DiffResult extends Outcome, Shown {
  readonly differences: readonly Difference[];
  /** The version and the rule descriptions, for reporters. */
  readonly about: ToolInfo;
  /** Part of the base could not be read; the rest was compared. */
  readonly baseInvalid: boolean;
  /** The result without the values that git does not store, if there are any. Every format but `pretty` prints it. */
  readonly published?: DiffResult;
}

export interface MaskedDiff extends DiffResult {
  readonly differences: Masked<DiffResult['differences']>;
  readonly published?: MaskedDiff;
}

/** A report that may be printed. See `LintResult`. */
export interface MaskedLint {
  readonly report: Masked<Report>;
  readonly sources: Sources;
  readonly published?: Omit<MaskedLint, 'published'> | undefined;
}

/** Several runs over the same files report the same problems. */
export const uniqueProblems = (problems: readonly RuleProblem[]): RuleProblem[] => uniqueBy(problems, JSON.stringify);
