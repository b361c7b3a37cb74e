import '../../plugins/registry/all.js';
import { describe } from '../../engine/judge/rule/describe.js';
import { INPUT_RULES } from '../../model/input-rules.js';
import type { Description } from '../../model/rule-description.js';
import { explain } from '../../report/rules/explain.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { settings } from '../../project/config/settings.js';
import { listRules } from '../list-rules.js';
import { type Ruleset, unknownRuleMessage } from '../../engine/judge/rule/ruleset.js';
import { writeOutput, outputCapabilities, printRuleProblems } from '../output.js';
import { ruleExample, loadRuleset } from '../../project/rules/ruleset.js';

/** Explains one rule, or lists the rules of an area: `dns`, `dns/` and `dns/*` mean the same. */
export async function run([id = '']: readonly string[], values: Values): Promise<number> {
  const { rules, problems, homes } = await loadRuleset(settings(values.config).rules);
  const described = [...rules.map(describe), ...INPUT_RULES];
  const rule = described.find((one) => one.id === id);
  const area = `${id.replace(/\/\*?$/, '')}/`;
  const inArea = described.filter((one) => one.id.startsWith(area));

  if (rule) await explainRule(rule, homes, values);
  else if (inArea.length > 0) listRules(inArea, values);
  else throw missingRuleError(id, described, problems);
  return printRuleProblems(problems);
}

async function explainRule(rule: Description, homes: Ruleset['homes'], values: Values): Promise<void> {
  const bad = await ruleExample(rule.id, 'bad.yaml', homes);
  const good = await ruleExample(rule.id, 'good.yaml', homes);
  const withExamples = { ...rule, ...(bad && { bad }), ...(good && { good }) };
  writeOutput(explain(withExamples, outputCapabilities(values)), values.output);
}

function missingRuleError(id: string, known: readonly Description[], problems: Ruleset['problems']): CommandError {
  const broken = problems.find(({ rule }) => rule === id);
  if (broken) return new CommandError(`${id} failed to load: ${broken.message}`, `${broken.location.file}:${broken.location.line}`);
  const ids = known.map((rule) => rule.id);
  return new CommandError(unknownRuleMessage(id, ids), 'premortem rules lists them');
}
