import { applyEdits } from '../../advice/repair/edit.js';
import { setValue } from '../../advice/repair/mapping.js';
import type { Source } from '../../source/source.js';
import { isSymlink } from '../discovery/unrecognized.js';
import { rulesConfigEntry } from '../discovery/unconfigured-rules.js';
import type { FileWrite } from '../system/writing/write-files.js';
import { loadConfiguration } from './settings.js';
import { dirname, join } from 'node:path';
import type { Change } from '../../advice/repair/change.js';
import { appendToConfig } from '../../advice/repair/suppress.js';
import type { Configuration } from '../../engine/policy/settings.js';
import type { RowEntry } from '../../model/command-row.js';
import { normalizePath } from '../discovery/files.js';

/** The configuration of the working directory. */
const OWN = 'premortem.yaml';

/**
 * The write that adds a rules folder to the configuration in the working directory or creates it, and a message. A configuration that is
 * elsewhere, a link or invalid is not edited; the message then says what to add.
 */
export function rulesEntry(folder: string, named: string | undefined): { readonly writes: readonly FileWrite[]; readonly message: string } {
  const config = loadConfiguration(named);
  const { file = OWN } = config.of('.');
  const entry = rulesConfigEntry(folder, file);
  const source = config.parsed().find((one) => one.file === file)?.source;
  const text = file !== OWN || isSymlink(OWN) || config.problems().length > 0 ? undefined : withEntry(source, folder, entry);
  if (text === undefined) return { writes: [], message: `\nThe rule is not enabled yet: add ${entry} to ${file}` };
  return { writes: [{ file: OWN, content: text, action: 'replace' }], message: `added ${entry} to ${OWN} to enable the rule` };
}

/** The configuration's text with the entry added, or with the commented example of `init` enabled. Undefined if it cannot be edited. */
function withEntry(source: Source | undefined, folder: string, entry: string): string | undefined {
  if (source === undefined || source.text.trim() === '') return `${entry}\n`;
  const example = `\n# ${entry} `;
  if (source.text.includes(example)) return source.text.replace(example, `\n${entry}   `);
  const outcome = setValue({ source, syntax: 'yaml' }, '/0', ['rules'], [folder]);
  return 'edits' in outcome ? applyEdits(source.text, outcome.edits) : undefined;
}

/** Adds a row to the configuration of a runbook, or to a new one beside it. Undefined if the configuration cannot be edited. */
export function rowChange(row: RowEntry, runbook: string, config: Configuration): Change | undefined {
  const { file = normalizePath(join(dirname(runbook), OWN)) } = config.of(runbook);
  const source = config.parsed().find((one) => one.file === file)?.source;
  const after = config.problems().length === 0 ? appendToConfig(source, 'commands', [row]) : undefined;
  return typeof after === 'string' ? { file, before: source?.text, after } : undefined;
}
