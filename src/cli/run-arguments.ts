/** The arguments of a run, for the commands that its report suggests. */
import { existsSync } from 'node:fs';
import type { Finding } from '../model/finding.js';
import type { Report } from '../model/report.js';
import { shellWord } from '../model/shell-words.js';
import { withoutSecrets } from '../source/secrets/find.js';
import type { Values } from './command.js';
import { COMMANDS } from './commands.js';

/** The options that only decide how and where a result is printed or written. */
const OF_OUTPUT = ['format', 'output', 'color', 'quiet', 'verbose', 'stats', 'shard', 'no-mitigations', 'write', 'emit'];

const OF_PLAN = ['run', 'drill', 'var', 'inventory', 'changed-since'];
/** More files of a cluster would make a command unreadable, so it then has the paths of the run. */
const MAX_FILES = 6;

/** Those options of the run that a command takes, as shell words. */
function optionWords(command: string, values: Values, leftOut: readonly string[]): string[] {
  const given = new Map<string, unknown>(Object.entries(values));
  const { options } = COMMANDS.find(({ name }) => name === command.split(' ')[0])!;
  const kept = options.filter(({ name }) => !OF_OUTPUT.includes(name) && !leftOut.includes(name));
  const words = kept.flatMap(({ name }) =>
    [given.get(name) ?? []].flat().flatMap((value) => {
      if (typeof value !== 'string') return [`--${name}`];
      const shown = withoutSecrets(value);
      return shown.startsWith('-') ? [`--${name}=${shown}`] : [`--${name}`, shown];
    }),
  );
  return words.map(shellWord);
}

/** Gives a command, which is a name and its own arguments, the paths and options of the run. `leftOut` are names of options. */
export const runArguments =
  (paths: readonly string[], values: Values, leftOut: readonly string[] = []) =>
  (command: string, clusterFiles?: readonly string[]): string => {
    const isOfCluster = clusterFiles !== undefined && clusterFiles.length <= MAX_FILES;
    const own = isOfCluster ? clusterFiles.filter((file) => existsSync(file)) : paths;
    // The current folder is the default.
    const files = (own.join() === '.' ? [] : own).map((path) => shellWord(/^-./.test(path) ? `./${path}` : path));
    const args = values.args && !isOfCluster ? ['--', ...values.args.map(shellWord)] : [];
    const options = optionWords(command, values, isOfCluster ? [...leftOut, ...OF_PLAN] : leftOut);
    return withoutSecrets([command, ...files, ...options, ...args].join(' '));
  };

/** The call that settles a question has its own files and variables, and gets the other options of the run. */
export function withOptionsInQuestions<T extends Report>(report: T, values: Values): T {
  const options = optionWords('lint', values, ['var', 'run', 'drill']);
  if (options.length === 0 || !report.findings.some(({ isQuestion }) => isQuestion)) return report;
  const completed = (finding: Finding): Finding =>
    finding.isQuestion
      ? { ...finding, remediation: finding.remediation!.replace('premortem lint', (call) => [call, ...options].join(' ')) }
      : finding;
  return { ...report, findings: report.findings.map(completed) };
}
