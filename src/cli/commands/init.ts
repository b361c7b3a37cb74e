import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import '../../plugins/registry/all.js';
import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { useEncodings } from '../../project/config/encodings.js';
import { rulesEntry } from '../../project/config/add-entries.js';
import { discoverInputs } from '../../project/discovery/discover.js';
import { runbookFinder } from '../../project/discovery/folder-runbooks.js';
import { NOT_LINTED } from '../../model/finding.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { loadConfiguration, settings } from '../../project/config/settings.js';
import { COLLECT, planSteps, SAMPLE_PLAN, STARTER_FILES } from '../init/starter-files.js';
import { GITOPS_FILES, gitOpsSteps } from '../init/gitops-files.js';
import { escape } from '../../model/escape.js';
import { findDeployedFile } from '../../project/gitops/recognize.js';
import { normalizePath } from '../../project/discovery/files.js';
import { writeOutput } from '../output.js';
import { unlessThrows } from '../../model/values.js';
import { type FileWrite, writeFiles } from '../../project/system/writing/write-files.js';
import { loadRuleset } from '../../project/rules/ruleset.js';
import { RULE_TEMPLATE } from '../init/rule-template.js';
import { schemaText, WRITTEN } from '../schemas.js';

interface NewFile {
  readonly file: string;
  readonly text: string;
}

/** Writes the starter files and prints how to collect data, or writes the files of a new rule. */
export async function run([what, id]: readonly string[], values: Values): Promise<number> {
  useEncodings(values);
  if (what !== undefined) return initRule(what, id, values);
  const deployed = findDeployedFile('.');
  const runbooks = deployed === undefined ? runbooksHere() : [];
  const starters = runbooks.length === 0 ? [...STARTER_FILES, SAMPLE_PLAN] : STARTER_FILES;
  const files = deployed === undefined ? starters : GITOPS_FILES;
  const lines = files.map(describeCreation);
  // Editors complete and check the files with these.
  const kinds = deployed === undefined ? WRITTEN : (['config'] as const);
  const schemas = kinds.map((kind) => ({ file: `.premortem/${kind}.json`, text: schemaText(kind) }));
  writeFiles(creationsOf([...files, ...schemas]));
  const next = deployed === undefined ? `${COLLECT}\n${planSteps(runbooks.map(escape))}` : gitOpsSteps(escape(deployed));
  writeOutput(values.quiet ? '' : `${lines.join('\n')}\n\n${next}`, undefined);
  return 0;
}

/** The runbooks of the working directory, listed or found. A sample plan beside them could pass in their place. */
function runbooksHere(): string[] {
  const config = loadConfiguration(undefined);
  const { parsed, notes = [] } = discoverInputs([], undefined, config, NO_PROGRESS, undefined, { findRunbooks: runbookFinder() });
  const notLinted = notes.filter(({ rule }) => rule === NOT_LINTED).map(({ evidence }) => evidence[0].place.file);
  return [...parsed.filter(({ runbook }) => runbook).map(({ file }) => file), ...notLinted];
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
  const files = Object.entries(RULE_TEMPLATE).map(([name, text]) => ({ file: normalizePath(join(folder, id, name)), text }));
  const entry = named === undefined ? rulesEntry(folder, values.config) : undefined;
  const lines = [...files.map(describeCreation), ...(entry ? [entry.message] : [])];
  writeFiles([...creationsOf(files), ...(entry?.writes ?? [])]);
  writeOutput(values.quiet ? '' : `${lines.join('\n')}\n\nRun its cases: premortem test ${normalizePath(folder)}\n`, undefined);
  return 0;
}

/** A symbolic link counts, even if its target is missing. */
const exists = (file: string): boolean => unlessThrows(() => lstatSync(file)) !== undefined;

const describeCreation = ({ file }: NewFile): string => (exists(file) ? `kept  ${file} (it exists)` : `wrote ${file}`);

const creationsOf = (files: readonly NewFile[]): FileWrite[] =>
  files.filter(({ file }) => !exists(file)).map(({ file, text }) => ({ file, content: text, action: 'create' }));
