/** What a plan does to which nodes and at what pace, and what its comments declare. */
import { hasTrait } from '../../model/actions.js';
import { sumOf } from '../../model/collections.js';
import { firstOf, list, plural } from '../../model/list.js';
import { namesOfPart } from '../../model/node-set.js';
import type { Action } from '../../model/plan.js';
import type { Timeline, TimelineStep } from '../../model/timeline.js';
import type { Entry } from './opening.js';

const MAX_NODES = 12;

const VERBS: Readonly<Partial<Record<Action, string>>> = {
  cordon: 'cordons',
  drain: 'drains',
  upgrade: 'upgrades',
  restart: 'restarts',
  reboot: 'reboots',
  shutdown: 'shuts down',
  disconnect: 'disconnects',
  start: 'starts',
  replace: 'replaces',
  add: 'adds',
  remove: 'removes',
  label: 'labels',
  taint: 'taints',
  uncordon: 'uncordons',
  run: 'runs commands on',
};

function verbOf({ step: { action, component, operation } }: TimelineStep): string {
  const verb = action === 'restart' && (operation === 'stop' || operation === 'start') ? `${operation}s` : VERBS[action]!;
  return component !== undefined && (action === 'restart' || action === 'upgrade') ? `${verb} ${component} on` : verb;
}

const isInTurn = ({ action }: TimelineStep): boolean =>
  hasTrait(action, 'stopsHost') || ['drain', 'restart', 'upgrade', 'uncordon'].includes(action);

/** Whether a drain of several rounds has ended for all its nodes before the first is uncordoned. */
const staysOut = (step: TimelineStep, all: readonly TimelineStep[]): boolean =>
  step.action === 'drain' && !all.some(({ action, from, to }) => action === 'uncordon' && from < step.to && to > step.from);

/** The most nodes that are between their first disruptive step and their last one, or their uncordon, at the same time. */
function mostAtOnce(steps: readonly TimelineStep[]): number {
  const turns = steps.filter(isInTurn).flatMap((step) => {
    const { nodes, nodeCount, rounds = 1, turn = nodeCount, from, to } = step;
    const isNamed = rounds === 1 && nodes.length === nodeCount;
    return (isNamed ? nodes : [nodes.join()]).map((key) => ({
      key,
      size: isNamed ? 1 : staysOut(step, steps) ? nodeCount : turn,
      from,
      to,
    }));
  });
  const spans = [...Map.groupBy(turns, ({ key }) => key).values()].map((own) => ({
    size: Math.max(...own.map(({ size }) => size)),
    from: Math.min(...own.map(({ from }) => from)),
    to: Math.max(...own.map(({ to }) => to)),
  }));
  const sizeAt = (span: (typeof spans)[number]): number =>
    sumOf(spans, (other) => (other === span || (other.from <= span.from && span.from < other.to) ? other.size : 0));
  return Math.max(0, ...spans.map(sizeAt));
}

/** One entry for each set of nodes that get the same work, and one for the pace. */
export function workEntries({ steps }: Timeline): Entry[] {
  const onNodes = steps.filter(({ action, nodeCount }) => nodeCount > 0 && VERBS[action] !== undefined);
  const verbs = [...Map.groupBy(onNodes, verbOf)].map(([verb, own]) => {
    const names = [...new Set(own.flatMap(({ parts }) => parts.flatMap(namesOfPart)))];
    const count = Math.max(names.length, ...own.map(({ nodeCount }) => nodeCount));
    return { verb, count, nodes: count > names.length ? plural(count, 'node') : firstOf(names, MAX_NODES) };
  });
  const work = [...Map.groupBy(verbs, ({ nodes }) => nodes)].map(([nodes, own]) => `${list(own.map(({ verb }) => verb))} ${nodes}`);
  const most = onNodes.every(({ action }) => action === 'uncordon') ? 0 : mostAtOnce(onNodes);
  const pace = most === 1 ? 'disrupts one node at a time' : `has up to ${most} nodes in progress at once`;
  const hasPace = most > 1 || (most === 1 && verbs.some(({ count }) => count > 1));
  return [...work, ...(hasPace ? [pace] : [])].map((text) => ({ text }));
}

const COMMENT = /(?:#|<!--|[|,;"])\s*(premortem:\s*\S.*?)\s*(?:-->.*|\|.*)?$/;
const isFiller = (text: string): boolean => /^\s*(?:$|#|<!--|```|~~~|\{\s*$)/.test(text);

/** The first line of code, with its continuation lines. */
function statementFrom(lines: readonly string[]): string {
  const code = lines.slice(
    Math.max(
      0,
      lines.findIndex((text) => !isFiller(text)),
    ),
  );
  const last = code.findIndex((text) => !/(?:\\|\||&&)\s*$/.test(text));
  return code
    .slice(0, last + 1)
    .map((text) => text.trim())
    .join('\n');
}

/** Each `premortem:` comment, with the command that it applies to. They are the author's word, so none is left out. */
export function declaredEntries({ planText }: Timeline): Entry[] {
  const all = (planText?.files ?? []).flatMap(({ file, lines }) =>
    lines.flatMap((text, index) => {
      const comment = COMMENT.exec(text);
      if (!comment) return [];
      const subject = text.slice(0, comment.index).trim() || statementFrom(lines.slice(index + 1));
      return { file, line: index + 1, comment: comment[1], command: subject };
    }),
  );
  return all.map(({ file, line, comment, command }) => ({ text: `${file}:${line}: ${comment}`, command }));
}

/** The rows of `commands` that the plan relies on. They are the team's word too. */
export const rowEntries = ({ coverage }: Timeline): Entry[] =>
  (coverage?.rows ?? []).map(({ text, position, uses }) => ({ text: `${position}: ${text} (used at ${list(uses)})` }));
