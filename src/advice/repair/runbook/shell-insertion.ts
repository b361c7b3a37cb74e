/** The lines that are put around a command of a script, or of a document whose commands are typed. */
import { splitBefore } from '../../../model/collections.js';
import type { Site } from '../../../model/site.js';
import { shellWord } from '../../../model/shell-words.js';
import { literalWords, terminalLines, type Words, wordsFor } from '../../../kubernetes/procedure/shell.js';
import { insertedLines, insertedStatement, type InsertionStyle } from './inserted-lines.js';
import { type InsertedLines, type InsertedTask, type Insertion, stopsService } from './insertions.js';
import { indented, trapLine } from './script-lines.js';

/** The lines of an insertion. A task for only some of the nodes is put under a condition. */
function guardedLines(
  tasks: readonly InsertedTask[],
  all: readonly string[],
  node: string,
  print: (run: readonly InsertedTask[]) => string[],
): string[] {
  return splitBefore(tasks, (task, previous) => task.nodes.join() !== previous.nodes.join()).flatMap((run) => {
    const { nodes } = run[0]!;
    const lines = print(run);
    return nodes.length >= all.length
      ? lines
      : [`case ${node} in ${nodes.map(shellWord).join(' | ')})`, ...indented([...lines, ';;']), 'esac'];
  });
}

/** The lines for a command, in a loop if it applies to nodes of its own. */
function onOwnNodes({ command: { over } }: InsertedTask, print: (words?: Words) => string[]): string[] {
  if (over === undefined) return print();
  if (over.length === 1) return print(wordsFor(shellWord(over[0]!)));
  const [head, lines] = [`for other_node in ${over.map(shellWord).join(' ')}; do`, print(wordsFor('"$other_node"'))];
  return lines.length === 1 && !lines[0]!.includes('#') ? [`${head} ${lines[0]}; done`] : [head, ...indented(lines), 'done'];
}

/** The task that reverts a task, if an abort has to. */
function undoOf({ command: { undo, holds, over }, nodes }: InsertedTask): InsertedTask[] {
  return undo && holds !== undefined ? [{ command: { ...undo, ...(over && { over }) }, nodes }] : [];
}

/** A variable that the script does not use. */
const unusedName = (name: string, script: string): string =>
  new RegExp(`\\b${name}=|\\$\\{?${name}\\b`).test(script) ? unusedName(`node_${name}`, script) : name;

/** Tasks are printed together unless they have nodes of their own, or change what an abort does. */
const startsGroup = (task: InsertedTask, previous: InsertedTask): boolean =>
  stopsService(task) || task.command.over?.join() !== previous.command.over?.join();

/**
 * The lines to put before and after a command of a script. If they stop a service, a trap starts it after a failure or a signal. A script's
 * own trap must not be replaced, so there only a failure does.
 */
export function scriptInsertion(
  { nodes, before, pauses, after }: Insertion,
  { node, ssh }: Pick<Words, 'node' | 'ssh'>,
  script: string,
): InsertedLines {
  const mayTrap = !/\btrap\s/.test(script);
  const style: InsertionStyle = {
    ...wordsFor(node),
    ssh,
    declaredNode: node.replaceAll('"', ''),
    bootId: unusedName('boot_id', script),
    deadline: unusedName('deadline', script),
    abort: 'exit 1',
  };
  const starts: InsertedTask[] = [];
  function printGroup(group: readonly InsertedTask[]): string[] {
    const task = group[0]!;
    if (stopsService(task)) starts.unshift(...undoOf(task));
    const rollback = starts
      .filter((one) => task.nodes.every((name) => one.nodes.includes(name)))
      .flatMap((one) => onOwnNodes(one, (words) => [insertedStatement(one.command, { ...style, ...words })]));
    const abort = mayTrap || rollback.length === 0 ? 'exit 1' : `{ ${rollback.map((line) => `${line} || true; `).join('')}exit 1; }`;
    const commands = group.map(({ command }) => command);
    const lines = onOwnNodes(task, (words) => insertedLines(commands, { ...style, abort, ...words }));
    return mayTrap && stopsService(task) ? [trapLine(rollback), ...lines] : lines;
  }
  const print = (run: readonly InsertedTask[]): string[] => splitBefore(run, startsGroup).flatMap(printGroup);
  const lines = {
    before: guardedLines(before, nodes, node, print),
    pauses: guardedLines(pauses, nodes, node, print),
    after: guardedLines(after, nodes, node, print),
  };
  if (!mayTrap || starts.length === 0) return lines;
  // Only Bash runs the trap when a signal ends it.
  const signals = /^#!.*\bbash\b/.test(script) ? [] : ["trap 'exit 1' HUP INT TERM"];
  return { ...lines, before: [...signals, ...lines.before], after: [...lines.after, trapLine([])] };
}

/** The lines for an operator to type, who reads the rollback and runs it by hand. */
export function typedInsertion({ nodes, before, pauses, after }: Insertion, site: Site): InsertedLines {
  const words = nodes.length > 1 ? wordsFor('"$node"') : literalWords(site, nodes[0] ?? '');
  const print = (tasks: readonly InsertedTask[]): string[] =>
    tasks.flatMap((task) => onOwnNodes(task, (own = words) => terminalLines(task.command, own)));
  const rollback = print(before.flatMap(undoOf).reverse());
  const comments = [...new Set(rollback)].map((line) => `#   ${line.replace(/^# /, '')}`);
  return {
    before: guardedLines(before, nodes, words.node, print),
    pauses: guardedLines(pauses, nodes, words.node, print),
    after: [...guardedLines(after, nodes, words.node, print), ...(rollback.length > 0 ? ['# if you abort:', ...comments] : [])],
  };
}
