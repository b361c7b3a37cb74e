import { writeFileSync } from 'node:fs';
import { DRILLS } from '../../input/read/native/drills.js';
import { applyEdits } from '../../advice/repair/edit.js';
import { setValue } from '../../advice/repair/mapping.js';
import type { Source } from '../../source/source.js';
import { isSymlink } from '../discovery/unrecognized.js';
import { rulesConfigEntry } from '../discovery/unconfigured-rules.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { loadConfiguration } from './settings.js';

/** The configuration of the working directory. */
const OWN = 'premortem.yaml';

/**
 * Adds a rules folder to the configuration in the working directory, creating it if necessary, and returns a message. A configuration that
 * is elsewhere, a link or invalid is not edited; the message then says what to add.
 */
export function addRulesEntry(folder: string, named: string | undefined): string {
  const config = loadConfiguration(named);
  return put(config, 'rules', [folder], rulesConfigEntry(folder, config.of('.').file ?? OWN));
}

/** The same for the built-in drills. Undefined if the configuration already has `drills`. */
export function addDrillsEntry(named: string | undefined): string | undefined {
  const config = loadConfiguration(named);
  const { drills, file } = config.of('.');
  const own = config.parsed().find((one) => one.file === file)?.documents[0] as { drills?: unknown } | null | undefined;
  const names = Object.keys(DRILLS).filter((name) => !DRILLS[name]!.isOptional);
  return drills.length > 0 || own?.drills !== undefined ? undefined : put(config, 'drills', names, `drills: [${names.join(', ')}]`);
}

function put(config: Configuration, key: string, value: readonly string[], entry: string): string {
  const { file = OWN } = config.of('.');
  const source = config.parsed().find((one) => one.file === file)?.source;
  const text = file !== OWN || isSymlink(OWN) || config.problems().length > 0 ? undefined : withEntry(source, key, value, entry);
  if (text === undefined) return `\nThe rule is not enabled yet: add ${entry} to ${file}`;
  writeFileSync(OWN, text);
  return `added ${entry} to ${OWN} to enable the rule`;
}

/** The configuration's text with the entry added, or with the commented example of `init` enabled. Undefined if it cannot be edited. */
function withEntry(source: Source | undefined, key: string, value: readonly string[], entry: string): string | undefined {
  if (source === undefined || source.text.trim() === '') return `${entry}\n`;
  const example = `\n# ${entry} `;
  if (source.text.includes(example)) return source.text.replace(example, `\n${entry}   `);
  const outcome = setValue({ source, syntax: 'yaml' }, '/0', [key], value);
  return 'edits' in outcome ? applyEdits(source.text, outcome.edits) : undefined;
}
