/** Tolerations for one harm, for one workload, and for many workloads with one reason. */
import { suggestTolerations, lastingAcceptance } from '../../advice/tolerations.js';
import { allowanceIn } from '../../engine/policy/bounds.js';
import type { NarrowEntry } from '../../model/concern.js';
import { list, plural } from '../../model/list.js';
import type { Obstacle, Offer } from '../../model/staging.js';
import { type Allowance, combineAllowances, describeAllowance, outageName } from '../../model/toleration.js';

/** The schema refuses white space in `workloads`, and `*` would also match other workloads. */
export const LITERAL_NAME = /^[^\s/*]+\/[^\s/*]+$/;

function describeAccepted(allowance: Allowance, entries: readonly NarrowEntry[]): string {
  const { downtime, dataLoss } = combineAllowances([allowance, ...entries.map(allowanceIn)]);
  const doubts = entries.filter(({ doubt }) => doubt).length;
  return list([
    ...(downtime === undefined ? [] : [downtime === 'any' ? 'an outage without an end' : describeAllowance({ downtime })]),
    ...(dataLoss ? ['the loss of its data'] : []),
    ...(doubts > 0 ? [plural(doubts, 'doubt')] : []),
  ]);
}

/** One choice that accepts these harms of one workload. Undefined if none can be tolerated, and a sentence if the name is in the way. */
export function tolerationOffer(obstacles: readonly Obstacle[]): Offer | string | undefined {
  const tolerable = obstacles.filter(({ harm }) => (harm.needs && harm.subject) ?? suggestTolerations([harm]).length > 0);
  const [worst] = tolerable;
  if (!worst) return undefined;
  const { tolerations, entries } = lastingAcceptance(tolerable.map(({ harm }) => harm));
  const name = worst.harm.subject === undefined ? outageName(worst.harm) : worst.workload;
  if (!LITERAL_NAME.test(name)) return `"${name}" cannot be listed under workloads: tolerate its namespace or labels in premortem.yaml.`;
  const allowance = combineAllowances(tolerations);
  return {
    choice: { kind: 'tolerate', name, allowance, ...(entries.length > 0 && { entries }), reason: '' },
    label: `tolerate ${describeAccepted(allowance, entries)}`,
    remarks: [`The harm still occurs, and stays as a note. The entry applies to ${name} on every node and in every plan.`],
    commands: [],
    obstacle: worst,
  };
}

/** Choices that wait for their reason, and what they accept. */
export interface Proposal {
  readonly offers: readonly Offer[];
  readonly summary: string;
}

function proposalOf(workloads: readonly (readonly Obstacle[])[]): Proposal {
  const offers = workloads.map(tolerationOffer).filter((offer) => typeof offer === 'object');
  const [first, second] = offers;
  if (!first) return { offers, summary: 'nothing here can be tolerated' };
  if (!second) return { offers, summary: `${first.obstacle!.workload}: ${first.label}` };
  const choices = offers.map(({ choice }) => choice).filter((choice) => choice.kind === 'tolerate');
  const longest = combineAllowances(choices.map(({ allowance }) => allowance));
  const entries = choices.flatMap((choice) => choice.entries ?? []);
  return { offers, summary: `tolerate the outages of ${offers.length} workloads, at worst ${describeAccepted(longest, entries)}` };
}

export const proposeForWorkload = (obstacles: readonly Obstacle[]): Proposal => proposalOf([obstacles]);

/** `workloads` has the open harms of each workload. */
export function proposeInBulk(workloads: readonly (readonly Obstacle[])[]): Proposal {
  const ordinary = workloads.filter((obstacles) => !obstacles.some(({ isCritical }) => isCritical));
  const { offers, summary } = proposalOf(ordinary);
  const left = workloads.length - ordinary.length;
  return { offers, summary: left === 0 ? summary : `${summary}; decide one by one about ${plural(left, 'critical workload')}` };
}
