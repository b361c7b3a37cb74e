/** A whole plan as a new Bash script. */
import { ADDRESS, isPerNode } from '../../../kubernetes/platforms/command.js';
import { shellWord } from '../../../model/shell-words.js';
import type { Site } from '../../../model/site.js';
import { literalWords, oneLine, SSH } from '../../../kubernetes/procedure/shell.js';
import type { Progress, Stage, StageTask } from '../../../kubernetes/procedure/stages.js';
import { scriptGuards, type TargetCluster } from './guards.js';
import { helperFunction, pendingFunction, prelude, scriptLines, type ScriptStyle, simpleLine, trapLine } from './script-lines.js';

const ssh = (host: string): string => `remote ${host}`;
const indented = (lines: readonly string[]): string[] => lines.map((line) => line && `  ${line}`);
const listOf = (nodes: readonly string[]): string => nodes.map(shellWord).join(' ');

/** Breaks a long list of words after about 100 characters. */
const loopHead = (variable: string, words: string): string =>
  `for ${variable} in ${words.length > 100 && !words.includes("'") ? words.replace(/(.{80,}?) /g, '$1 \\\n    ') : words}; do`;

/** The current batch: one node by name, one in `$node`, or a list of words. */
type Batch = { readonly name: string } | { readonly variable: 'node' } | { readonly words: string };

function styleOf(site: Site, node: Exclude<Batch, { words: string }> | { variable: 'host' }): ScriptStyle {
  if ('name' in node) return { ...literalWords(site, node.name), ssh, declaredNode: node.name };
  const { variable } = node;
  return {
    node: `"$${variable}"`,
    address: site.addresses.length > 0 ? `"\${address[$${variable}]:-$${variable}}"` : `"$${variable}"`,
    bootId: variable === 'node' ? 'boot_id' : 'boot_ids[$host]',
    ssh,
    declaredNode: `$${variable}`,
  };
}

const addressTable = ({ addresses }: Site): string =>
  `declare -A address=(${addresses.map(([node, address]) => `[${shellWord(node)}]=${shellWord(address)}`).join(' ')})`;

/** The style of a task, and the nodes to loop over, if there are several. */
function scopeOf({ command, nodes }: StageTask, batch: Batch, site: Site): { style: ScriptStyle; loop?: string } {
  const own = nodes === undefined ? batch : nodes.length === 1 ? { name: nodes[0]! } : { words: listOf(nodes) };
  if (!('words' in own)) return { style: styleOf(site, own) };
  return { style: styleOf(site, { variable: 'host' }), ...(isPerNode(command) && { loop: own.words }) };
}

function trapOf(rollback: readonly StageTask[], batch: Batch, site: Site): string {
  return trapLine(
    rollback.map((task) => {
      const { style, loop } = scopeOf(task, batch, site);
      const line = simpleLine(task.command.unattended ?? task.command, style);
      return loop === undefined ? line : `for host in ${loop}; do ${line}; done`;
    }),
  );
}

const ifPending = ({ key }: Progress, names: string, lines: readonly string[], otherwise: readonly string[] = []): string[] => [
  `if is_pending ${shellWord(key)} ${names}; then`,
  ...indented(lines),
  ...(otherwise.length > 0 ? ['else', ...indented(otherwise)] : []),
  'fi',
];

function taskLines(task: StageTask, batch: Batch, site: Site): string[] {
  const { style, loop } = scopeOf(task, batch, site);
  const lines = scriptLines(task.command, style);
  return loop === undefined ? lines : [loopHead('host', loop), ...indented(lines), 'done'];
}

