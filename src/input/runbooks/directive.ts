/** `premortem:` comments, which declare what a line does. */
import { gatesOfPhrase, knownPhrases } from '../../kubernetes/addons/wait-phrases.js';
import { DURATION } from '../../model/duration.js';
import type { Inventory } from '../../model/inventory.js';
import { isRecord } from '../../model/values.js';
import { actionsWith } from '../../model/actions.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { hasTarget } from './groups.js';
import { type FileSpan, RunbookError, type RunbookStep } from './runbook.js';
import { type StepDocument } from '../../model/step-document.js';
import { shellComments } from '../../source/shell.js';
import { unlessRefused } from './context.js';
import { declaredSteps } from './documents.js';
import { parseEffect, powerStepIn, statableEffects, type StatedEffect, statesEffect, stepOfEffect } from './stated-effects.js';
import type { Declared } from './comment-scope.js';

const ON_HOSTS: ReadonlySet<unknown> = new Set([...actionsWith('requiresNodes', 'restartsProcess'), 'gate', 'run']);

export const isDirective = (comment: string): boolean => /^\s*premortem:/.test(comment);

export const isSkip = (comment: string): boolean => /^\s*premortem:\s*skip(?:\s*$|\s+--\s)/.test(comment);

/** Whether a comment says that something happens. */
export const addsSteps = (comment: string): boolean =>
  !isSkip(comment) && !/premortem:\s*(?:changes|stops|waits +for) +nothing/.test(comment);

const WAITS = /^waits +(?:for +)?(.+?)\.?$/s;

/** The steps of one phrase after `waits for`. Undefined if it is not understood. */
function awaitedSteps(text: string, inventory: Inventory | undefined): StepDocument[] | undefined {
  if (text === 'nothing') return [];
  if (DURATION.test(text)) return [{ action: 'wait', duration: text }];
  const [phrase = '', node, ...rest] = text.split(/ +of +/);
  const known = rest.length === 0 ? gatesOfPhrase(phrase, inventory) : undefined;
  if (!known || (node !== undefined && !known.hasNode)) return undefined;
  const target = node !== undefined && { nodes: node.replaceAll(/["']/g, '').split(/ +/) };
  return known.gates.map((gate) => ({ action: 'gate', gate, ...target }));
}

function waitsOf(phrases: string, at: FileSpan, inventory: Inventory | undefined): StepDocument[] {
  return phrases.split(/,? +and +|, */).flatMap((phrase) => {
    const steps = awaitedSteps(phrase, inventory);
    if (steps) return steps;
    throw new RunbookError(at, `expected one of these after "waits for": ${knownPhrases(inventory).join(', ')}, a duration, or nothing`);
  });
}

function writtenSteps(text: string, at: FileSpan): StepDocument[] {
  const power = powerStepIn(text, at);
  if (power) return [power];
  const { documents, problems } = parseYaml(at.file, /^[[{]/.test(text) ? text : `{ ${text} }`);
  const steps = documents.flat();
  if (problems.length > 0 || !text.includes(':') || !steps.every(isRecord))
    throw new RunbookError(
      at,
      'expected "changes nothing in the cluster", "stops ...", "waits for ...", "skip" or a step such as { action: reboot, node: cp-1 }',
    );
  return declaredSteps(steps);
}

const textOf = (comment: string): string => comment.slice(comment.indexOf(':') + 1).trim();

/** What a comment says about the unknown commands of a line, which is then read as usual. Undefined if the comment replaces the line. */
export const effectIn = (comment: string, at: FileSpan): StatedEffect | undefined =>
  statesEffect(comment) ? parseEffect(textOf(comment), at) : undefined;

/** The steps that a comment declares; undefined for an ordinary comment. Steps that name no nodes apply to `hosts`. */
export function directiveSteps(comment: string, at: FileSpan, hosts?: readonly string[], inventory?: Inventory): RunbookStep[] | undefined {
  if (!isDirective(comment)) return undefined;
  const text = textOf(comment);
  const effect = effectIn(comment, at);
  if (effect) return [stepOfEffect(effect, hosts)];
  if (isSkip(comment)) return [];
  const [, awaited] = WAITS.exec(text) ?? [];
  const steps = awaited === undefined ? writtenSteps(text, at) : waitsOf(awaited, at, inventory);
  return steps.map((step) => ({
    at,
    document: hosts && !hasTarget(step) && ON_HOSTS.has(step.action) ? { ...step, nodes: hosts } : step,
  }));
}

/** The same steps, with the form of their comment. */
export const declaredIn = (
  comment: string,
  at: FileSpan,
  hosts: readonly string[] | undefined,
  inventory: Inventory | undefined,
): Declared => ({
  steps: directiveSteps(comment, at, hosts, inventory) ?? [],
  isShort: statesEffect(comment) || WAITS.test(textOf(comment)),
});

/** Why the words after `premortem:` cannot be read. The names of nodes and workloads are checked with the plan. */
export function problemOfComment(words: string, inventory: Inventory | undefined): string | undefined {
  try {
    directiveSteps(`premortem: ${words}`, { file: '', start: 0, end: 0 }, ['node'], inventory);
    return undefined;
  } catch (error) {
    if (error instanceof RunbookError) return error.message;
    throw error;
  }
}

/** The fields that a comment such as `# premortem: changes nothing in the cluster` declares at the end of a command of one line. */
function declaredFields(command: unknown): StepDocument | undefined {
  if (typeof command !== 'string' || !command.includes('premortem:') || command.trim().includes('\n')) return undefined;
  const [comment] = shellComments(command);
  const steps = comment && unlessRefused(() => directiveSteps(comment.text, { file: '', ...comment.span }));
  const fields = steps?.length === 1 ? steps[0]?.document : undefined;
  if (!fields || !('affects' in fields)) return undefined;
  const isSettled =
    !statesEffect(comment!.text) ||
    statableEffects({ action: 'run', command }, undefined).includes(addsSteps(comment!.text) ? 'stops' : 'nothing');
  return isSettled ? { ...fields, command } : undefined;
}

/** Gives the `run` steps of a plan document the fields that their comments declare, since `--run` has no other place for fields. */
export function withDeclaredFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withDeclaredFields);
  if (!isRecord(value)) return value;
  if (value['action'] === 'run') return { ...value, ...declaredFields(value['command']) };
  const groups = ['spec', 'steps', 'parallel', 'sequence'].filter((key) => key in value);
  return { ...value, ...Object.fromEntries(groups.map((key) => [key, withDeclaredFields(value[key])])) };
}
