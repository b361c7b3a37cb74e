/** Applies the answers that change the reading of a runbook. */
import type { Answer, FileSpan } from '../../runbook.js';
import { runCommands } from '../commands.js';
import { addInstruction, isSameNodes, type Outline } from '../outline.js';
import { DRAIN } from '../prose/clauses.js';
import { stepsOn } from '../prose/steps.js';
import { nodeNamed } from '../prose/targets.js';
import type { Instruction, Scope } from '../schedule.js';
import type { Excerpt, Session } from '../session.js';
import type { Reading } from './guesses.js';
import { keyOf, setAside } from './labels.js';

export interface Decision {
  readonly at: FileSpan;
  readonly answer: Answer;
  /** Replaces the steps. A component follows after a space, as in `restart kubelet`. */
  readonly action?: string | undefined;
  readonly scope?: Scope | undefined;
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
  const scope: Scope | undefined = nodes.length > 0 ? { nodes, batch, at, original, kind: 'named' } : undefined;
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

function withAction(session: Session, instruction: Instruction, { at, action: words }: Decision): Instruction {
  const [action, component = action === 'restart' ? 'kubelet' : undefined] = words!.split(' ');
  const document = action === 'drain' ? DRAIN : { action, ...(component && { component }) };
  return { ...instruction, text: '', run: ({ node }) => stepsOn(session, [document], node ? [node] : session.latest, at) };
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
    if (replacing && replacing === shared && replaced.has(shared)) return [];
    if (replacing) replaced.add(replacing);
    return replacing ? withAction(session, result, replacing) : result;
  });
}
