import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Finding } from '../../model/finding.js';
import { yamlFlow } from '../../advice/repair/write.js';
import { readOwnFile, normalizePath } from './files.js';
import { fileNote } from './file-problem.js';

/** Whether a file is named like a rule or a rule's test case, and its folder has a `rule.yaml`. */
export const isBesideRule = (file: string): boolean =>
  /^(?:rule|(?:bad|good).*)\.yaml$/.test(basename(file)) && existsSync(join(dirname(file), 'rule.yaml'));

/** Whether the `rule.yaml` beside a file is a premortem rule. Prometheus and other tools use that file name too. */
export function isRuleFile(file: string): boolean {
  const content = readOwnFile(join(dirname(file), 'rule.yaml'));
  return typeof content === 'string' && /^for:/m.test(content) && /^say:/m.test(content);
}

/** The folder to configure for a rule or its case: the parent of area/hazard. */
export const folderOfRules = (file: string): string => normalizePath(join(dirname(file), '../..'));

export const rulesConfigEntry = (folder: string, file: string): string =>
  `rules: ${yamlFlow([normalizePath(relative(resolve(dirname(file)), resolve(folder)) || '.')])}`;

/** Reports rules that no configuration enables, with the entry to add to the file `configured`. */
export function unconfiguredRulesFinding(rule: string, configured = 'premortem.yaml'): Finding {
  const folder = folderOfRules(rule);
  const message = `the rules in ${folder} are not applied, and their test cases are skipped: to apply them, add that directory to ${configured} (${rulesConfigEntry(folder, configured)})`;
  return fileNote('input/ignored', { file: rule, pointer: '' }, message, 'the rules were not asked for');
}
