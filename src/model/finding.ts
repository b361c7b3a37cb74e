import type { Concern } from './concern.js';
import type { AcceptedBy, Harm } from './decision.js';
import type { Attribution, Mistake } from './mistake.js';
import type { Place } from './place.js';
import type { ActionStep } from './plan.js';
import type { GuessSummary } from './reading.js';
import type { Impact } from './timeline.js';
import type { ImpactKind } from './impacts/kinds.js';
import type { Doubt } from './doubt.js';
import type { VerdictCode } from './verdict.js';

export type Severity = 'error' | 'warning' | 'info';
/**
 * What a finding says. A harm: the plan breaks, or may break, something in this cluster. A doubt: something that could change the result is
 * not known. Advice: nothing breaks unless something else fails too.
 */
export type Meaning = (typeof MEANINGS)[number];
export const MEANINGS = ['harm', 'doubt', 'advice'] as const;
/** How well sourced a rule is, never how likely the event. */
export type Confidence = 'high' | 'medium' | 'low';
/** How sure a predicted impact is: in every run, in the likely run, in some run. */
export type Certainty = 'certain' | 'likely' | 'possible';

/** One fact that matched: where it stands and what to write beside its carets. */
export interface Evidence {
  readonly place: Place;
  /** A few words printed beside the carets. Untrusted text may stand in it: reporters escape. */
  readonly label: string;
}

/** A change of the text that was probably meant. */
export interface Fix {
  /** As an order: `write kubeletVersion`. Untrusted text may stand in it: reporters escape. */
  readonly say: string;
  /** What is replaced: a key or a value, with its quotes where it has any. */
  readonly place: Place;
  /** What stands there instead, without quotes: who writes it keeps those that were there. */
  readonly text: string;
  /** Quotes are put around what had none. */
  readonly quoted?: true;
}

/** Higher is more severe. */
export const SEVERITY_RANK: Readonly<Record<Severity, number>> = { info: 1, warning: 2, error: 3 };

export const isMoreSevere = (one: Severity, other: Severity): boolean => SEVERITY_RANK[one] > SEVERITY_RANK[other];

/** `info` if there is none. */
export const worstSeverity = (all: readonly { readonly severity: Severity }[]): Severity =>
  all.reduce<Severity>((worst, { severity }) => (isMoreSevere(severity, worst) ? severity : worst), 'info');

/** Whether a finding counts by itself, as for the exit status: it repeats no other, and is more severe than all that it causes. */
export const isCountedSeparately = (
  { severity, causeOf = [], sameCauseAs, mistake }: ReportedFinding,
  findings: readonly ReportedFinding[],
): boolean =>
  sameCauseAs === undefined &&
  !mistake?.isDerived &&
  causeOf.every((index) => findings[index] === undefined || isMoreSevere(severity, findings[index].severity));

/** The rule of the faults that precede a plan. */
export const ALREADY_BROKEN = 'cluster/already-broken';

/** The rule of the harms that follow once a blocked drain proceeds. */
export const BEHIND_BLOCK = 'drain/harm-behind-block';

/** The rule of a command that takes from a host what the cluster needs. */
export const REQUIREMENT_REMOVED = 'node/requirement-removed';

/** The rule of a graceful stop that a plan declares and relies on, and that no step brings about. */
export const ASSUMED_GRACEFUL = 'input/assumed-graceful';

/** The rule of a change to a repository that was not judged. */
export const UNJUDGED = 'input/unjudged';

/** The rule of an entry that applies to nothing. */
export const UNUSED_ENTRY = 'suppression/unused';

/** The errors of these rules mean that a file could not be read. */
export const UNREADABLE_RULES: readonly string[] = ['input/file', 'input/syntax', 'input/schema', 'input/kind'];

/** Makes a warning or an error the doubt about a text that could not be read. */
export const asUnread = (finding: Finding): Finding =>
  finding.severity === 'info' ? finding : { ...finding, doubt: { ...finding.doubt, cause: 'unread-text' } };

