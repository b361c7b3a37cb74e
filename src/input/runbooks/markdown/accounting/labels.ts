/** What the reader took a piece of text for, if not a step. The accounting decides from this whether its disruptions need an answer. */
import type { FileSpan, RunbookProblem } from '../../runbook.js';
import type { Kind } from '../disruptions.js';

/**
 * What is skipped without a question. `words`: all but disruptive commands. `simulated`: words whose disruption a step carries out.
 * `repeated`: such words and commands, unless they name a node.
 */
export const SKIPS = {
  'replaced by a premortem: comment': 'all',
  'front matter, comment or struck-through text': 'all',
  'section that is not selected': 'all',
  'alternative that is not chosen': 'all',
  'another form of the command beside it': 'all',
  'skipped in the answers file': 'all',
  'simulated from another file': 'all',
  'command without a step': 'words',
  'sample output': 'simulated',
  'output or data': 'simulated',
  'text among commands': 'simulated',
  'introduction of other steps': 'simulated',
  'pace of other steps': 'simulated',
  description: 'repeated',
  summary: 'repeated',
  prohibition: 'repeated',
  background: 'repeated',
  'rollback or failure handling': 'nothing',
  'not understood': 'nothing',
  'order without a step': 'nothing',
} as const;

export type Reason = keyof typeof SKIPS;

export const FAILURE: Reason = 'rollback or failure handling';

/** Where labels overlap, the shortest counts. */
export interface Label {
  readonly at: FileSpan;
  readonly reason: Reason;
  /** A sentence is judged as a whole. */
  readonly isSentence?: boolean;
  readonly isCode?: boolean;
  /** A heading or lead-in has excluded it. It is read again if the user answers that it is a step. */
  readonly isExcluded?: boolean;
  /** That heading or lead-in, or else the code block of a line. Neighboring lines with the same one share a guess. */
  readonly block?: FileSpan;
  /** The nodes of the enclosing heading or lead-in. */
  readonly nodes?: readonly string[] | undefined;
  /** The shell has followed its commands. */
  readonly isInterpreted?: boolean;
  /** The commands that it introduces. */
  readonly details?: string;
  /** It asks for these disruptions, whatever its words. */
  readonly kinds?: readonly Kind[];
  readonly problem?: Pick<RunbookProblem, 'severity' | 'message'> | undefined;
}
