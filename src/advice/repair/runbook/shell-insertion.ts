/** The lines that are put around a command of a script, or of a document whose commands are typed. */
import { splitBefore } from '../../../model/collections.js';
import type { Site } from '../../../model/site.js';
import { shellWord } from '../../../model/shell-words.js';
import { literalWords, terminalLines, type Words, wordsFor } from '../../../kubernetes/procedure/shell.js';
import type { InsertedTask, Insertion } from './insertions.js';
import { indented, scriptLines, type ScriptStyle, simpleLine, trapLine } from './script-lines.js';

/** The lines of an insertion. `print` writes one command, and a task for only some of the nodes is put under a condition. */
function guardedLines(
  tasks: readonly InsertedTask[],
  all: readonly string[],
  node: string,
  print: (task: InsertedTask) => string[],
): string[] {
  return splitBefore(tasks, (task, previous) => task.nodes.join() !== previous.nodes.join()).flatMap((run) => {
    const [{ nodes }, lines] = [run[0]!, run.flatMap(print)];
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

/**
 * The lines to put before and after a command of a script. A failure or a signal runs the rollback in a trap. A script's own trap must not
 * be replaced, so there only a failure does.
 */
export function scriptInsertion(
  { nodes, before, after }: Insertion,
  { node, ssh }: Pick<Words, 'node' | 'ssh'>,
  script: string,
): [string[], string[]] {
  const mayTrap = !/\btrap\s/.test(script);
  const style: ScriptStyle = { ...wordsFor(node), ssh, declaredNode: node.replaceAll('"', ''), abort: 'exit 1' };
  let held: InsertedTask[] = [];
  function print(task: InsertedTask): string[] {
    const own = undoOf(task);
    held = [...own, ...held];
    const rollback = held
      .filter((one) => task.nodes.every((name) => one.nodes.includes(name)))
      .flatMap((one) => onOwnNodes(one, (words) => [simpleLine(one.command.unattended ?? one.command, { ...style, ...words })]));
    const abort = mayTrap || rollback.length === 0 ? 'exit 1' : `{ ${rollback.map((line) => `${line} || true; `).join('')}exit 1; }`;
    const lines = onOwnNodes(task, (words) => scriptLines(task.command, { ...style, abort, ...words }));
    return mayTrap && own.length > 0 ? [trapLine(rollback), ...lines] : lines;
  }
  const [first, last] = [before, after].map((tasks) => guardedLines(tasks, nodes, node, print)) as [string[], string[]];
  if (!mayTrap || held.length === 0) return [first, last];
  // Only Bash runs the trap when a signal ends it.
  const signals = /^#!.*\bbash\b/.test(script) ? [] : ["trap 'exit 1' HUP INT TERM"];
  return [
    [...signals, ...first],
    [...last, trapLine([])],
  ];
}

/** The lines for an operator to type, who reads the rollback and runs it by hand. */
export function typedInsertion({ nodes, before, after }: Insertion, site: Site): [string[], string[]] {
  const words = nodes.length > 1 ? wordsFor('"$node"') : literalWords(site, nodes[0] ?? '');
  const print = (task: InsertedTask): string[] => onOwnNodes(task, (own = words) => terminalLines(task.command, own));
  const rollback = before.flatMap(undoOf).reverse().flatMap(print);
  const comments = [...new Set(rollback)].map((line) => `#   ${line.replace(/^# /, '')}`);
  return [
    guardedLines(before, nodes, words.node, print),
    [...guardedLines(after, nodes, words.node, print), ...(rollback.length > 0 ? ['# if you abort:', ...comments] : [])],
  ];
}
