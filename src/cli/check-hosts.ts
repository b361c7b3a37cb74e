/** `premortem waves --check-hosts`, which the script calls with the output of the host script. */
import { checkHosts } from '../maintenance/waves/host-check.js';
import { escape } from '../model/escape.js';
import type { Work } from '../model/work.js';
import { normalizePath, readTextFile } from '../project/discovery/files.js';
import { hostCheckLines } from '../report/maintenance/host-check.js';
import { paint } from '../report/text/paint.js';
import { CommandError } from '../model/command-error.js';
import { outputCapabilities, refuseOverwriting, writeOutputs } from './output.js';
import { selectFromArguments, type SelectionValues } from './selected-nodes.js';
import { terminalProgress } from './terminal/progress.js';

export interface HostCheckValues extends SelectionValues {
  readonly 'check-hosts'?: string;
  readonly accept?: readonly string[];
  readonly 'save-warnings'?: string;
  readonly 'known-warnings'?: string;
}

function readWarnings(path: string | undefined): string[] {
  if (path === undefined) return [];
  const text = readTextFile(normalizePath(path));
  if (typeof text !== 'string') throw new CommandError(`cannot read ${path}: ${text.why}`);
  return text.split('\n');
}

/** Other files of facts are left out, because an older output of the host script among them would contradict this one. */
export async function runHostCheck(words: readonly string[], values: HostCheckValues, work: Work): Promise<number> {
  const { 'check-hosts': file, 'save-warnings': saved, current, live, format, targets, accept = [] } = values;
  if (current === undefined && !live) throw new CommandError('--check-hosts needs --current or --live');
  if (format ?? targets) throw new CommandError('--check-hosts and --format exclude each other');
  const progress = terminalProgress(true);
  const { cluster, nodes } = await selectFromArguments(words, { ...values, inventory: [file!] }, progress);
  const inputs = cluster.files.parsed.map((one) => one.file);
  refuseOverwriting(saved, [...inputs, ...(current === undefined ? [] : [current])]);
  const knownWarnings = readWarnings(values['known-warnings']);
  const check = checkHosts(cluster, nodes, work, { accept, knownWarnings, offersWarnings: saved !== undefined });
  const offered = check.faults.filter(({ isOffered }) => isOffered).map(({ message }) => `${escape(message)}\n`);
  const warnings = saved === undefined ? [] : [{ text: offered.join(''), file: saved }];
  const { columns, colour } = outputCapabilities(values);
  writeOutputs([...warnings, { text: paint(hostCheckLines(check, columns), colour), file: values.output }]);
  return check.faults.every(({ isAccepted, isOffered }) => isAccepted || isOffered) ? 0 : 1;
}
