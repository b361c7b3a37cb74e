/** The line of a plan that is to blame for a harm, and the harms for which no plan is. See docs/reference/mistakes.md. */
import type { ReportedFinding, Severity } from './finding.js';
import type { Place } from './place.js';
import type { Plan } from './plan.js';

/** A line to change, and its repair. On a doubt, it is the mistake that the plan has unless the doubted line makes up for it. */
export interface Mistake {
  /** Identifies it within its plan and cluster. */
  readonly key: string;
  /** Among mistakes of one severity, those of the order and the batches come before those of the waits. */
  readonly rank: number;
  /** The text to change. */
  readonly place: Place;
  /** What that text does wrong, as a predicate: `does not wait for the reboot`. */
  readonly fault: string;
  /** The repair, as an imperative. */
  readonly repair: string;
  /** What else settles it, as a sentence. */
  readonly alternative?: string;
  /** `verified`: the simulation of the repair has no new harm, apart from standing risks. */
  readonly isVerified: boolean;
  /** What else the repair causes, as sentences. */
  readonly caveats: readonly string[];
  /** The doubted line may be the missing step. */
  readonly isQuestion?: true;
  /** The question is whether the doubted line reboots its node. The consequences are the mistakes that the plan has if it does. */
  readonly isAboutReboot?: true;
  /** The key of a question. The mistake counts once that is accepted without an answer. */
  readonly question?: string;
  /** The text of the `premortem:` comment which says that it is. */
  readonly answer?: string;
  /** The finding only stands for its consequences. It gives no verdict, and reaches no threshold. */
  readonly isDerived?: true;
  /** `place` in words, such as `line 6`. This and `edits` are added to the final report. */
  readonly position?: string;
  readonly edits?: readonly ShownEdit[];
  /** Set if no finding is its consequence. Its rule then says what it causes. */
  readonly consequences?: readonly Consequence[];
}

export interface Consequence {
  /** A clause. */
  readonly text: string;
  readonly severity: Severity;
}

/** The edit of one command. `hasValue`: its value may be the next word. `after` is the subcommand that a new option follows. `limit` is a deadline, in milliseconds. */
export type OptionEdit =
  | { readonly move: 'before' | 'after'; readonly other: Place }
  | { readonly remove: string; readonly hasValue?: true }
  | { readonly add: string; readonly after: string }
  | { readonly limit: number; readonly raisedTo: number };

/** A repair with the plan's real text. Never print it. */
export interface Repair {
  readonly rule: string;
  readonly mistake: Mistake;
  /** The plan with this repair alone. */
  readonly repaired: Plan;
  /** If other lines have the same mistake, the plan with this repair at each of them. */
  readonly repairedEverywhere: Plan | undefined;
  /** It loses data, so no lines are given unless the owner accepts that loss. */
  readonly needsConsent: boolean;
  /** The edit at the mistake's place that repairs a runbook, where the steps do not show it. */
  readonly option: OptionEdit | undefined;
  /** What is wrong with the wait at the mistake's place: its failure is ignored, or it ends too early whatever precedes it. */
  readonly waitFault?: 'ignored' | 'early' | undefined;
  /** In a runbook, the edit of the text that was linted again. */
  readonly edit?: RunbookEdit | undefined;
}

export interface RunbookEdit {
  readonly changes: readonly { readonly file: string; readonly before: string | undefined; readonly after: string }[];
  /** The names, addresses, programs and privileges that the runbook lacks. With any, the edit is only a suggestion. */
  readonly newTerms: readonly string[];
}

/** A part of a repair in the language of the plan. */
export interface ShownEdit {
  /** Says where the lines go, unless they are a diff. */
  readonly instruction?: string;
  readonly lines: readonly string[];
}

/** Whether `fix` can make the edit of a mistake. The other lines are instructions for a format that it cannot edit. */
export const hasDiff = ({ edits = [] }: Mistake): boolean => edits.some(({ instruction }) => instruction?.startsWith(IN_FILE) ?? true);

/** Begins the instruction of a diff of another file. */
export const IN_FILE = 'in the file ';

/** The `cause` of a harm that a careful drain of the same node has too. */
export const STANDING = 'standing risk';

/** Why a finding has its harm to one target. The target is empty for a harm to the whole cluster, and for a finding without harms. */
export interface Attribution {
  readonly target: string;
  /** The key of a mistake, or `STANDING`. */
  readonly cause: string;
  /** The repair leaves a harm that is as severe, and that needs a fix of its own. */
  readonly isPartial?: true;
  /** Set if the finding is a note because an unread line may prevent its harm: the severity that it has otherwise. */
  readonly severity?: Severity;
}

export const isDerived = ({ mistake }: ReportedFinding): boolean => mistake?.isDerived === true;

const isOfSamePair = (a: ReportedFinding, b: ReportedFinding): boolean =>
  (a.plan ?? b.plan) === (b.plan ?? a.plan) && (a.cluster ?? b.cluster) === (b.cluster ?? a.cluster);

/** The attributions of the targets whose harm nothing accepts. */
export const openAttributions = ({ attributions = [], tolerated = [] }: ReportedFinding): Attribution[] =>
  attributions.filter(({ target }) => !tolerated.some((one) => one.target === target));

/** Whether an open harm of `finding` goes or shrinks with the repair of `cause`. */
export const isConsequence = (finding: ReportedFinding, cause: ReportedFinding): boolean =>
  finding !== cause && isOfSamePair(finding, cause) && openAttributions(finding).some((one) => one.cause === cause.mistake?.key);

/** Mistakes come before questions, and the worst first. */
export const compareMistakes = (a: ReportedFinding, b: ReportedFinding): number =>
  Number(a.mistake!.isQuestion ?? false) - Number(b.mistake!.isQuestion ?? false) ||
  Number(b.severity === 'error') - Number(a.severity === 'error') ||
  Number(a.meaning === 'advice') - Number(b.meaning === 'advice') ||
  a.mistake!.rank - b.mistake!.rank;

/** Whether a finding names a line to change. A question only may. */
export const isMistake = ({ mistake, severity }: ReportedFinding): boolean =>
  mistake !== undefined && !mistake.isQuestion && severity !== 'info';
