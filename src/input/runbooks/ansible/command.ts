/** `ansible` and `ansible-playbook` as commands in a script or a `run` step. */
import { jsonOrUndefined } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import type { FileSpan, RunbookContext, RunbookStep } from '../runbook.js';
import { playbookSecrets } from '../secrets.js';
import type { Shell, ShellOptions } from '../shell/shell.js';
import { runAction } from './action.js';
import { linearSteps } from './batches.js';
import { joinPath, merge } from './documents.js';
import { selectHosts } from './host-selection.js';
import { isModelledPlaybook, modelledPlaybook } from './galaxy/galaxy.js';
import { parseOptions, runsNothing } from './options.js';
import { dirName, baseName } from '../../../source/paths.js';
import { newBatch } from './play.js';
import { runPlaybook, withRun } from './playbook.js';
import { openProject, projectFolders } from './project.js';
import { type Run, targetOf } from './state.js';
import { shortName } from './task.js';
import { emptyScope, inventoryLayers } from './variables.js';

interface Caller {
  /** Passed in, because scripts and playbooks call each other. */
  readonly openShell: (context: RunbookContext, options: ShellOptions) => Shell;
  readonly directory: string;
}

const exists = ({ files }: RunbookContext, path: string): boolean =>
  !hasUnknown(path) && (files.read(path) !== undefined || files.list(path).length > 0);

/** Quotes that are part of a pattern spoil its first and its last term. With no other term, Ansible finds no host and exits with an error. */
const QUOTED_PATTERN = /^(["'])[^:,]*(?:[:,][^:,]*)?\1$/;

const withoutQuotes = (word: string): string => word.replace(/^(--[\w-]+=|)(["'])(.*)\2$/, '$1$3');

function refuseQuotedLimit(at: FileSpan, context: RunbookContext): RunbookStep[] {
  const message = 'the quotes are part of the value of --limit, so Ansible finds no host';
  const repair = 'remove the quotes, which the shell keeps if they come from a variable';
  context.report({ at, severity: 'warning', message, advice: '', repair, hasEvidentMeaning: true });
  return [];
}

function runAdHoc(run: Run, folder: string, at: FileSpan): RunbookStep[] {
  const { last, operands } = run.options;
  const hosts = selectHosts(run, operands, at);
  const batch = newBatch(run, folder, hosts, hosts);
  const args = last('args') ?? '';
  const task = {
    at,
    module: shortName(last('module-name') ?? 'command'),
    args: jsonOrUndefined(args) ?? args,
    fields: { async: last('background'), poll: last('poll') },
  };
  if (hosts.length > 0) runAction(task, emptyScope(batch), hosts.map(targetOf));
  return linearSteps(batch.tasks);
}

/** Undefined if the playbook or the cluster is not available. */
export function ansibleCommand(
  [program = '', ...words]: readonly string[],
  at: FileSpan,
  context: RunbookContext,
  { openShell, directory }: Caller,
): RunbookStep[] | undefined {
  const options = parseOptions(context.readsAsMeant ? words.map(withoutQuotes) : words, at, context);
  if (runsNothing(options)) return [];
  if (QUOTED_PATTERN.test(options.last('limit') ?? '')) return refuseQuotedLimit(at, context);
  const folder = directory || '.';
  const locate = (name: string): string | undefined =>
    [folder, '.'].map((parent) => joinPath(parent, name)).find((path) => exists(context, path));
  if (!context.inventory || options.operands.length === 0) return undefined;
  const isAdHoc = baseName(program) === 'ansible';
  const files = isAdHoc ? [] : options.operands.map((name) => locate(name) ?? joinPath(folder, name));
  if (files.some((file) => context.files.read(file) === undefined && !isModelledPlaybook(file, options))) return undefined;
  context.spend(at, 100);
  const folders = [...new Set([folder, ...files.map(dirName), '.', ...files.flatMap((file) => projectFolders(dirName(file)))])];
  const project = openProject({ options, directory: folder, folders, isInScript: true }, at, context);
  const steps = context.nested(at, () =>
    withRun(project, openShell, at, (run) =>
      isAdHoc
        ? runAdHoc(run, folder, at)
        : files.flatMap((file) => runPlaybook(run, run.documents.read(file) ?? modelledPlaybook(run, file, at)!)),
    ),
  );
  for (const secret of context.secrets) playbookSecrets(context.files).add(secret);
  return steps;
}

/** The output of `ansible-inventory --list`; undefined for other options, or if the inventory is not available. */
export function listInventory(words: readonly string[], directory: string, at: FileSpan, context: RunbookContext): string | undefined {
  const options = parseOptions(
    words.filter((word) => word !== '--list'),
    at,
    { ...context, report: () => {} },
  );
  const folder = directory || '.';
  const sources = options.all('inventory');
  const isAvailable = sources.every((name) => [folder, '.'].some((parent) => exists(context, joinPath(parent, name))));
  if (!words.includes('--list') || words.length > sources.length * 2 + 1 || words.includes('--yaml') || !isAvailable) return undefined;
  const project = openProject({ options, directory: folder, folders: [folder, '.'], isInScript: true }, at, context);
  const { groups, hosts } = project.inventory;
  context.spend(at, hosts.size * groups.size);
  const listed = [...groups].map(([name, group]) => [name, { hosts: [...group.hosts], children: [...group.children] }]);
  const hostvars = Object.fromEntries([...hosts.keys()].map((host) => [host, merge(inventoryLayers(project, folder, host))]));
  return `${JSON.stringify({ _meta: { hostvars }, ...Object.fromEntries(listed) }, undefined, 1)}\n`;
}
