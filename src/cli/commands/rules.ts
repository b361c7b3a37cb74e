import '../../plugins/registry/all.js';
import { references } from '../../engine/judge/rule/reference.js';
import { describe } from '../../engine/judge/rule/describe.js';
import { INPUT_RULES } from '../../model/input-rules.js';
import { relations } from '../../report/rules/catalogue.js';
import type { Values } from '../command.js';
import { settings } from '../../project/config/settings.js';
import { listRules, printRuleWarnings } from '../list-rules.js';
import { writeOutput, outputCapabilities, printRuleProblems } from '../output.js';
import { loadRuleset } from '../../project/rules/ruleset.js';

/** Lists the rules or, with `--relations`, the relations that rules can use. */
export async function run(_: readonly string[], values: Values): Promise<number> {
  if (values.relations) {
    writeOutput(relations(references(), outputCapabilities(values)), values.output);
    return 0;
  }
  const { rules, problems } = await loadRuleset(settings(values.config).rules);
  listRules([...rules.map(describe), ...INPUT_RULES], values);
  printRuleWarnings(rules);
  return printRuleProblems(problems);
}