/** One kind of finding for everything: hazards, predicted outages, unreadable input. */
export interface Finding {
  /** `area/hazard`. */
  readonly rule: string;
  readonly severity: Severity;
  /** What its rule file declares. Use `meaningOf`, which also knows the rules without a file. */
  readonly meaning?: Meaning;
  readonly confidence: Confidence;
  readonly plan?: string;
  readonly cluster?: string;
  /** One sentence, no full stop. Untrusted text may stand in it: reporters escape. */
  readonly message: string;
  /** The values that identify it, independent of the wording. Defaults to the message. See docs/development/recipes.md. */
  readonly identity?: string;
  /** The facts that matched, the first primary. */
  readonly evidence: readonly [Evidence, ...Evidence[]];
  /** Ids of the steps that it is about. */
  readonly steps?: readonly string[];
  /** For a finding of a branch that the timeline does not show: the steps of the timeline at which it is announced. */
  readonly announcedAt?: readonly string[];
  /** On an assumed cluster, for a finding of another branch or of a recovery: its steps, which the timeline lacks. */
  readonly causes?: readonly ActionStep[];
  /** The workloads or Services that it is about. The message may name only some. */
  readonly targets?: readonly string[];
  /** Further places at which an ignore comment accepts it: the patches and values behind a rendered object. */
  readonly commentPlaces?: readonly Place[];
  readonly references: readonly string[];
  readonly remediation?: string;
  /** Where one word is wrong and the right one is known. */
  readonly fix?: Fix;
  /** More than one like it: how many places the same thing stands in; the first is the primary evidence. */
  readonly count?: number;
  /** Where `count` is of several places: each, and how many it stands for. */
  readonly alike?: readonly { readonly place: Place; readonly count: number }[];
  /** Kinds of outage that its rule is a link of: those in whose chain its primary place stands have it as their cause. */
  readonly explains?: readonly ImpactKind[];
  /** Its remediation takes the place of that of an outage that it explains. */
  readonly fixFirst?: true;
  /** Set if it names a line to change. */
  readonly mistake?: Mistake;
  /** The mistakes and standing risks behind its harms. */
  readonly attributions?: readonly Attribution[];
  /** For `outage/*`: index of the impacts of the timeline it tells of. */
  readonly impacts?: readonly number[];
  /** Those of `impacts` that the message describes, if it stands for several outages. */
  readonly leadImpacts?: readonly number[];
  /** For a finding about single pods: its harms, which no impact shows. */
  readonly harms?: readonly Harm[];
  /** Set if what the finding reports could change a decision, which is then unknown. */
  readonly doubt?: Doubt;
  /** What must be true for the plan to start, as clauses. The input does not show that they hold. */
  readonly conditions?: readonly string[];
  /** What happens unless the conditions hold, if the timeline does not show that. */
  readonly hiddenImpacts?: readonly Impact[];
  /** The identities of the batches that it merges. */
  readonly mergedIdentities?: readonly string[];
  /** While a runbook is read: what the user can supply to settle it, each as `NAME=VALUE` or as an option of the runbook. */
  readonly asks?: readonly string[];
  /** Its remediation has a call of `lint` with the answers. */
  readonly isQuestion?: true;
  /** The plan is simulated with guessed hosts or batches until this finding is settled. */
  readonly guessesHosts?: true;
  /** For `input/guess`: how the text was read. */
  readonly guess?: GuessSummary;
  /**
   * For `input/unknown`: the missing fact (`name` omits its owner), the command that collects it, the inventory field for it (`typed`), and
   * the rules that need it.
   */
  readonly missing?: {
    readonly fact: string;
    readonly name?: string;
    readonly collect?: string;
    readonly typed?: string;
    /** The fact is missing although `premortem collect` has run. */
    readonly isAfterCollect?: true;
    readonly rules?: readonly string[];
  };
}

/** A finding with what the policy, the order of the report and a comparison add to it. Readers and rules set none of these fields. */
export interface ReportedFinding extends Finding {
  /** What its rule says, where a configuration gives it another severity. */
  readonly ruled?: Severity;
  /** The finding is an error only because doubts fail the run. */
  readonly isRaised?: true;
  /** The verdict that it gives, if its severity depends on the threshold. */
  readonly verdict?: VerdictCode;
  /** Its rule is `locked`, so nothing can accept the finding. */
  readonly isLocked?: true;
  /** Identifies an unsettled doubt or condition in `ignores`. */
  readonly doubtId?: string;
  /** What can be accepted of it. */
  readonly concerns?: readonly Concern[];
  /** The targets whose harm is accepted. If tolerations accept all, the severity is `info`. */
  readonly tolerated?: readonly { readonly target: string; readonly acceptance: AcceptedBy }[];
  /** For each target, the namespace/name under which a toleration applies. */
  readonly subjects?: readonly { readonly target: string; readonly name: string }[];
  /** The clauses that say how it is worse than its baseline accepts. The message ends with them. */
  readonly beyondBaseline?: readonly string[];
  /** The indices, in the sorted list, of the outages that it causes. */
  readonly causeOf?: readonly number[];
  /** The index of the finding that stands for it in reports, because one step causes both. */
  readonly sameCauseAs?: number;
  /** The messages of the findings that it stands for. */
  readonly similar?: readonly string[];
  /** In a comparison: identifies the edit of a manifest that causes it. The findings of one edit are one item. */
  readonly edit?: string;
}

/** The rule of findings about an upgrade that the version tables do not fully cover. */
export const VERSION_DATA = 'input/version-data';
/** The rule of the note about a runbook that a folder has, and that is linted only on request. */
export const NOT_LINTED = 'input/not-linted';
export const PUBLISHED_CHANGE = 'upgrade/published-change';

export const placesOf = ({ alike, evidence }: Finding): readonly Place[] => alike?.map(({ place }) => place) ?? [evidence[0].place];

/** The places that a question is about. One doubt can stand for several tasks. */
export function askedPlaces({ evidence, alike = [], doubt }: ReportedFinding): Place[] {
  const parts = [...alike, ...(doubt?.content?.members ?? [])];
  return [evidence[0].place, ...parts.map(({ place }) => place)];
}

/** The rule that accepts the row of `upgradable` about a new node image. */
export const NODE_IMAGE = 'input/node-image';

/** The most severe first. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info'];

/** Whether the configuration or a toleration has made a note of a finding. */
export const isLoweredToNote = ({ severity, ruled = severity }: ReportedFinding): boolean => severity === 'info' && ruled !== 'info';

/** The facts that rules lack, as nouns. */
export const missingFactNames = (findings: readonly Finding[]): string[] => [
  ...new Set(findings.flatMap(({ missing }) => missing?.name ?? missing?.fact ?? [])),
];

/** The local files that the unknown commands of a plan use. */
export const filesOfUnknownWork = (findings: readonly Finding[], plan: string): string[] =>
  findings.flatMap((finding) => (finding.plan === plan ? (finding.doubt?.content?.files ?? []) : []));

/** The concerns of a reported finding that nothing accepts. */
export const openConcerns = ({ concerns = [], tolerated = [] }: ReportedFinding): Concern[] =>
  concerns.filter((concern) => !tolerated.some(({ target }) => target === concern.target));

/** Appends a clause to the message. A finding without an identity has its fingerprint from the message, and must keep it. */
export const withClause = (finding: Finding, clause: string): Finding => ({
  ...finding,
  identity: finding.identity ?? finding.missing?.fact ?? finding.message,
  message: `${finding.message}; ${clause}`,
});
