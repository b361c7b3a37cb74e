import '../../plugins/registry/all.js';
import { cases, type FailedCase } from '../../report/rules/test-results.js';
import { type RuleCase, runCase } from '../../project/rules/cases.js';
import { CommandError, type Values } from '../command.js';
import { settings } from '../../project/config/settings.js';
import { writeOutput, outputCapabilities, printRuleProblems } from '../output.js';
import { bundledCases, casesIn, loadRuleset } from '../../project/rules/ruleset.js';
import { selectRules } from '../../engine/judge/rule/ruleset.js';

/** Runs the rules' test cases: those in the given folders, or else the configured and the bundled ones. */
export async function run(folders: readonly string[], values: Values): Promise<number> {
  const named = folders.length > 0 ? folders : settings(values.config).rules;
  const known = await loadRuleset(named);
  const rules = new Map(selectRules(known, values.only).map((rule) => [rule.id, rule]));
  const own: readonly RuleCase[] = named.flatMap(casesIn);
  const all = [...own, ...(folders.length > 0 ? [] : await bundledCases())].filter(({ rule }) => rules.has(rule));
  if (all.length === 0 && known.problems.length === 0)
    throw new CommandError(`no test cases found in ${named.join(', ') || 'the rules'}: put bad.yaml and good.yaml next to each rule`);
  const ran = new Set(all.map(({ rule }) => rule));
  const failed = all.flatMap((one): FailedCase[] => {
    const outcome = runCase(one, rules.get(one.rule)!);
    return outcome.failures.length > 0 ? [{ ...one, ...outcome }] : [];
  });
  const missing = [...new Set(own.map(({ rule }) => rule))].flatMap((id) => lacks(id, own));
  writeOutput(
    cases(
      [...failed, ...missing],
      { rules: ran.size, cases: all.length, unloaded: new Set(known.problems.map(({ rule }) => rule)).size },
      outputCapabilities(values),
    ),
    values.output,
  );
  if (printRuleProblems(known.problems) !== 0) return 2;
  return failed.length + missing.length > 0 ? 1 : 0;
}

/** Reports a missing bad or good case as a failure. */
function lacks(id: string, own: readonly RuleCase[]): FailedCase[] {
  const files = own.filter(({ rule }) => rule === id).map(({ file }) => file);
  return ['bad', 'good']
    .filter((kind) => !files.some((file) => file.split('/').at(-1)!.startsWith(kind)))
    .map((kind) => ({
      file: `${id}/${kind}.yaml`,
      text: '',
      failures: [{ line: 1, message: `the rule has no ${kind} case`, here: false }],
      marked: [],
      blamed: [],
    }));
}
