/** Writes needs as lines of a shell script. */
import { parseCommand } from '../../../input/runbooks/commands/parse.js';
import { traitsOf } from '../../../input/runbooks/commands/programs.js';
import { findResult } from '../../../model/collections.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import type { Step } from '../../../model/plan.js';
import { shellWord } from '../../../model/shell-words.js';
import { drainFlags } from '../../../kubernetes/procedure/kubectl.js';
import { TYPED_SSH, type Words, wordsFor } from '../../../kubernetes/procedure/shell.js';
import { parseShell, replaceUnknown, staticValue, type Syntax, unknownNames, visitShell } from '../../../source/shell.js';
import type { Source, Span } from '../../../source/source.js';
import { type Edit, lineEnd, lineStart } from '../edit.js';
import { SSH_VALUE_OPTION } from './access/logins.js';
import type { InsertionPlace } from './insertions.js';
import type { Need } from './needs.js';
import { endOfWaits, FILLER, followingStatements, WAIT } from './own-waits.js';
import { ownStatement, statementAround } from './shell-conditions.js';
import { exitOnFailure } from './shell-failure.js';
import { scriptInsertion } from './shell-insertion.js';
import { layoutOf } from './shell-layout.js';

const SEES_STOP: ReadonlySet<unknown> = new Set(['host-down', 'node-not-ready']);
const REMOTE_REBOOT = /^ssh\s[^|]*\b(?:reboot|shutdown)\b[^|]*$/;
/** The user of a login, or the resource type of a kubectl argument. */
const BEFORE_NODE = /^(?:.*@|nodes?\/)/s;
const LIMIT_FLAGS: ReadonlyMap<string, string> = new Map(Object.entries({ xargs: '-P', parallel: '-j' }));

type Host = Pick<Words, 'node' | 'ssh'> & { readonly usesSsh: boolean };

const isVariable = (name: string): boolean => unknownNames(name).length === 1 && /^(?!-)[\w.-]+$/.test(replaceUnknown(name, () => '_'));

/** The first word of an ssh call that is neither an option, its value nor a variable. Or its last word, unless it reads its command. */
function remoteCommandIndex(names: readonly string[], hasInput: boolean): number {
  const index = names.findIndex(
    (name, at) => at > 0 && !name.startsWith('-') && !SSH_VALUE_OPTION.test(names[at - 1]!) && !isVariable(name),
  );
  if (index >= 0) return index;
  return hasInput ? names.length : names.length - 1;
}

/** Guesses how a command names its node: by a known name, or else by its last variable outside a remote command. */
function hostOf(command: Syntax.Command, text: string, { nodes }: Inventory): Host | undefined {
  const words = [command.name ?? [], command.args].flat();
  const names = words.map((word) => (word.type === 'Word' ? staticValue(word).replace(BEFORE_NODE, '') : ''));
  const literal = names.findIndex((name) => nodes.some((node) => node.name === name));
  const variables = names.flatMap((name, at) => (at > 0 && isVariable(name) && hasPlainExpansions(words[at]!) ? at : []));
  const usesSsh = names[0] === 'ssh';
  const remoteStart = usesSsh ? remoteCommandIndex(names, text.slice(command.pos, lineEnd(text, command.end)).includes('<')) : names.length;
  const index = literal >= 0 ? literal : (variables.findLast((at) => at < remoteStart) ?? variables.at(-1) ?? -1);
  if (index < 0) return undefined;
  const written = words.map(({ pos, end }) => text.slice(pos, end));
  const node = literal >= 0 ? shellWord(names[index]!) : `"${written[index]!.replaceAll(/["']/g, '').replace(BEFORE_NODE, '')}"`;
  return { node, ssh: (host) => `${TYPED_SSH} ${host}`, usesSsh };
}

/** Whether a word can be repeated in another command without running anything. */
function hasPlainExpansions(word: Syntax.SyntaxNode): boolean {
  let isPlain = true;
  visitShell(word, (node) => {
    if (node.type === 'Script' || (node.type === 'ParameterExpansion' && node.text !== `\${${node.parameter}}`)) isPlain = false;
  });
  return isPlain;
}

/** The edits that limit each parallel runner, or run each background command in the foreground. */
function concurrencyEdits({ file, text }: Source, size: number): Edit[] {
  const edits: Edit[] = [];
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type === 'Statement' && node.background && size === 1) {
        const operator = /^[ \t]+&(?=[ \t]*(?:#.*)?$)/m.exec(text.slice(node.command.end, lineEnd(text, node.command.end)));
        // ssh exits with 255 when a reboot breaks its connection, which in the foreground would end a script under `set -e`.
        const ending = REMOTE_REBOOT.test(text.slice(node.command.pos, node.command.end)) ? ' || [ $? -eq 255 ]' : '';
        if (operator) edits.push({ file, start: node.command.end, end: node.command.end + operator[0].length, text: ending });
      }
      if (node.type !== 'Command') return;
      const words = [node.name ?? [], node.args].flat();
      const flag = findResult(words, (word) => LIMIT_FLAGS.get(word.text));
      const index = flag === undefined ? -1 : words.findIndex((word) => word.text.startsWith(flag));
      const limit = words[words[index]?.text === flag ? index + 1 : index];
      const digits = index < 0 ? undefined : /^(?:-\w)?(\d+)$/.exec(limit?.text ?? '')?.[1];
      if (digits !== undefined) edits.push({ file, start: limit!.end - digits.length, end: limit!.end, text: String(size) });
    });
  return edits;
}

function batchEdits(source: Source, { start, end }: Span, size: number): Edit[] {
  const all = concurrencyEdits(source, size);
  return all.length === 1 ? all : all.filter((edit) => edit.start >= start && edit.start < end);
}

