/** Writes needs as keywords and tasks of a playbook. */
import { hasTrait } from '../../../model/actions.js';
import { type Place, samePlace } from '../../../model/place.js';
import { isEqual } from '../../../model/values.js';
import { type ActionStep, actionsOf, type Plan, type Step } from '../../../model/plan.js';
import type { Site } from '../../../model/site.js';
import type { Source, Span } from '../../../source/source.js';
import { type Edit, insertLines, lineEnd, lineStart } from '../edit.js';
import { taskLines, type TaskScope, withRescue } from './ansible-tasks.js';
import { type InsertedLines, type InsertedTask, type Insertion, type InsertionPlace, stopsService } from './insertions.js';
import { isDrainModule } from './drain-module.js';
import { conditionsOf, type TaskConditions } from './task-conditions.js';
import type { Need } from './needs.js';
import { endOfWaits } from './own-waits.js';

/** The list item whose dash is at `column` and which contains `offset`. */
function itemAround(text: string, offset: number, column: number): Span | undefined {
  const start = [...text.slice(0, lineEnd(text, offset)).matchAll(new RegExp(`^ {${column}}- `, 'gm'))].at(-1)?.index;
  if (start === undefined) return undefined;
  const body = lineEnd(text, offset);
  const length = text.slice(body).search(new RegExp(`^ {0,${column}}\\S`, 'm'));
  return { start, end: lineEnd(text, text.slice(0, length < 0 ? undefined : body + length).trimEnd().length - 1) };
}

