/** Runs a play: selects and orders its hosts, then runs its sections on each batch. */
import { unknownValue } from '../../../source/shell.js';
import { type FileSpan, RunbookError, type RunbookStep } from '../runbook.js';
import { independentSteps, joinBatches, linearSteps, serialBatches } from './batches.js';
import { chooseBranches } from './branches.js';
import { requireOperands } from './checks.js';
import { child, children, type Located, spanOf } from './documents.js';
import { modelOf } from './galaxy/galaxy.js';
import { selectHosts } from './host-selection.js';
import { render } from './jinja/evaluate.js';
import { containsUnknown, isYes, listOf, type Mapping, mappingOf, textOf, wordSet, Selection, numberOf } from './jinja/values.js';
import { ALTERNATIVE } from './lookups.js';
import { adviceFor } from './modules/call.js';
import { loadVariables } from './modules/variables.js';
import { dirName } from '../../../source/paths.js';
import { addHandlers, loadReference, type Role } from './roles.js';
import { type Batch, report, type Run, type TaskScope, targetOf } from './state.js';
import { enter, KEYWORDS, shortName } from './task.js';
import { flushHandlers, runRoles, runTasks } from './tasks.js';
import { emptyScope, environmentOf, OMIT } from './variables.js';

const PLAY_KEYWORDS = wordSet(`fact_path force_handlers gather_facts gather_subset gather_timeout handlers hosts max_fail_percentage order
  post_tasks pre_tasks roles serial strategy tasks user vars_files vars_prompt`);

export const newBatch = (run: Run, folder: string, playHosts: readonly string[], hosts: readonly string[]): Batch => ({
  run,
  folder,
  playHosts,
  hosts,
  variables: [],
  variableFiles: new Map(),
  inventoryLayers: new WeakMap(),
  publicRoles: new Set(),
  completedRoles: new Set(),
  handlers: new Map(),
  notified: new Map(),
  ended: new Set(),
  tasks: [],
  assumed: [],
  isLinear: true,
  maxFailPercentage: 100,
  forcesHandlers: false,
  openBlocks: 0,
  endsPlay: false,
});

function ordered(run: Run, hosts: readonly string[], order: string, at: FileSpan): readonly string[] {
  if (!/^(?:reverse_)?(?:inventory|sorted)$/.test(order))
    report(run, 'info', at, `assuming inventory order for the order ${order}`, {
      advice: 'another order may have other effects: write `order: inventory`',
      isDoubt: true,
    });
  const sorted = order.endsWith('sorted') ? hosts.toSorted() : hosts;
  return order.startsWith('reverse_') ? sorted.toReversed() : sorted;
}

/** Commands use the default of a prompt. That of a confirmation is not what an operator answers who wants the play to run. */
function answerOf(prompt: unknown): [string, unknown] {
  const { name, default: proposed } = mappingOf(prompt);
  return [textOf(name), /^(?:|y|n|yes|no|true|false)$/i.test(textOf(proposed)) ? unknownValue(textOf(name)) : proposed];
}

export function openPlay(play: Located, imports: readonly Mapping[], batch: Batch): TaskScope {
  const fields = mappingOf(play.value);
  const prompts = listOf(fields['vars_prompt']).map(answerOf);
  for (const host of batch.hosts) for (const [name] of prompts) batch.run.host(host).tentative.add(name);
  batch.variables.push(...[fields, ...imports].flatMap(({ vars }) => listOf(vars).map(mappingOf)), Object.fromEntries(prompts));
  const scope = { ...[...imports, fields].reduce(enter, emptyScope(batch)), variables: [] };
  const at = spanOf(child(play, 'vars_files'));
  for (const host of batch.hosts)
    for (const entry of listOf(fields['vars_files'])) {
      const name = listOf(render(entry, environmentOf(scope, targetOf(host), at)))
        .map(textOf)
        .join(ALTERNATIVE);
      batch.variableFiles.set(host, [...(batch.variableFiles.get(host) ?? []), loadVariables(name, scope, at)]);
    }
  return scope;
}

