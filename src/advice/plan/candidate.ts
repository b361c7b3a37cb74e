/** The edits that `fix` tries on a version of a plan, from the same library and in the same order as the advice of `lint`. */
import { headlineIndices } from '../mitigations/effect.js';
import { adviceFor, isExpectedAndSevere, mitigationsAgainst } from '../mitigations/ranking.js';
import type { Finding } from '../../model/finding.js';
import { contains, memoize } from '../../model/memoize.js';
import type { OptionEdit } from '../../model/mistake.js';
import type { Place } from '../../model/place.js';
import type { Pair, Plan } from '../../model/plan.js';
import type { Counterfactual, Timeline } from '../../model/timeline.js';
import type { MitigationCandidate, MitigationContext } from '../catalogue/mitigation.js';
import { type Proposal, proposalsFor, proposalsForConditions, proposalsOf } from '../catalogue/registry.js';
import type { Assessment } from './assessment.js';
import { isPlanEdit } from './plan-edit.js';

export interface Candidate {
  /** The same for edits of which a later one replaces an earlier one. */
  readonly kind: string;
  readonly description: string;
  readonly caveat?: string | undefined;
  readonly plan: Plan;
  /** In a runbook, this edit of a command stands for the change of the plan. */
  readonly option?: { readonly place: Place; readonly edit: OptionEdit };
  /** It goes node by node, where larger batches may be as safe. */
  readonly serializes?: boolean;
}

/** A plan on one cluster, and what is wrong with it. */
export interface Situation extends MitigationContext {
  readonly timeline: Timeline;
  /** The predicted outages that count as problems, the most severe first. */
  readonly outages: readonly Finding[];
  readonly hazards: readonly Finding[];
}

export function situationOf(pair: Pair, assessment: Assessment, cluster: number): Situation {
  const timeline = assessment.timelines[cluster]!;
  const problems = assessment.problems.filter((one) => one.cluster === pair.inventory.name);
  const outages = problems.filter(({ impacts }) => impacts !== undefined);
  const hazards = problems.filter(({ impacts }) => impacts === undefined);
  return { ...pair, impacts: timeline.impacts, steps: timeline.steps, timeline, outages, hazards };
}

const proposals = memoize((situation: Situation) => proposalsOf(situation, situation.timeline));

/** The plan and inventory that result from a mitigation that `lint` simulated. */
export const proposalBehind = (situation: Situation, mitigation: Counterfactual): Proposal => proposals(situation).behind(mitigation)!;

const candidateOf = ({ change, plan, serializes }: MitigationCandidate, caveat: string | undefined): Candidate => ({
  kind: change,
  description: change,
  caveat,
  plan,
  serializes: serializes === true,
});

const planEdits = (situation: Situation, mitigations: readonly Counterfactual[]): Candidate[] =>
  [...new Set(mitigations)].flatMap((mitigation) => {
    const proposal = proposalBehind(situation, mitigation);
    return mitigation.role !== 'idea' && isPlanEdit(situation, proposal) ? candidateOf(proposal, mitigation.cost) : [];
  });

/** The edits that may meet a condition of the verdict. */
export const conditionEdits = (situation: Situation): Candidate[] =>
  proposalsForConditions(situation, situation.timeline, situation.hazards)
    .filter((proposal) => isPlanEdit(situation, proposal))
    .map((proposal) => candidateOf(proposal, proposal.cost));

/** What `lint` advises for each outage, followed by whatever else it found to help. */
export function advisedEdits(situation: Situation): Candidate[] {
  const { timeline, outages } = situation;
  const own = outages.map((finding) => headlineIndices(finding, timeline));
  const advised = own
    .map((indices) => adviceFor(indices, timeline))
    .flatMap(({ cure, workaround }) => [cure ?? [], workaround ?? []].flat());
  const others = own.flatMap((indices) => mitigationsAgainst(indices, timeline));
  return planEdits(
    situation,
    [...advised, ...others].map(({ mitigation }) => mitigation),
  );
}

/** The mitigations that remove a severe outage, but cause another one or block the plan. */
export function tradeOffs({ timeline, outages }: Situation): Counterfactual[] {
  const severe = outages
    .flatMap((finding) => headlineIndices(finding, timeline))
    .filter((index) => isExpectedAndSevere(timeline.impacts[index]!));
  return timeline.counterfactuals.filter(
    ({ helps, role, removes }) => !helps && role !== 'idea' && severe.some((index) => contains(removes, index)),
  );
}

/** Edits that only help together with a second one. */
export const detourEdits = (situation: Situation): Candidate[] => planEdits(situation, tradeOffs(situation));

/** The edits on which `lint` has no verdict: those that it had no time for, and all of them against a finding that predicts no outage. */
export function unrankedEdits(situation: Situation): Candidate[] {
  const tried = new Set(situation.timeline.counterfactuals.map(({ proposal }) => proposal?.index));
  const untried = situation.outages.length === 0 ? [] : proposals(situation).all.filter((_, index) => !tried.has(index));
  return (situation.hazards.length > 0 ? proposalsFor(situation) : untried)
    .filter((proposal) => proposal.role !== 'idea' && isPlanEdit(situation, proposal))
    .map((proposal) => candidateOf(proposal, proposal.cost));
}
