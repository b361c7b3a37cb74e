/** Steps whose action, nodes or pace were inferred from prose: how a guess is worded, and how its answer changes the reading. */
import { workOf } from '../../../../model/stand-ins.js';
import { leavesOf, onlyWaits } from '../../groups.js';
import type { FileSpan, RunbookGuess, RunbookStep } from '../../runbook.js';
import type { Answer } from '../../../../model/reading.js';
import type { StepDocument } from '../../../../model/step-document.js';
import { runCommands } from '../commands.js';
import { disruptionsOf, ownNodes } from '../disruptions.js';
import { addInstruction, isSameNodes, type Outline } from '../outline.js';
import { DRAIN } from '../prose/clauses.js';
import { stepsOn } from '../prose/steps.js';
import { nodeNamed } from '../prose/targets.js';
import type { Instruction, InstructionScope } from '../schedule.js';
import { type Excerpt, keyOf, type Session, setAside } from '../session.js';
import { headOf } from '../transcript.js';
import { declaredSteps } from '../../documents.js';

/** One row of the table of guesses. */
export interface Reading {
  readonly at: FileSpan;
  readonly reason: string;
  readonly actions: readonly string[];
  readonly nodes: readonly string[];
  readonly batch?: number | undefined;
  /** The text leaves nothing open, so it is not asked about. */
  readonly isStated?: boolean;
  /** The `--var` that would settle it. */
  readonly variable?: string | undefined;
}

export const actionsOf = (steps: readonly RunbookStep[]): string[] =>
  leavesOf(steps)
    .filter((step) => !onlyWaits(step))
    .map(({ document: { action, operation = action, command, component } }) =>
      command ? (workOf(String(command)) ?? headOf(String(command))) : [operation, component ?? []].flat().join(' '),
    );

/** The nodes that steps name, in their fields or in their commands. */
export const nodesOfSteps = ({ inventory }: Session, steps: readonly RunbookStep[]): string[] =>
  steps.flatMap((step) => [...ownNodes(step), ...disruptionsOf([step], inventory).flatMap(({ nodes }) => nodes)]);

const listed = (items: readonly string[], limit: number): string =>
  items.length > limit ? `${items.slice(0, limit - 1).join(', ')} and ${items.length - limit + 1} more` : items.join(', ');

export function guessOf({ at, reason, actions, nodes, batch, variable }: Reading): RunbookGuess {
  const pace = batch === 1 ? 'one at a time' : batch! < nodes.length ? `${batch} at a time` : 'all at once';
  return {
    at,
    reason,
    variable,
    action: listed([...new Set(actions)], 4),
    ...(nodes.length > 0 && { nodes: listed(nodes, 4) }),
    ...(nodes.length > 1 && batch !== undefined && { pace }),
  };
}

export interface Decision {
  readonly at: FileSpan;
  readonly answer: Answer;
  /** Replaces the steps. A component follows after a space, as in `restart kubelet`. */
  readonly action?: string | undefined;
  readonly scope?: InstructionScope | undefined;
  /** Present for text that was set aside. */
  readonly commands?: readonly Excerpt[] | undefined;
}

/** `commands`: those of text that was set aside. Without any, its words say what it does. */
export function decisionOf({ inventory }: Session, guessed: Reading, answer: Answer, commands?: readonly Excerpt[]): Decision {
  const { at } = guessed;
  const given = answer.kind === 'correct' ? answer : undefined;
  const nodes = given?.nodes?.map((name) => nodeNamed(inventory, name) ?? name) ?? (commands?.length ? [] : guessed.nodes);
  const batch = given?.batch === 'all' ? nodes.length : (given?.batch ?? guessed.batch);
  const original = guessed.nodes.length === 1 ? guessed.nodes[0] : undefined;
  const scope: InstructionScope | undefined = nodes.length > 0 ? { nodes, batch, at, original, kind: 'named' } : undefined;
  return { at, answer, scope, commands, action: given?.action ?? (commands?.length === 0 ? guessed.actions[0] : undefined) };
}

/** Makes instructions of the text that was set aside. Each is added when the reader passes its place. */
export function deferAnswered(outline: Outline): void {
  const { session } = outline;
  for (const { at, commands } of session.decisions.values()) {
    const run: Instruction['run'] = (binding) => commands!.flatMap((command) => runCommands(session, [command], binding));
    if (commands) outline.deferred.push({ after: at.end, add: () => addInstruction(outline, { text: commands[0]?.text ?? '', at }, run) });
  }
}

function documentsOf(words: string): StepDocument[] {
  const [action, component = action === 'restart' ? 'kubelet' : undefined] = words.split(' ');
  return action === 'drain' ? [DRAIN] : declaredSteps([{ action, ...(component && { component }) }]);
}

/** An answer for an instruction comes before one for its heading or lead-in. */
export function withAnswers(session: Session, instructions: readonly Instruction[]): Instruction[] {
  const replaced = new Set<Decision>();
  return instructions.flatMap((instruction) => {
    const { at, scope } = instruction;
    const [own, shared, paced] = [at, scope?.at, instruction.together].map((span) => span && session.decisions.get(keyOf(span)));
    if ([own, shared, paced].some((one) => one?.answer.kind === 'skip')) {
      setAside(session, at, 'skipped in the answers file');
      return [];
    }
    const staysInLoop = own !== shared && isSameNodes(own?.scope, scope) && own?.scope?.batch === undefined;
    const moved = (staysInLoop ? shared?.scope : (own?.scope ?? shared?.scope)) ?? scope;
    const together = paced?.scope?.batch === 1 ? undefined : instruction.together;
    const result = { ...instruction, scope: moved, host: own?.scope ? undefined : instruction.host, together };
    const replacing = [own, shared].find((one) => one?.action !== undefined);
    if (!replacing) return result;
    if (replacing === shared && replaced.has(shared)) return [];
    replaced.add(replacing);
    const documents = documentsOf(replacing.action!);
    return { ...result, text: '', run: ({ node }) => stepsOn(session, documents, node ? [node] : session.latest, replacing.at) };
  });
}
