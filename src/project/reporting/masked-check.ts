import { check, type Options } from '../../check.js';
import type { Checked } from '../../engine/judge/checked.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import type { Parsed } from '../../input/read/fragment.js';
import { maskerFor, maskReport } from '../../report/masking/secrets.js';

/** Reads, simulates and applies the rules, as a pure function. The report and the plans have no credentials; `sources` are as given. */
export function maskedCheck(files: readonly Parsed[], rules: readonly Rule[], options: Options = {}): Checked {
  const checked = check(files, rules, options);
  const mask = maskerFor(files, checked.simulated);
  const simulated = checked.simulated.map((pair) => ({ ...pair, plan: mask(pair.plan), written: mask(pair.written) }));
  return { ...checked, report: maskReport(checked.report, mask), simulated };
}