function statementOf(step: Step, source: Source): Span {
  const span = source.locate(step.at.pointer);
  return { start: lineStart(source.text, span.start), end: lineEnd(source.text, span.end) };
}

/** Only a simple command that has its lines to itself can go. */
function removal(step: Step, source: Source): Edit[] {
  const { start, end } = statementOf(step, source);
  const [statement, ...others] = parseShell(source.text.slice(start, end)).statements;
  return statement?.command.type === 'Command' && others.length === 0 ? [{ file: source.file, start, end, text: '' }] : [];
}

/** Removes a polling loop that has its lines to itself, and sets no variable. */
export function loopRemoval({ file, text }: Source, { start }: Span): Edit[] {
  const loop = statementAround(text, { start: lineStart(text, start) + text.slice(lineStart(text, start)).search(/\S/), end: start + 1 });
  if (!loop) return [];
  const lines = { start: lineStart(text, loop.pos), end: lineEnd(text, loop.end) };
  const own = text.slice(loop.pos, loop.end);
  const isAlone = text.slice(lines.start, lines.end).trim() === own;
  return isAlone && /^(?:until|while)\s/.test(own) && !/(?:^|[\s;])\w+=/.test(own) ? [{ file, ...lines, text: '' }] : [];
}

/** Only a list that the loop spells out can be changed. */
function listEdits({ step, written, names }: Extract<Need, { kind: 'nodes' }>, source: Source): Edit[] {
  const { start } = source.locate(step.at.pointer);
  const old = ` in ${written.join(' ')}`;
  const header = source.text.slice(start, lineEnd(source.text, start + 1));
  const index = header.indexOf(old);
  if (index < 0 || !/^\s*(?:;|$)/.test(header.slice(index + old.length))) return [];
  return [{ file: source.file, start: start + index, end: start + index + old.length, text: ` in ${names.map(shellWord).join(' ')}` }];
}

/** The edits that change a command itself. */
export function shellEdits(need: Need, source: Source): Edit[] {
  if (need.kind === 'batch') return batchEdits(source, statementOf(need.step, source), need.size);
  if (need.kind === 'remove') return removal(need.step, source);
  if (need.kind === 'nodes') return listEdits(need, source);
  if (need.kind === 'stop') return exitOnFailure(source, source.locate(need.step.at.pointer));
  const { end } = source.locate(need.step.at.pointer);
  return need.kind === 'flags' ? [{ file: source.file, start: end, end, text: ` ${drainFlags(need.flags).join(' ')}` }] : [];
}

/** kubectl needs a node's name, so the variable of a script that may hold its address is of no use. */
const mayHoldAddress = (text: string, nodes: readonly string[], inventory: Inventory): boolean =>
  /InternalIP|ExternalIP/.test(text) || nodes.some((name) => text.includes(findNode(inventory, name)?.internalIP ?? '\0'));

/** A cloud or a hypervisor has its own names for machines, such as instance IDs. */
function namesMachine({ name, pos, end }: Syntax.Command, text: string): boolean {
  const controlsPower = parseCommand(text.slice(pos, end)).calls.some(({ effect }) => effect.kind === 'power');
  return controlsPower || traitsOf(name?.value ?? '').managesCloud === true;
}

/** No edits where lines cannot simply be put around the command, as in a pipeline or a condition. */
export function shellInsertion(place: InsertionPlace, source: Source, files: readonly Source[], inventory: Inventory): Edit[] {
  const { text } = source;
  const { step, ownGates, acts } = place;
  const own = ownStatement(
    text,
    source.locate(step.at.pointer),
    files.map((one) => one.text),
  );
  const layout = own && layoutOf(source, own);
  if (!own || !layout || own.command.name?.value === 'xargs') return [];
  const guessed = hostOf(own.command, text, inventory);
  const isUsable = guessed && !mayHoldAddress(text, place.nodes, inventory) && !namesMachine(own.command, text);
  const host = isUsable ? guessed : place.nodes.length < 2 ? { ...wordsFor(shellWord(place.nodes[0] ?? '')), usesSsh: false } : undefined;
  if (!host) return [];
  const waitsEnd = endOfWaits(text, followingStatements(text, own.statement.pos), acts, WAIT, FILLER);
  const isAwaited = step.action === 'reboot' && ((host.usesSsh && !step.async) || ownGates.includes('node-rebooted'));
  // The script waits for the reboot somewhere else, as in a function.
  if (isAwaited && waitsEnd === undefined) return [];
  // The script's own waits then follow the new ones, and one for the host to go down would never end.
  const isConditional = own.condition !== undefined;
  if (isConditional && waitsEnd !== undefined && (isAwaited || ownGates.some((gate) => SEES_STOP.has(gate)))) return [];
  const line = { usesSsh: host.usesSsh, isAlone: isConditional || waitsEnd === undefined, ...(isAwaited && { isAwaited }) };
  return layout(scriptInsertion(place.insertion(line), host, text), waitsEnd);
}

/** Whether a step is a later statement of the same list, with no jump in between. */
export function followsInScript(first: Step, later: Step, source: Source): boolean {
  const from = source.locate(first.at.pointer).start;
  const to = source.locate(later.at.pointer).start;
  const jumps = /\b(?:continue|break|return)\b/.test(source.text.slice(from, to));
  const isUnconditional = (step: Step): boolean => ownStatement(source.text, source.locate(step.at.pointer))?.condition === undefined;
  return (
    !jumps && isUnconditional(first) && isUnconditional(later) && followingStatements(source.text, from).some(({ start }) => start === to)
  );
}
