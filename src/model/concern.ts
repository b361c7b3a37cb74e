/** What a person accepts: one concern of a finding, within the bounds that were shown. */
import type { BoundsDocument, IgnoreDocument } from '../generated/documents.js';
import type { Place } from './place.js';
import type { Allowance } from './toleration.js';

/** The fields that narrow an entry of `ignores`, an ignore comment or an entry of a baseline, as they are written. */
export type Bounds = Readonly<BoundsDocument & Pick<IgnoreDocument, 'clusterUid' | 'plan' | 'command'>>;

/** Where an entry applies. */
export type Scope = Pick<Bounds, 'cluster' | 'clusterUid' | 'plan'>;

/** The size of a harm. Without `downtime` or `dataLoss` it has none, and without `share` everything may fail. */
export type Extent = Pick<Bounds, 'downtime' | 'share' | 'dataLoss'>;

/** In the order in which they are printed. */
const BOUND_FIELDS = [
  'plan',
  'cluster',
  'clusterUid',
  'command',
  'doubt',
  'finding',
  'position',
  'target',
  'downtime',
  'share',
  'dataLoss',
  'severity',
] as const;

/** An entry of `ignores` without its reason. */
export type NarrowEntry = Bounds & { readonly rule: string };

/** The `target` of a harm that has none of its own, such as an outage of the API. */
export const WHOLE_CLUSTER = 'cluster';

/** The `plan` of an entry for the plans that premortem writes itself. */
export const GENERATED_PLANS = 'generated';

/** What a printed entry has in the place of a reason. */
export const REASON_PLACEHOLDER = 'REASON';

/** A doubt, the harm to one target, or the whole finding of a rule that predicts no harm to a target. */
export interface Concern {
  /** The rule that reports it, and the steps that bring it about. */
  readonly cause: { readonly rule: string; readonly steps: readonly string[] };
  /** Everything that it harms or leaves in doubt, however few of them a message names. */
  readonly targets: readonly string[];
  /** The target of its harms. Absent if it stands for the whole finding. */
  readonly target?: string;
  /** The narrowest bounds that accept it, without the scope. */
  readonly bounds: Bounds;
  readonly scope: Scope;
  /** Nothing in the input tells its cluster from another one in the same folder. */
  readonly isClusterUnidentified?: true;
  /** For unknown work: its commands, and the id of everything but their arguments. An entry has these in the place of `bounds.doubt`. */
  readonly inWords?: { readonly command: string | string[]; readonly doubt: string };
  /** The ids that also bind the name of the plan's only node. Stored entries and baselines may have them. */
  readonly idsWithNode?: { readonly whole: string; readonly inWords: string | undefined };
  /** What an entry must allow in the worst scenario. `bounds` round that up. */
  readonly needs?: Allowance;
  /** For the harm to a target: its size in the worst scenario. */
  readonly predicted?: Extent;
  /** For an accepted harm to a target: the size that its acceptance allows. */
  readonly granted?: Extent;
  /** The entry that was meant for it and no longer applies, with a clause that says why. */
  readonly lapse?: { readonly place: Place; readonly why: string };
  /** The entry that accepts it, if that entry accepts more than any report has shown, with a noun phrase for the excess. */
  readonly wideEntry?: { readonly place: Place; readonly excess: string };
}

export const isNarrow = ({ doubt, finding, target }: Bounds): boolean => (doubt ?? finding ?? target) !== undefined;

/** The bounds among the fields of an entry. */
export const boundsOf = (entry: Bounds): Bounds =>
  Object.fromEntries(BOUND_FIELDS.filter((field) => entry[field] !== undefined).map((field) => [field, entry[field]]));

/** The narrowest entry that accepts a concern. */
export const entryFor = ({ cause, scope, bounds, inWords }: Concern): NarrowEntry => ({
  rule: cause.rule,
  ...boundsOf({ ...scope, ...bounds, ...inWords }),
});

/** The predicted and the granted size of an accepted harm. Both are absent for a doubt, and for a finding without a target. */
export type Extents = Pick<Concern, 'predicted' | 'granted'>;
