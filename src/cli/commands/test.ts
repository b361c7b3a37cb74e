import '../../plugins/registry/all.js';
import { cases, type FailedCase } from '../../report/rules/test-results.js';
import { type RuleCase, runCase } from '../../project/rules/cases.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { settings } from '../../project/config/settings.js';
import { writeOutput, outputCapabilities, printRuleProblems } from '../output.js';
import { bundledCases, casesIn, loadRuleset } from '../../project/rules/ruleset.js';
import { selectRules } from '../../engine/judge/rule/ruleset.js';
import { printRuleWarnings } from '../list-rules.js';
import type { Rule } from '../../engine/judge/rule/rule.js';

/** Runs the rules' test cases: those in the given folders, or else the configured and the bundled ones. */
export async function run(given: readonly string[], values: Values): Promise<number> {
  const folders = given.length > 0 ? given : settings(values.config).rules;
  const ruleset = await loadRuleset(folders);
  const rules = selectRules(ruleset, values.only);
  const custom = folders.flatMap(casesIn);
  const bundled = given.length > 0 ? [] : await bundledCases();
  const selected = pairWithRules([...custom, ...bundled], rules);
  if (selected.length === 0 && ruleset.problems.length === 0)
    throw new CommandError(`no test cases found in ${folders.join(', ') || 'the rules'}: put bad.yaml and good.yaml next to each rule`);

  const missing = ruleIdsOf(custom).flatMap((id) => missingCases(id, custom));
  const failures = [...selected.flatMap(failuresOf), ...missing];
  const counts = { rules: ruleIdsOf(selected).length, cases: selected.length, unloaded: ruleIdsOf(ruleset.problems).length };

  writeOutput(cases(failures, counts, outputCapabilities(values)), values.output);
  printRuleWarnings(rules);
  if (printRuleProblems(ruleset.problems) !== 0) return 2;
  return failures.length > 0 ? 1 : 0;
}

type SelectedCase = RuleCase & { readonly definition: Rule };

const ruleIdsOf = (items: readonly { readonly rule: string }[]): string[] => [...new Set(items.map(({ rule }) => rule))];

/** Leaves out the cases of other rules. */
function pairWithRules(all: readonly RuleCase[], rules: readonly Rule[]): SelectedCase[] {
  return all.flatMap((testCase) => {
    const definition = rules.find(({ id }) => id === testCase.rule);
    return definition ? { ...testCase, definition } : [];
  });
}

function failuresOf({ definition, ...testCase }: SelectedCase): FailedCase[] {
  const outcome = runCase(testCase, definition);
  return outcome.failures.length > 0 ? [{ ...testCase, ...outcome }] : [];
}

/** Reports a missing bad or good case as a failure. */
function missingCases(id: string, own: readonly RuleCase[]): FailedCase[] {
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
