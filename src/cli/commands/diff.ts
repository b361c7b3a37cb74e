import '../../plugins/registry/all.js';
import { useEncodings } from '../../project/config/encodings.js';
import { type DiffFormat, formatDiff } from '../../project/reporting/format-diff.js';
import type { MaskedDiff } from '../../project/results.js';
import { type Output, writeOutputs, note, printRuleProblems } from '../output.js';
import { terminalProgress } from '../terminal/progress.js';
import { stepSummary, SUMMARY_ROOM, summaryWrite } from '../step-summary.js';
import { outputTargets } from '../flags/targets.js';
import type { Target, Values } from '../command.js';
import { diffProject } from '../../project/diff.js';
import { isPublished } from '../flags/ci.js';
import { optionsOf } from '../flags/options.js';

/** Prints the differences between two versions. The exit status is 1 if a finding at or above the threshold is new or worse. */
export async function run([base = '', head = '.']: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  const targets = outputTargets(values);
  const progress = terminalProgress(values.quiet ?? false);
  const result = await diffProject(base, head, optionsOf(values), progress).finally(progress.end);

  printRuleProblems(result.ruleProblems);
  writeDifferences(result, targets, values);
  const isBasePartial = result.baseInvalid && result.before.unread.size === 0;
  if (isBasePartial && !values.quiet) note(`part of ${base} could not be read; the rest is still compared`);
  return result.status;
}

function writeDifferences(result: MaskedDiff, targets: readonly Target[], values: Values): void {
  const outputs = targets.map(({ format = 'pretty', output }): Output => {
    const shown = (isPublished(output) && result.published) || result;
    return { text: formatDiff({ ...shown, showDiff: values['show-diff'] ?? false }, format as DiffFormat), file: output };
  });
  const summary = targets.some(({ format }) => format === 'github') ? stepSummary() : undefined;
  writeOutputs(outputs, summary === undefined ? [] : [summaryWrite(summary, formatDiff({ ...result, room: SUMMARY_ROOM }, 'markdown'))]);
}
