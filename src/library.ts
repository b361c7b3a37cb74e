/** What the package exports: `lint` and `diff` for files, the pure `check` for texts, and their reporters and types. */
import prepared from 'premortem:rules';
import './plugins/registry/all.js';
import { loadPrepared } from './engine/judge/rule/prepared.js';
import type { Rule } from './engine/judge/rule/rule.js';
import { type DiffFormat, formatDiff as formatMaskedDiff } from './project/reporting/format-diff.js';
import { formatReport as formatMaskedReport, type ReportFormat } from './project/reporting/format-report.js';
import type { Input, Parsed } from './input/read/fragment.js';
import { parseInput as parseText } from './input/read/parse.js';
import type { DiffResult, LintResult } from './project/results.js';
import type { DisplayOptions } from './report/reporter.js';

export type { Options } from './check.js';
export type { Checked } from './engine/judge/checked.js';
export { maskedCheck as check } from './project/reporting/masked-check.js';
export { loadRules, type RuleText } from './engine/judge/rule/load.js';
export type { Rule, RuleProblem } from './engine/judge/rule/rule.js';
export type { Confidence, Evidence, ReportedFinding as Finding, Severity } from './model/finding.js';
export type { Difference } from './report/compare/difference.js';
export type { Inventory } from './model/inventory.js';
export type { Plan } from './model/plan.js';
export type { Place } from './model/place.js';
export type { Report } from './model/report.js';
export type { Counterfactual, Impact, Timeline } from './model/timeline.js';
export type { ImpactKind } from './model/impacts/kinds.js';
export { diff, lint } from './project/api.js';
export { CommandError } from './model/command-error.js';
export type { DiffFormat } from './project/reporting/format-diff.js';
export type { ReportFormat } from './project/reporting/format-report.js';
export type { LintOptions, ProjectOptions as DiffOptions } from './model/options.js';
export type { DiffResult, LintResult } from './project/results.js';
export type { Input, Parsed } from './input/read/fragment.js';
export { locator } from './source/location.js';
export type { Locate, Location, Source } from './source/source.js';

/** The rules that come with premortem, by id: what `lint` applies. */
export const bundledRules: readonly Rule[] = loadPrepared(prepared);

/** Parses a text in any supported syntax. It may begin with the byte-order mark that `readFileSync` keeps. */
export const parseInput = ({ file, text }: Input): Parsed => parseText({ file, text: text.replace(/^\uFEFF/, '') });

// Every result of the library is masked. A program may filter one before printing it, so these signatures do not require the mark.

/** A result of `lint` as the command prints it. */
export const formatReport = formatMaskedReport as (
  result: Pick<LintResult, 'report' | 'sources' | 'about' | 'published'>,
  format?: ReportFormat,
  display?: Partial<DisplayOptions>,
) => Promise<string>;

/** A result of `diff` as the command prints it. */
export const formatDiff = formatMaskedDiff as (result: DiffResult, format?: DiffFormat) => string;
