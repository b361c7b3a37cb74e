import { adviceThenOthers, rankMitigations } from '../advice/mitigations/ranking.js';
import type { Counterfactual } from '../model/timeline.js';
import { type WhatIf, describeWhatIf } from '../advice/repair/what-if.js';
import { type Outage, outagesOf } from './effects.js';
import type { State } from './state.js';
import { indexOf } from './subject.js';
import { readableText } from '../report/findings/readable-names.js';

/** A proposed mitigation, or a change that the user typed. */
export interface Row {
  readonly one: WhatIf;
  readonly words: string;
  readonly on: boolean;
  readonly proposal?: Counterfactual;
}

/** Typed changes, then mitigations as `lint` ranks them (those for the originating finding first), then those that do not help. */
export function rowsOf(state: State): readonly Row[] {
  const { subject, tries } = state;
  const timeline = subject.report.timelines[state.timeline];
  const against = measuredOutages(state).find((outage) => isOrigin(outage, state));
  const first = against && timeline ? adviceThenOthers(against.indices, timeline).map(({ mitigation }) => mitigation) : [];
  const proposals = timeline ? [...new Set([...first, ...rankMitigations(timeline), ...timeline.counterfactuals])] : [];
  const isSimulated = (change: string): boolean => proposals.some((proposal) => proposal.change === change);
  const forConditions = subject.conditionChanges(state.timeline).filter((change) => !isSimulated(change));
  const typed = tries.filter((one) => one.kind !== 'proposed' || !(isSimulated(one.change) || forConditions.includes(one.change)));
  const reword = readableText({ stepNames: timeline?.stepNames ?? [] });
  const on = (change: string) => tries.some((one) => one.kind === 'proposed' && one.change === change);
  return [
    ...typed.map((one): Row => ({ one, words: describeWhatIf(one), on: true })),
    ...forConditions.map((change): Row => ({ one: { kind: 'proposed', change }, words: reword(change), on: on(change) })),
    ...proposals.map(
      (proposal): Row => ({
        one: { kind: 'proposed', change: proposal.change },
        words: reword(proposal.change),
        on: on(proposal.change),
        proposal,
      }),
    ),
  ];
}

/** The outages of the selected timeline, beginning with the one that the screen was opened from. */
export function measuredOutages(state: State): readonly Outage[] {
  const timeline = state.subject.report.timelines[state.timeline];
  const all = timeline ? outagesOf(state.subject)(timeline) : [];
  return all.toSorted((a, b) => Number(isOrigin(b, state)) - Number(isOrigin(a, state)));
}

/** Whether the screen was opened from this outage, or from one of its causes. */
function isOrigin({ finding: outage }: Outage, { stack, subject }: State): boolean {
  const name = stack.find((screen) => screen.name === 'tries')?.against;
  const { findings } = subject.report;
  const origin = name === undefined ? undefined : findings[indexOf(subject, name)];
  return origin === outage || (origin?.causeOf ?? []).some((index) => findings[index] === outage);
}