/** `trap` is the one in force before the stage. Returns the one after it. */
function stageLines({ batches, tasks, rollback, batchProgress }: Stage, site: Site, trap: string): { lines: string[]; trap: string } {
  const [first = []] = batches;
  const isSingle = batches.every(({ length }) => length === 1);
  const once: Batch = isSingle ? { name: first[0] ?? '' } : { words: listOf(first) };
  const isLoop = batches.length > 1;
  const batch: Batch = !isLoop ? once : isSingle ? { variable: 'node' } : { words: '$batch' };
  let current = trap;
  const change = (undo: readonly StageTask[]): string[] => {
    const [old, next] = [current, trapOf(undo, batch, site)];
    current = next;
    return old === next ? [] : [next];
  };
  const before = isLoop || batchProgress ? change(rollback) : [];
  const steps = [
    ...tasks.flatMap((task) => [...change(task.rollback), ...taskLines(task, batch, site)]),
    ...(isLoop ? change(rollback) : []),
  ];
  const names = !isLoop ? shellWord(first.join(' ')) : isSingle ? '"$node"' : '"$batch"';
  const whenDone = batchProgress?.whenDone.flatMap((task) => taskLines(task, batch, site));
  const body = batchProgress ? ifPending(batchProgress, names, steps, whenDone) : steps;
  if (!isLoop) return { lines: [...before, ...body], trap: current };
  const head = isSingle
    ? loopHead('node', listOf(batches.flat()))
    : loopHead('batch', batches.map((one) => shellWord(one.join(' '))).join(' '));
  return { lines: [...before, head, ...indented(body), 'done'], trap: current };
}

/** `heading` becomes comments. */
export function scriptOf(stages: readonly Stage[], site: Site, heading: readonly string[], cluster: TargetCluster): string {
  let trap = trapLine([]);
  const body: string[] = [];
  let unit: string[] = [];
  for (const [index, stage] of stages.entries()) {
    const own = stageLines(stage, site, trap);
    trap = own.trap;
    const heading = stage.title === stages[index - 1]?.title ? [] : ['', ...(stage.title === '' ? [] : [`# Step ${oneLine(stage.title)}`])];
    const { unitProgress } = stage;
    if (unit.length === 0) body.push(...heading);
    (unitProgress ? unit : body).push(...(unit.length === 0 ? [] : heading), ...own.lines);
    if (!unitProgress || unitProgress === stages[index + 1]?.unitProgress) continue;
    body.push(...ifPending(unitProgress, 'all', unit));
    unit = [];
  }
  const commands = stages.flatMap(({ tasks }) => tasks.map(({ command }) => command));
  const undoing = stages.flatMap(({ tasks }) =>
    tasks.flatMap(({ rollback }) => rollback.flatMap(({ command }) => command.unattended ?? [])),
  );
  const helpers = [...new Set([...commands, ...undoing])].filter(({ helper }) => helper !== undefined);
  const [progress] = stages.flatMap(({ batchProgress, unitProgress }) => batchProgress ?? unitProgress ?? []);
  const uses = (variable: string): boolean => body.some((line) => line.includes(variable));
  const definitions = [
    ...(commands.some(({ host, appliance }) => host ?? appliance) ? [`remote() { ${SSH} "$@"; }`] : []),
    ...prelude().flatMap(([isNeeded, text]) => (commands.some(isNeeded) ? text : [])),
    ...(uses('${address[') && commands.some(({ text }) => text.includes(ADDRESS)) ? [addressTable(site)] : []),
    ...(uses('boot_ids[') ? ['declare -A boot_ids'] : []),
    ...(progress ? pendingFunction(progress.file) : []),
    // The place for the user's commands comes last, where it is seen.
    ...helpers.toSorted((a, b) => Number(a.isPlaceholder ?? 0) - Number(b.isPlaceholder ?? 0)).flatMap(helperFunction),
  ];
  return [
    '#!/usr/bin/env bash',
    ...heading.map((line) => `# ${oneLine(line)}`),
    'set -euo pipefail',
    '',
    ...scriptGuards(stages, cluster),
    ...(definitions.length > 0 ? ['', ...definitions] : []),
    ...body,
    ...(trap === trapLine([]) ? [] : [trapLine([])]),
    '',
  ].join('\n');
}