function loadRoles(play: Located, scope: TaskScope): Role[] {
  const roles = children(child(play, 'roles'), 'roles').flatMap((node) => loadReference(node, scope));
  for (const { folder } of roles) scope.batch.publicRoles.add(folder);
  return roles;
}

function runSections(play: Located, scope: TaskScope): void {
  const { batch } = scope;
  const targets = batch.hosts.map(targetOf);
  const roles = loadRoles(play, scope);
  addHandlers(child(play, 'handlers'), scope);
  for (const section of ['pre_tasks', 'tasks', 'post_tasks']) {
    if (section === 'tasks') runRoles(roles, targets);
    runTasks(child(play, section), scope, targets);
    flushHandlers(batch, batch.hosts);
  }
}

/** `imports`: the `import_playbook` entries that led here. */
export function runPlay(run: Run, play: Located, imports: readonly Mapping[]): RunbookStep[] {
  const fields = mappingOf(play.value);
  if (fields['hosts'] == null) throw new RunbookError(spanOf(play), 'expected a play with hosts, or import_playbook');
  const stray = Object.keys(fields).find((key) => !KEYWORDS.has(key) && !PLAY_KEYWORDS.has(key));
  if (stray !== undefined) throw new RunbookError(spanOf(child(play, stray), true), `${stray} is not a keyword of a play`);
  const placeOf = (key: string): FileSpan => spanOf(child(play, key in fields ? key : 'hosts'));
  const at = placeOf('hosts');
  const folder = dirName(at.file);
  // The keywords of a play see no variables of any host.
  const header = openPlay(play, imports, newBatch(run, folder, [], ['']));
  const setting = (key: string): unknown => render(fields[key], environmentOf(header, targetOf(''), at));
  if (/\{[{%]/.test(textOf([fields['hosts'], fields['serial']]))) loadRoles(play, header);

  requireOperands(textOf(fields['hosts']), header, targetOf(''), at);
  const pattern = setting('hosts');
  const hosts = ordered(
    run,
    selectHosts(run, pattern === OMIT ? unknownValue(/\w+/.exec(textOf(fields['hosts']))![0]) : pattern, at),
    textOf(setting('order') ?? 'inventory'),
    placeOf('order'),
  );
  const serial = setting('serial');
  if (containsUnknown(serial))
    report(run, 'warning', placeOf('serial'), 'serial is unknown, so all hosts are assumed to form one batch', adviceFor(serial), true);
  if (pattern instanceof Selection && numberOf(serial) !== 1 && serial !== undefined)
    report(run, 'warning', placeOf('serial'), 'which hosts share a batch is known only at run time', adviceFor(pattern));
  const strategy = shortName(textOf(setting('strategy') ?? run.strategy)).replace('mitogen_', '');
  if (!/^(?:linear|debug|free|host_pinned)$/.test(strategy))
    report(run, 'warning', placeOf('strategy'), `the strategy ${strategy} is simulated as linear`, 'check how it orders hosts');

  const isLinear = strategy !== 'free' && strategy !== 'host_pinned';
  const maxFailPercentage = numberOf(setting('max_fail_percentage') ?? 100);
  const forced = setting('force_handlers') ?? run.forcesHandlers;
  const forcesHandlers = containsUnknown(forced) || isYes(forced);
  const batches: RunbookStep[][] = [];
  for (const members of serialBatches(hosts, containsUnknown(serial) || serial === OMIT ? undefined : serial, placeOf('serial'))) {
    const batch = { ...newBatch(run, folder, hosts, members), isLinear, maxFailPercentage, forcesHandlers };
    run.context.spend(at, 5);
    runSections(play, openPlay(play, imports, batch));
    const slots = strategy === 'free' ? members.length : strategy === 'host_pinned' ? run.forks : undefined;
    const tasks = chooseBranches(batch);
    batches.push(slots ? independentSteps(tasks, members, slots, at) : linearSteps(tasks));
    run.completed.push(...batches.at(-1)!);
    if (batch.endsPlay) break;
  }
  run.context.loops.push({ at, batchAt: placeOf('serial'), steps: batches.flat(), upstream: modelOf(play)?.upstream });
  return joinBatches(batches, at, placeOf('serial'));
}
