import '../../plugins/registry/all.js';
import { describe } from '../../engine/judge/rule/describe.js';
import { INPUT_RULES } from '../../engine/judge/rule/input-rules.js';
import { explain } from '../../report/rules/explain.js';
import { CommandError, type Values } from '../command.js';
import { settings } from '../../project/config/settings.js';
import { listRules } from '../list-rules.js';
import { unknownRuleMessage } from '../../engine/judge/rule/ruleset.js';
import { writeOutput, outputCapabilities, printRuleProblems } from '../output.js';
import { ruleExample, loadRuleset } from '../../project/rules/ruleset.js';

/** Explains one rule, or lists the rules of an area: `dns`, `dns/` and `dns/*` mean the same. */
export async function run([id = '']: readonly string[], values: Values): Promise<number> {
  const { rules, problems, homes } = await loadRuleset(settings(values.config).rules);
  const described = [...rules.map(describe), ...INPUT_RULES];
  const rule = described.find((one) => one.id === id);
  if (!rule) {
    const area = `${id.replace(/\/\*?$/, '')}/`;
    const inArea = described.filter((one) => one.id.startsWith(area));
    if (inArea.length > 0) {
      listRules(inArea, values);
      return printRuleProblems(problems);
    }
    const broken = problems.find((problem) => problem.rule === id);
    if (broken) throw new CommandError(`${id} failed to load: ${broken.message}`, `${broken.location.file}:${broken.location.line}`);
    const ids = described.map((one) => one.id);
    throw new CommandError(unknownRuleMessage(id, ids), 'premortem rules lists them');
  }
  const [bad, good] = await Promise.all(['bad.yaml', 'good.yaml'].map((name) => ruleExample(id, name, homes)));
  writeOutput(explain({ ...rule, ...(bad && { bad }), ...(good && { good }) }, outputCapabilities(values)), values.output);
  return printRuleProblems(problems);
}
