/** What the planter knows of a procedure in any format. It shares only the parsers with premortem, whose readers it measures. */
import type { Span } from '../../../src/source/source.js';

/** `work` can stop a node's pods, and a `change` need not. `outage` is work that returns before the node is back. `unread` may do anything. */
export type Effect = 'drain' | 'uncordon' | 'retire' | 'change' | 'work' | 'outage' | 'wait' | 'pods' | 'prompt' | 'message' | 'unread';

export interface Edit extends Span {
  readonly file: string;
  readonly text: string;
}

/** A statement, a task or a line, with its text. Parts of the same `sequence` run one after another. */
export interface Part extends Edit {
  readonly sequence: object;
  /** What takes its place if it is removed. Absent if it can be neither removed nor moved. */
  readonly filler?: string;
  /** It repeats its steps for several nodes. */
  readonly isLoop?: boolean;
}

export interface Step {
  readonly effects: readonly Effect[];
  /** The parts that lead to the step, outermost first, through calls and includes. The last one is its own. */
  readonly path: readonly Part[];
  /** Present if the step can be removed on its own. */
  readonly removal?: readonly Edit[];
  /** Present if the step's failure stops the run. */
  readonly ignoring?: Edit;
  /** Present if `serial` keeps other nodes from taking the step at the same time. */
  readonly parallel?: Edit;
  /** The variables that it sets. */
  readonly sets?: readonly string[];
  /** Present where only the node's name shows that a drain and an uncordon belong together. */
  readonly node?: string;
}

export type Read = (file: string) => string | undefined;

export const does = (step: Step, ...effects: Effect[]): boolean => effects.some((effect) => step.effects.includes(effect));

export const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;

/** The parts of one sequence that hold the two steps. Undefined if they are in different branches, or are the same step. */
export function partsOf(first: Step, second: Step): [Part, Part] | undefined {
  const depth = first.path.findIndex((part, index) => part !== second.path[index]);
  const [one, other] = [first.path[depth], second.path[depth]];
  return one && one.sequence === other?.sequence ? [one, other] : undefined;
}
