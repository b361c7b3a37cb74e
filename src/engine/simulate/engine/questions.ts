/** The placeholder for the value of an unknown fact or duration in a report's sentence template. No name or id can contain it. */
export const OPTION_PLACEHOLDER = '\0';

/** How reports name an unknown fact or duration (`what`), and state each of its values. The default wording is "<what> is <value>". */
export interface UncertaintyWording {
  readonly what: string;
  /** For each possible value of the unknown fact, the clause that states it in a report. */
  readonly clauses?: readonly string[];
  /** A template that states any value of the unknown in a report, with `OPTION_PLACEHOLDER` in place of the value. */
  readonly clause?: string;
  /** The wording in reports for a duration of zero, such as "the drain takes no time". */
  readonly zeroClause?: string;
  /** For each value of the unknown fact, its wording after "when" in a finding, if that differs from `clauses`. */
  readonly conditions?: readonly string[];
  /** The opening words with which a report says that the unknown fact does not have certain values. */
  readonly negation?: string;
}

export const durationQuestion = (subject: string, verb: 'take' | 'takes', rest = ''): UncertaintyWording => ({
  what: `how long ${subject} ${verb}${rest}`,
  clause: `${subject} ${verb} ${OPTION_PLACEHOLDER}${rest}`,
  zeroClause: `${subject} ${verb} no time${rest}`,
});

export const delayQuestion = (event: string): UncertaintyWording => ({
  what: `how soon ${event}`,
  clause: `${event} after ${OPTION_PLACEHOLDER}`,
});
