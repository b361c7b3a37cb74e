/** Tracks the disruptive tasks that tags or variables skip on every host, and says which `--var` would run them. */
import { memoizePerKey } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { distributionNames, fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { unknownNames } from '../../../source/shell.js';
import { varOption } from '../missing-variables.js';
import type { FileSpan, RepositoryFiles } from '../runbook.js';
import type { Advice } from '../shell/state.js';
import { joinPath } from './documents.js';
import { loopKeyOf, matchesTags } from './iterations.js';
import { listOf, namesOf, textOf } from './jinja/values.js';
import { dirName } from '../../../source/paths.js';
import { findFiles, findRole } from './search.js';
import { emptyGroupsOf, failsForLackOfInventory, settingFor, settingsFor } from './settings.js';
import { asking, report, type Run, type TaskScope, type Target } from './state.js';
import { argumentsOf, COMMAND_MODULES, keyOfTask, type Task } from './task.js';
import { environmentOf } from './variables.js';

export interface SkippedTask {
  readonly at: FileSpan;
  /** It reboots or drains. Restarts and upgrades are skipped too often in large roles to report each. */
  readonly stopsWorkloads: boolean;
  /** The tag that selects a task that is tagged `never`. */
  tag?: string | undefined;
  /** `NAME=VALUE` for the variables that keep it from running. */
  settings: readonly string[];
  /** Its condition depends on host names, groups or host variables, which a derived inventory may have wrong. */
  readonly isInDoubt: boolean;
  /** The unknown value that may choose a host on which it runs. */
  choice?: string;
  hasRun: boolean;
}

const STOPS_WORKLOADS = /\bdrain[\s'",]|(?<![\w-])(?:reboot|shutdown|poweroff)(?![\w-])/;
const changesNodePattern = lazyRegex`delete node|member remove|${() => fromPlatforms(({ nodeCommand }) => nodeCommand)}`;
/** In the arguments of a package module: all packages, or a version of the kubelet. */
const UPGRADES_NODE = /\bupgrade\W+(?:dist|full|safe|yes|true)|\bname\W+\*|\bkubelet[=-]/i;
const nodeUnitPattern = lazyRegex`\b(?:kubelet|${distributionNames}|containerd|crio|etcd|kube-apiserver)\b`;
/** A line of a task file that calls a disruptive module or command. */
const DISRUPTIVE_LINE = /^[ -]*(?:\w+\.)*(?:reboot|shutdown|k8s_drain):|\b(?:kubectl|oc)\b.* drain\s|state[:=] *['"]?restarted/;
/** Tags that undo the procedure are not proposed together with the others. */
const UNDOES = /rollback|revert|restore|reset|uninstall/;
const MAX_FILES = 30;

function stopsWorkloads({ module, args }: Task): boolean {
  if (COMMAND_MODULES.has(module)) return STOPS_WORKLOADS.test(textOf(args));
  return module === 'reboot' || module === 'shutdown' || (module === 'k8s_drain' && !textOf(args).includes('cordon'));
}

function changesNode({ module, args }: Task): boolean {
  if (/^(?:package|apt|yum|dnf5?|zypper|pacman)$/.test(module)) return UPGRADES_NODE.test(textOf(args));
  const isCommand = COMMAND_MODULES.has(module);
  if (!isCommand && !/^(?:service|systemd)/.test(module)) return false;
  const text = textOf(args);
  return (isCommand && changesNodePattern().test(text)) || (nodeUnitPattern().test(text) && /\b(?:restart|stop)/.test(text));
}

const searchTaskFile = memoizePerKey(
  (files: RepositoryFiles, file: string): { length: number; isDisruptive: boolean; includes: string[] } => {
    const lines = (files.read(file) ?? '').split('\n').filter((line) => line.length < 1000 && !/^[ -]*(?:#|name:|msg:)/.test(line));
    return {
      length: lines.length,
      isDisruptive: lines.some((line) => DISRUPTIVE_LINE.test(line) || changesNodePattern().test(line)),
      includes: lines.flatMap((line) => /(?:_tasks|file|include): *['"]?([\w./-]+\.ya?ml)/.exec(line)?.[1] ?? []),
    };
  },
);

/** The files of an include that does not run are only searched, because they need not be valid. */
function includesDisruption(task: Task, scope: TaskScope, target: Target): boolean {
  const { files } = scope.batch.run.context;
  const args = argumentsOf(task, scope, environmentOf(scope, target, task.at));
  const role = task.module === 'include_role' ? findRole(textOf(args['name']), scope) : undefined;
  const pending = new Set(
    role === undefined
      ? findFiles(textOf(args['file'] ?? args['_raw']), 'tasks', scope, task.at)
      : ['yml', 'yaml'].map((extension) => `${role}/tasks/${textOf(args['tasks_from'] ?? 'main').replace(/\.ya?ml$/, '')}.${extension}`),
  );
  for (const file of pending) {
    const { length, isDisruptive, includes } = searchTaskFile(files, file);
    scope.batch.run.context.spend(task.at, length / 20);
    if (isDisruptive) return true;
    for (const name of includes) if (pending.size < MAX_FILES) pending.add(joinPath(dirName(file), name));
  }
  return false;
}

/** Later tasks may loop over its results. */
function noteEmptyLoop(task: Task, scope: TaskScope): void {
  const settings = task.fields['register'] ? emptyGroupsOf(task.fields[loopKeyOf(task) ?? ''], scope) : [];
  if (settings.length > 0) scope.batch.run.omissions.push({ at: task.at, what: 'this loop', settings });
}

/** Call before a task is run or skipped. `isInclude`: it includes tasks at run time. */
export function noteTask(task: Task, scope: TaskScope, target: Target, isInclude: boolean): void {
  const { skippedTasks, options } = scope.batch.run;
  const known = skippedTasks.get(keyOfTask(task));
  if (task.directive || known?.hasRun || known?.settings.length) return;
  if (!known && !(isInclude ? includesDisruption(task, scope, target) : stopsWorkloads(task) || changesNode(task)))
    return noteEmptyLoop(task, scope);
  const tags = namesOf(scope.tags);
  const isOptional = tags.includes('never') && !matchesTags(scope) && options.all('tags').length + options.all('skip-tags').length === 0;
  skippedTasks.set(keyOfTask(task), {
    at: task.at,
    stopsWorkloads: stopsWorkloads(task),
    tag: isOptional ? (tags.findLast((tag) => tag !== 'never') ?? 'never') : undefined,
    settings: settingsFor(task, scope, target),
    isInDoubt: scope.batch.run.inventory.isDerived && matchesTags(scope) && failsForLackOfInventory(scope, target, task.at),
    hasRun: false,
  });
}

export function noteTaskRun({ skippedTasks }: Run, task: Task): void {
  const entry = skippedTasks.get(keyOfTask(task));
  if (entry) entry.hasRun = true;
}

function reportOtherChoice({ context }: Run, at: FileSpan, choice: string): void {
  const missingVariables = unknownNames(choice).map((name) => `${name}=VALUE`);
  const message = 'this task is not simulated, because it runs only if another host is chosen';
  const advice = `pass ${missingVariables.map(varOption).join(' ')}`;
  context.report({ at, severity: 'warning', message, advice, missingVariables, isDestructive: true });
}

const asOption = (advice: Advice): Advice => (typeof advice === 'string' ? advice : { ...advice, isOptional: true });

/** `isIdle`: no disruptive step is left. */
export function reportSkipped(run: Run, isIdle: boolean): void {
  const skipped = [...run.skippedTasks.values()].filter(({ hasRun }) => !hasRun);
  const tags = skipped.flatMap(({ tag }) => (tag === undefined || UNDOES.test(tag) ? [] : tag));
  for (const { at, tag, settings, isInDoubt, choice, stopsWorkloads: isAlwaysReported } of skipped) {
    if (choice !== undefined) reportOtherChoice(run, at, choice);
    else if (tag !== undefined) {
      const selected = [...new Set([...(isIdle ? [] : ['all']), ...(UNDOES.test(tag) ? [tag] : tags)])].join(',');
      const advice = run.isInScript
        ? asking(settings, (options) => `if it will run, pass ${options && `${options} `}--tags ${selected} to ansible-playbook`)
        : asking([...settings, `TAGS=${selected}`], (options) => `if it will run, pass ${options}`);
      const message = `this task is skipped unless the tag ${tag} is selected`;
      report(run, isIdle || !UNDOES.test(tag) ? 'warning' : 'info', at, message, UNDOES.test(tag) ? advice : asOption(advice));
    } else if (isInDoubt && !isIdle) {
      const advice = asking(settings, (options) => `if it will run, pass ${options && `${options}, or `}the inventory with -- -i FILE`);
      const message = 'this task is skipped on every host, but the missing Ansible inventory may enable it';
      report(run, 'warning', at, message, advice);
    } else if (isAlwaysReported || settings.length > 0) {
      const advice = asking(
        settings,
        (options) => `if it will run, pass ${options || 'its variables with --var or its tags with --var TAGS'}`,
      );
      if (isAlwaysReported || isIdle) report(run, isIdle ? 'warning' : 'info', at, 'this task is skipped on every host', asOption(advice));
    }
  }
}

/** For `meta: end_play` and the like, if a variable would let the play continue. */
export function noteEarlyEnd({ at, fields }: Task, scope: TaskScope, target: Target): void {
  const settings = listOf(fields['when'] ?? scope.conditions).flatMap(
    (condition) => settingFor(`not (${textOf(condition)})`, scope, target, at) ?? [],
  );
  if (settings.length > 0) scope.batch.run.omissions.push({ at, what: 'the rest of this play', settings: settings.slice(0, 1) });
}
