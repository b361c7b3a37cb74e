/** Stands for the chosen option in `Question.clause`. No name or id can contain it. */
export const OPTION_PLACEHOLDER = '\0';

/** How reports name an unknown, and how they state each of its options. Without a clause, that is "`what` is option". */
export interface Question {
  readonly what: string;
  /** One clause for each option. */
  readonly clauses?: readonly string[];
  /** One clause for all options, with `OPTION_PLACEHOLDER` in their place. */
  readonly clause?: string;
  /** Replaces `clause` for a duration of zero. */
  readonly zeroClause?: string;
  /** The clauses after "when", if they differ from those in the verdict. */
  readonly conditions?: readonly string[];
  /** The start of a clause that excludes some options. */
  readonly negation?: string;
}

export const durationQuestion = (subject: string, verb: 'take' | 'takes', rest = ''): Question => ({
  what: `how long ${subject} ${verb}${rest}`,
  clause: `${subject} ${verb} ${OPTION_PLACEHOLDER}${rest}`,
  zeroClause: `${subject} ${verb} no time${rest}`,
});

export const delayQuestion = (event: string): Question => ({ what: `how soon ${event}`, clause: `${event} after ${OPTION_PLACEHOLDER}` });
