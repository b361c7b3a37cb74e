/** The command line of Task (go-task/task, cmd/task/task.go and internal/flags/flags.go). */
import { parseArguments } from '../../commands/flags.js';
import { filesAbove, folderFor, parentOf } from '../files.js';
import type { Runner } from '../host.js';
import { singleQuoted } from '../../../../model/shell-words.js';
import { callTask } from './task.js';
import { loadTaskfile, TASKFILES } from './taskfile.js';
import type { Run } from './variables.js';

/** With one of these, no task runs. */
const INFORMS = 'l|list a|list-all summary n|dry status h|help version';
const FLAGS = `${INFORMS} t|taskfile= d|dir= p|parallel f|force y|yes s|silent v|verbose x|exit-code c|color o|output=`;

export const runTask: Runner = (args, host) => {
  const dashes = args.includes('--') ? args.indexOf('--') : args.length;
  const { operands, unknown, value, has } = parseArguments(args.slice(0, dashes), FLAGS);
  if (has(...INFORMS.split(' ').map((flag) => flag.split('|').at(-1)!))) return true;
  const named = value('taskfile');
  const names = named === undefined ? TASKFILES : [named, ...TASKFILES.map((name) => `${named}/${name}`)];
  const folder = folderFor(host, value('dir') ?? '.');
  const file = unknown.length > 0 ? undefined : filesAbove(host, folder, names).next().value;
  if (!file) return false;
  const directory = named !== undefined && has('dir') ? folder! : parentOf(host, file.file);
  const rest = args.slice(dashes + 1);
  const assignments = operands.filter((word) => word.includes('='));
  const run: Run = {
    host,
    taskfile: loadTaskfile(host, file),
    directory,
    special: new Map<string, unknown>([
      ['CLI_ARGS', rest.map((word) => (/^[\w@%+:,./\uFDD0\uFDD1-]+$/.test(word) ? word : singleQuoted(word))).join(' ')],
      ['CLI_ARGS_LIST', rest],
      ['CLI_FORCE', has('force')],
      ['CLI_SILENT', has('silent')],
      ['CLI_VERBOSE', has('verbose')],
      ['CLI_ASSUME_YES', has('yes')],
      ['TASK_EXE', 'task'],
      ['ROOT_TASKFILE', host.absolutePath(file.file)],
      ['ROOT_DIR', host.absolutePath(directory)],
      ['USER_WORKING_DIR', host.absolutePath(host.directory)],
    ]),
    overrides: new Map(assignments.map((word) => [word.split('=', 1)[0]!, word.slice(word.indexOf('=') + 1)])),
    isForced: has('force'),
    outputs: new Map(),
    done: new Set(),
  };
  const goals = operands.length > assignments.length ? operands.filter((word) => !word.includes('=')) : ['default'];
  let isDefined = true;
  const calls = goals.map((goal, index) => () => {
    isDefined &&= callTask(run, goal, new Map(), { isLast: index === goals.length - 1 });
  });
  if (has('parallel')) host.parallel(calls);
  else for (const call of calls) call();
  return isDefined;
};