/** Sets `serial` in the play around `offset`, or in the only play. */
function serialEdits(source: Source, offset: number | undefined, size: number): Edit[] {
  const { file, text } = source;
  const plays = [...text.matchAll(/^(?:- | {2})hosts:(.*)/gm)].map((hosts) => ({ hosts, span: itemAround(text, hosts.index + 2, 0) }));
  const play = plays.find(({ span }) => (offset === undefined ? plays.length === 1 : span && span.start <= offset && offset < span.end));
  if (!play?.span) return [];
  const serial = /(?<=^(?:- | {2})serial: +)[^#\s](?:[^#\r\n]*[^#\s])?/m.exec(text.slice(play.span.start, play.span.end));
  const { hosts } = play;
  if (!serial)
    return insertLines(source, hosts[1]!.trim() === '' ? hosts.index : lineEnd(text, hosts.index + 2), '  ', [`serial: ${size}`]);
  const start = play.span.start + serial.index;
  return [{ file, start, end: start + serial[0].length, text: String(size) }];
}

/** The task of a step, and the column of its dash. */
export function taskOf({ at }: Pick<Step, 'at'>, source: Source): (Span & { readonly column: number }) | undefined {
  const offset = source.locate(at.pointer).start;
  const column = offset - lineStart(source.text, offset) - '- '.length;
  const item = column < 0 ? undefined : itemAround(source.text, offset, column);
  return item && { ...item, column };
}

const IGNORES_FAILURE = /^ +(?:ignore_errors: +(?:true|yes)|failed_when: +(?:false|no))\b.*\r?\n?/gim;

/** Removes the keywords by which a task ignores its own failure. */
export function failureEdits(step: Pick<Step, 'at'>, source: Source): Edit[] {
  const task = taskOf(step, source);
  if (!task) return [];
  return [...source.text.slice(task.start, task.end).matchAll(IGNORES_FAILURE)].map((line) => {
    const start = task.start + line.index;
    return { file: source.file, start, end: start + line[0].length, text: '' };
  });
}

/** A task stays if another one uses its result. */
export function taskRemoval(step: Pick<Step, 'at'>, source: Source): Edit[] {
  const { file, text } = source;
  const task = taskOf(step, source);
  if (!task) return [];
  const result = /\bregister: *(\w+)/.exec(text.slice(task.start, task.end))?.[1];
  const isUsed = result !== undefined && `${text.slice(0, task.start)} ${text.slice(task.end)}`.split(/\W+/).includes(result);
  return isUsed ? [] : [{ file, start: task.start, end: task.end, text: '' }];
}

export function isAtDrainModule(at: Place, sources: ReadonlyMap<string, Source>): boolean {
  const source = at.pointer.startsWith('/#') ? sources.get(at.file) : undefined;
  const task = source && taskOf({ at }, source);
  return task !== undefined && isDrainModule(source!.text.slice(task.start, task.end));
}

/** `serial` in this play alone would keep all its nodes cordoned until the last one is done. */
function isDrainedByOtherPlay(tasks: readonly Place[], plan: Plan): boolean {
  const isOwn = ({ at }: Step): boolean => tasks.some((place) => samePlace(place, at));
  const actions = actionsOf(plan.steps);
  const drains = actions.filter(({ action }) => action === 'drain');
  const first = actions.findIndex(isOwn);
  const isOpen = (drain: ActionStep): boolean => !actions.slice(actions.indexOf(drain), first).some(({ action }) => action === 'uncordon');
  return !drains.some(isOwn) && drains.some((drain) => actions.indexOf(drain) < first && isOpen(drain));
}

/** The edits that change the keywords of a play or a task. */
export function ansibleEdits(need: Need, source: Source, playbook: Source, plan: Plan): Edit[] {
  const { outline } = plan;
  if (need.kind === 'stop') return failureEdits(need.step, source);
  if (need.kind === 'remove') return taskRemoval(need.step, source);
  if (need.kind !== 'batch' && need.kind !== 'loop') return [];
  const steps = [need.step, ...(need.kind === 'loop' ? [need.last] : [])];
  const plays = outline?.loops.filter((loop) => steps.every(({ at }) => loop.steps.some((place) => samePlace(place, at)))) ?? [];
  const play = plays.length === 1 && plays[0]!.place.file === playbook.file ? plays[0] : undefined;
  if (play && isDrainedByOtherPlay(play.steps, plan)) return [];
  if (play) return serialEdits(playbook, playbook.locate(play.place.pointer).start, need.size);
  if (need.kind === 'loop') return [];
  const own = serialEdits(source, source.locate(need.step.at.pointer).start, need.size);
  return own.length > 0 ? own : serialEdits(playbook, undefined, need.size);
}

/** The node of each Ansible host that has another name. */
export type HostAliases = ReadonlyMap<string, string>;

/** The tasks to put before and after a task. */
function taskInsertion(
  { nodes: all, before, pauses, after }: Insertion,
  site: Site,
  aliases: HostAliases,
  conditions: TaskConditions,
): InsertedLines {
  const names = [...aliases].filter(([, node]) => all.includes(node));
  const node = names.length === 0 ? 'inventory_hostname' : 'node_names.get(inventory_hostname, inventory_hostname)';
  const scopeOf = ({ command: { over }, nodes }: InsertedTask): TaskScope => ({
    site,
    node,
    conditions,
    ...(over && { nodes: over }),
    ...(nodes.length < all.length && { when: `${node} in ${JSON.stringify(nodes).replaceAll('"', "'").replaceAll(',', ', ')}` }),
    ...(names.length > 0 && { variables: { node_names: Object.fromEntries(names) } }),
  });
  const stops = before.filter(stopsService).reverse();
  const rollback = stops.map((task) => [task.command.undo!, scopeOf(task)] as const);
  const lines = (tasks: readonly InsertedTask[]): string[] =>
    tasks.flatMap((task) => taskLines(task.command, { ...scopeOf(task), isRescued: rollback.length > 0 }));
  return {
    before: withRescue(lines(before), rollback),
    pauses: lines(pauses),
    after: after.length > 0 ? withRescue(lines(after), rollback) : [],
  };
}

/** Whether a step is the `reboot` module, which waits for its host. A step is located at the name of its module. */
const isRebootModule = ({ at }: Step, source: Source): boolean => /^[\w.]*reboot:/.test(source.text.slice(source.locate(at.pointer).start));

const WAIT = /^\s*(?:- )?(?:until|(?:ansible\.builtin\.)?wait_for(?:_connection)?):|\blocal_action: +wait_for\b|\bkubectl\s.*\bwait\s/m;
const FILLER = /^\s*(?:- )?(?:ansible\.builtin\.)?(?:pause|debug):/m;

/** The later items of an item's list. */
function followingItems(text: string, { end }: Span, column: number): Span[] {
  const gap = new RegExp(`^(?:[ \\t]*(?:#.*)?\\r?\\n)* {${column}}- `).exec(text.slice(end))?.[0];
  const next = gap === undefined ? undefined : itemAround(text, end + gap.length, column);
  return next ? [next, ...followingItems(text, next, column)] : [];
}

function conditionsAt(step: Step, source: Source): TaskConditions | undefined {
  const task = taskOf(step, source);
  return task && conditionsOf(source.text.slice(task.start, task.end));
}

/** The uncordon must run exactly when its drain does, which precedes `drained`. */
function sharedConditions(step: ActionStep, drained: Step | undefined, source: Source): TaskConditions | undefined {
  const own = conditionsAt(step, source);
  if (!drained) return own;
  const ofDrain = conditionsAt(drained, source);
  return hasTrait(step.action, 'onlyWaits') || isEqual(own, ofDrain) ? ofDrain : undefined;
}

export function ansibleInsertion(
  place: InsertionPlace,
  drained: Step | undefined,
  source: Source,
  site: Site,
  aliases: HostAliases,
): Edit[] {
  const { text } = source;
  const item = taskOf(place.step, source);
  const conditions = sharedConditions(place.step, drained, source);
  if (!item || !conditions) return [];
  const { column } = item;
  const waitsEnd = endOfWaits(text, followingItems(text, item, column), place.acts, WAIT, FILLER);
  const isSeenBack = waitsEnd !== undefined && (!place.step.async || place.ownGates.includes('node-rebooted'));
  const insertion = place.insertion({
    usesSsh: true,
    isAlone: waitsEnd === undefined,
    isAwaited: isSeenBack || isRebootModule(place.step, source),
  });
  const { before, pauses, after } = taskInsertion(insertion, site, aliases, conditions);
  const indent = ' '.repeat(column);
  return [
    ...insertLines(source, item.start, indent, before),
    ...insertLines(source, item.end, indent, pauses),
    ...insertLines(source, waitsEnd ?? item.end, indent, after),
  ];
}

/** Whether a step is a later task of the same list. */
export function followsInPlaybook(first: Step, later: Step, source: Source): boolean {
  const task = taskOf(first, source);
  const wanted = taskOf(later, source)?.start;
  return task !== undefined && followingItems(source.text, task, task.column).some(({ start }) => start === wanted);
}
