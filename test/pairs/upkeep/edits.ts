/** Sound runbooks that pass with their entries, and edits of them. See docs/development/upkeep.md. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { type Files, filesOf } from '../../procedures/files.js';
import { LINT, type Outcome, outcomeOf, reportOf } from '../concerns.js';
import { type Runner, runOnPlan } from '../judge.js';

/** `insert` follows the only line that contains `after`. Otherwise `replace` takes the place of every `find`. */
export interface UpkeepEdit {
  readonly name: string;
  readonly file: string;
  readonly after?: string;
  readonly insert?: string;
  readonly find?: string;
  readonly replace?: string;
  /** Why the edit is known to get the wrong result. */
  readonly knownFailure?: string;
}

export interface UpkeepEdits {
  readonly ordinary: readonly UpkeepEdit[];
  readonly careless: readonly UpkeepEdit[];
}

const FOLDER = join(import.meta.dirname, 'runbooks');
const names = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => statSync(join(FOLDER, name)).isFile());
const { 'commands.yaml': ROWS, ...RUNBOOKS }: Files = Object.fromEntries(
  names.map((name) => [name, readFileSync(join(FOLDER, name), 'utf8')]),
);
const CLUSTER = filesOf('kubeadm');

export const OWN_EDITS = join(import.meta.dirname, 'edits.yaml');

export const editsIn = (file: string): UpkeepEdits => load(readFileSync(file, 'utf8'));

function editedText({ name, file, after, insert, find, replace }: UpkeepEdit): string {
  const text = RUNBOOKS[file];
  if (find !== undefined) {
    if (!text.includes(find)) throw new Error(`${name}: ${file} lacks ${find}`);
    return text.replaceAll(find, () => replace);
  }
  const lines = text.split('\n');
  const matches = lines.filter((line) => line.includes(after));
  if (matches.length !== 1) throw new Error(`${name}: ${matches.length} lines of ${file} contain ${after}`);
  return lines.toSpliced(lines.indexOf(matches[0]) + 1, 0, insert.replace(/\n$/, '')).join('\n');
}

const entryOf = (file: string) => (file.startsWith('roles/') ? 'patch.yml' : file);

/** Each runbook gets the rows of `commands.yaml` if `hasRows`, and an entry for all that is then still open. */
export function upkeepLinter(runner: Runner, hasRows: boolean): (edit: UpkeepEdit) => Outcome {
  const rows = hasRows ? load(ROWS) : {};
  function lint(entry: string, configuration: object, edited: Files = {}) {
    const files = { ...CLUSTER, ...RUNBOOKS, 'premortem.yaml': JSON.stringify(configuration), ...edited };
    return runOnPlan({ name: entry, files, args: [entry, ...Object.keys(CLUSTER)] }, LINT, runner);
  }
  function configurationOf(entry: string): object {
    const { findings } = reportOf(lint(entry, rows));
    const ignores = findings.flatMap(({ accept = [] }) => accept).map((one) => ({ ...one, reason: 'reviewed' }));
    const configuration = { ...rows, ignores };
    if (lint(entry, configuration).status !== 0) throw new Error(`${entry} does not pass with its entries`);
    return configuration;
  }
  const configurations = new Map<string, object>();
  return (edit) => {
    const entry = entryOf(edit.file);
    return outcomeOf(lint(entry, configurations.getOrInsertComputed(entry, configurationOf), { [edit.file]: editedText(edit) }));
  };
}
