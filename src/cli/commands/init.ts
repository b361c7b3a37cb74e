import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import '../../plugins/registry/all.js';
import { quoted } from '../arguments.js';
import { type Values, CommandError } from '../command.js';
import { addRulesEntry } from '../../project/config/add-entries.js';
import { settings } from '../../project/config/settings.js';
import { COLLECT, STARTER_FILES } from '../init/starter-files.js';
import { GITOPS_FILES, gitOpsSteps } from '../init/gitops-files.js';
import { escape } from '../../model/escape.js';
import { findDeployedFile } from '../../project/gitops/recognize.js';
import { normalizePath } from '../../project/discovery/files.js';
import { writeOutput } from '../output.js';
import { describeSystemError } from '../../project/system/error-message.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { RULE_TEMPLATE } from '../init/rule-template.js';
import { schemaText, WRITTEN } from '../schemas.js';

/** Writes the starter files and prints how to collect data, or writes the files of a new rule. */
export async function run([what, id]: readonly string[], values: Values): Promise<number> {
  if (what !== undefined) return initRule(what, id, values);
  const deployed = findDeployedFile('.');
  const files = deployed === undefined ? STARTER_FILES : GITOPS_FILES;
  const lines = files.map(({ file, text }) => (create(file, text) ? `wrote ${file}` : `kept  ${file} (it exists)`));
  // Editors complete and check the files with these.
  for (const kind of deployed === undefined ? WRITTEN : (['config'] as const)) create(`.premortem/${kind}.json`, schemaText(kind));
  const next = deployed === undefined ? COLLECT : gitOpsSteps(escape(deployed));
  writeOutput(values.quiet ? '' : `${lines.join('\n')}\n\n${next}`, undefined);
  return 0;
}

async function initRule(what: string, id: string | undefined, values: Values): Promise<number> {
  if (what !== 'rule') throw new CommandError(`init takes no arguments or rule AREA/HAZARD, not ${quoted(what)}`);
  if (id === undefined || !/^[a-z0-9-]+\/[a-z0-9-]+$/.test(id))
    throw new CommandError(
      `${quoted(id ?? '')} is not a valid rule id`,
      'a rule id is area/hazard, in lower case: premortem init rule net/too-wide',
    );
  const { rules } = await loadRuleset([]);
  if (rules.some((one) => one.id === id))
    throw new CommandError(`a built-in rule ${id} already exists`, "choose another id, or change the rule's severity in the configuration");
  const named = settings(values.config).rules[0];
  const folder = named ?? 'rules';
  const lines = Object.entries(RULE_TEMPLATE).map(([name, content]) => {
    const file = normalizePath(join(folder, id, name));
    return create(file, content) ? `wrote ${file}` : `kept  ${file} (it exists)`;
  });
  if (named === undefined) lines.push(addRulesEntry(folder, values.config));
  writeOutput(values.quiet ? '' : `${lines.join('\n')}\n\nRun its cases: premortem test ${normalizePath(folder)}\n`, undefined);
  return 0;
}

function create(file: string, text: string): boolean {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST' && (error as NodeJS.ErrnoException).syscall === 'open') return false;
    throw new CommandError(`cannot write ${file}: ${describeSystemError(error)}`);
  }
}
