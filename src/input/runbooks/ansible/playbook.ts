/** Runs playbooks, and sets up and concludes an Ansible run. */
import { leavesOf } from '../groups.js';
import { type FileSpan, type RunbookContext, RunbookError, type RunbookProblem, type RunbookStep } from '../runbook.js';
import type { Shell, ShellOptions } from '../shell/shell.js';
import { isDisruptive } from '../shell/steps.js';
import { cached, children, joinPath, type Located, spanOf } from './documents.js';
import { modelledDefaults, modelledPlaybook } from './galaxy/galaxy.js';
import { render } from './jinja/evaluate.js';
import { type Mapping, mappingOf, textOf } from './jinja/values.js';
import { machinesById } from './modules/machines.js';
import { dirName } from '../../../source/paths.js';
import { newBatch, runPlay } from './play.js';
import type { Project } from './project.js';
import { adviceToSet } from './settings.js';
import { reportSkipped } from './skipped.js';
import { report, type Run, targetOf } from './state.js';
import { enter, shortName } from './task.js';
import { reportUnsetVariables } from './unset-variables.js';
import { emptyScope, environmentOf } from './variables.js';
import { withFailureFields } from '../failures.js';
import { concludeFailure } from './failures/failure.js';
import { reportMinorTasks } from './minor-tasks.js';

function findPlaybook({ documents, collectionFolders }: Run, name: string, folder: string): Located | undefined {
  const [, namespace, collection, playbook] = /^(\w+)\.(\w+)\.(\w+)(?:\.ya?ml)?$/.exec(name) ?? [];
  const inCollections = (playbook ? collectionFolders : []).flatMap((parent) =>
    ['yml', 'yaml'].map((extension) => joinPath(parent, `${namespace}/${collection}/playbooks/${playbook}.${extension}`)),
  );
  const file = [joinPath(folder, name), joinPath('.', name), ...inCollections].find(documents.read);
  return file === undefined ? undefined : documents.read(file);
}

export const runPlaybook = (run: Run, playbook: Located): RunbookStep[] => mapPlays(run, playbook, runPlay, () => []);

/** Reads each play, with the `import_playbook` entries that led to it. `ifMissing` stands for a playbook that is not in the repository. */
export function mapPlays<T>(
  run: Run,
  playbook: Located,
  read: (run: Run, play: Located, imports: readonly Mapping[]) => T[],
  ifMissing: (at: FileSpan) => T[],
  imports: readonly Mapping[] = [],
): T[] {
  const folder = dirName(playbook.source.file);
  return children(playbook, 'plays').flatMap((entry) => {
    const at = spanOf(entry);
    run.context.spend(at, 10);
    const fields = mappingOf(entry.value);
    const key = Object.keys(fields).find((name) => /^(?:import_playbook|include)$/.test(shortName(name)));
    if (key === undefined) return read(run, entry, imports);
    const scope = [...imports, fields].reduce(enter, emptyScope(newBatch(run, folder, [], [])));
    const name = textOf(render(fields[key], environmentOf(scope, targetOf(''), at)));
    const imported = findPlaybook(run, name, folder) ?? modelledPlaybook(run, name, at);
    if (imported) return run.context.nested(at, () => mapPlays(run, imported, read, ifMissing, [...imports, fields]));
    report(
      run,
      'error',
      at,
      `the playbook ${name} is not in the repository and is not simulated`,
      'check the path, install its collection or submodule, or set its variables with --var',
    );
    return ifMissing(at);
  });
}

function conclude(run: Run, steps: readonly RunbookStep[], at: FileSpan): void {
  const isIdle = !leavesOf(steps).some(isDisruptive);
  reportSkipped(run, isIdle);
  for (const check of run.failingChecks.values())
    report(
      run,
      isIdle ? 'warning' : 'info',
      check.at,
      'this check fails with the given variables, and is assumed to pass',
      adviceToSet(check.settings),
    );
  for (const omitted of isIdle ? run.omissions : [])
    report(run, 'warning', omitted.at, `${omitted.what} is skipped`, adviceToSet(omitted.settings));
  if (run.hasEmptyPlay && !run.hasMatchedHosts)
    report(run, 'error', at, 'no host of the Ansible inventory is selected', 'check the host patterns, -i and --limit');
  if (run.startAt !== undefined) report(run, 'error', at, `no task is named ${run.startAt}`, 'check --start-at-task');
  reportMinorTasks(run);
  reportUnsetVariables(run);
}

type OpenShell = (context: RunbookContext, options: ShellOptions) => Shell;

export function openRun(project: Project, openShell: OpenShell, at: FileSpan): Run {
  const { documents, options } = project;
  const shellProblems: RunbookProblem[] = [];
  const machines = machinesById(project, dirName(at.file));
  // The shell interpreter takes them as aliases.
  const variables = new Map([...machines, ...project.context.variables]);
  const openOwnShell: Run['openShell'] = (context, problems) =>
    openShell({ ...context, variables, report: (problem) => void problems.push(problem) }, { isSupervised: false });
  return {
    ...project,
    shellProblems,
    machines,
    shell: openOwnShell(project.context, shellProblems),
    openShell: openOwnShell,
    completed: [],
    failures: { all: [], changes: 0 },
    templates: new Map(),
    host: cached(() => ({
      facts: new Map(),
      included: new Set(),
      revisions: new Map(),
      identities: new Set(),
      assumed: new Map(),
      tentative: new Set(),
      scripts: new Map(),
      manifests: new Map(),
      repository: undefined,
      origins: new Map(),
      binary: undefined,
      setupToolVersion: undefined,
      jobs: undefined,
      failures: [],
      hasReadEtcdVersion: false,
      tasksRun: 0,
    })),
    roleVariables: cached((folder) => ({
      defaults: modelledDefaults(folder) ?? documents.variables(joinPath(folder, 'defaults/main')),
      variables: documents.variables(joinPath(folder, 'vars/main')),
    })),
    stopped: new Set(),
    disabled: new Set(),
    reset: new Set(),
    unknownGroups: new Map(),
    unfilledGroups: new Set(),
    factSources: new Map(),
    minorTasks: new Map(),
    drains: new Map(),
    skippedTasks: new Map(),
    required: new Set(),
    unset: { uses: new Map(), playVariables: new Set(), lacksFiles: false },
    omissions: [],
    failingChecks: new Map(),
    startAt: options.last('start-at-task'),
    hasMatchedHosts: false,
    hasEmptyPlay: false,
    hasAssumedDns: false,
  };
}

export function withRun(project: Project, openShell: OpenShell, at: FileSpan, interpret: (run: Run) => RunbookStep[]): RunbookStep[] {
  const run = openRun(project, openShell, at);
  try {
    const steps = interpret(run);
    conclude(run, steps, at);
    for (const failure of run.failures.all) concludeFailure(failure);
    return withFailureFields(steps);
  } catch (error) {
    throw error instanceof RangeError
      ? new RunbookError(at, 'a variable or template of the playbook is too large or too deeply nested')
      : error;
  }
}
