/** What the reader took a piece of text for, if not a step. The accounting decides from this whether its disruptions need an answer. */
import type { FileSpan, RunbookProblem } from '../../runbook.js';
import type { Kind } from '../disruptions.js';
import type { Session } from '../session.js';

interface Treatment {
  /**
   * What is skipped without a question. `words`: all but disruptive commands. `simulated`: words whose disruption a step carries out.
   * `repeated`: such words and commands, unless they name a node.
   */
  readonly skips: 'all' | 'words' | 'simulated' | 'repeated' | 'nothing';
  /** What gives a warning if no step carries it out. `kinds`: a disruption that no step causes on any node. */
  readonly warns?: 'all' | 'commands' | 'kinds';
}

export const TREATMENTS = {
  'replaced by a premortem: comment': { skips: 'all' },
  'front matter, comment or struck-through text': { skips: 'all' },
  'section that is not selected': { skips: 'all' },
  'alternative that is not chosen': { skips: 'all' },
  'another form of the command beside it': { skips: 'all' },
  'skipped in the answers file': { skips: 'all' },
  'simulated from another file': { skips: 'all' },
  'command without a step': { skips: 'words' },
  'sample output': { skips: 'simulated' },
  'output or data': { skips: 'simulated', warns: 'commands' },
  'text among commands': { skips: 'simulated', warns: 'all' },
  'introduction of other steps': { skips: 'simulated', warns: 'all' },
  'pace of other steps': { skips: 'simulated', warns: 'all' },
  description: { skips: 'repeated', warns: 'all' },
  summary: { skips: 'repeated', warns: 'kinds' },
  prohibition: { skips: 'repeated' },
  background: { skips: 'repeated' },
  'rollback or failure handling': { skips: 'nothing' },
  'not understood': { skips: 'nothing', warns: 'all' },
} as const satisfies Record<string, Treatment>;

export type Reason = keyof typeof TREATMENTS;
export const treatmentOf = (reason: Reason): Treatment => TREATMENTS[reason];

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
  /** It asks for these disruptions, whatever its words. */
  readonly kinds?: readonly Kind[];
  /** Replaces the usual warning. */
  readonly problem?: Pick<RunbookProblem, 'severity' | 'message'> | undefined;
}

export const keyOf = ({ start, end }: FileSpan): string => `${start}:${end}`;
export const spanOf = (parts: readonly { readonly at: FileSpan }[]): FileSpan => ({ ...parts[0]!.at, end: parts.at(-1)!.at.end });

/** A later label for the same text replaces an earlier one, unless that is certain or reports an error. */
export function setAside({ labels }: Session, at: FileSpan, reason: Reason, details: Omit<Label, 'at' | 'reason'> = {}): void {
  const earlier = labels.get(keyOf(at));
  if (earlier && (earlier.problem?.severity === 'error' || TREATMENTS[earlier.reason].skips === 'all')) return;
  labels.set(keyOf(at), { ...earlier, at, reason, ...details });
}
