/** A deadline is shorter than what it waits for, or a call is made once although its API server may not be up. */
import { SERVER_DOWN, SERVER_STARTING } from '../../../engine/simulate/plan/api-calls.js';
import type { EarlyEnd } from '../../../model/deadline.js';
import { describeDuration, formatDuration, milliseconds } from '../../../model/duration.js';
import type { Finding } from '../../../model/finding.js';
import { DRAIN_TIMEOUT } from '../../../model/mistake-rules.js';
import { placeOf, samePlace } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { omit } from '../../../model/values.js';
import { identityText } from '../../../model/wording.js';
import { withDrainFlags } from '../../catalogue/drains.js';
import { sufficientDrainTimeout } from '../../catalogue/proposers/failed-drain.js';
import { type Suspect, warningOf } from '../suspect.js';
import type { EvidenceRule, Situation } from './situation.js';

/** A new deadline is a multiple of this, in milliseconds. */
const ROUNDING = 5 * 60_000;

const isLongTermination = ({ code }: Cause): boolean => code === 'long-termination';

const asSuspected = (finding: Finding): Pick<Suspect, 'rule' | 'message' | 'finding' | 'place' | 'reach'> => ({
  ...warningOf('any', 'the plan can stop half done'),
  rule: finding.rule,
  message: finding.message,
  finding,
  place: finding.evidence[0].place,
});

function raisedDeadline({ plan }: Situation, finding: Finding, { deadline, awaited }: NonNullable<EarlyEnd['expired']>): Suspect[] {
  const { place } = finding.evidence[0];
  const after = (Math.floor(awaited.longest / ROUNDING) + 1) * ROUNDING;
  const raise = (step: ActionStep): ActionStep[] => [
    {
      ...step,
      deadlines: step.deadlines!.map((one) => (samePlace(placeOf(step, `deadlines/${one.index}`), place) ? { ...one, after } : one)),
    },
  ];
  const steps = actionsOf(plan.steps).filter((step) =>
    step.deadlines?.some(({ index }) => samePlace(placeOf(step, `deadlines/${index}`), place)),
  );
  const isOnce = deadline.after === 0;
  const time = describeDuration(after);
  const words = {
    fault: isOnce ? 'checks only once' : `gives up after ${describeDuration(deadline.after)}`,
    repair: isOnce ? `repeat the check for up to ${time}` : `wait for up to ${time}`,
    ...(awaited.howToState !== undefined && { alternative: awaited.howToState }),
  };
  const change = awaited.setBy
    ? { repair: `raise ${awaited.setBy} to ${after / 1000}, and wait for up to ${time}` }
    : { option: { limit: deadline.after, raisedTo: after } };
  return steps.map((step) => ({ ...asSuspected(finding), ...words, step, ...change, edits: [[step.id, raise]] }));
}

export const shortDeadlines: EvidenceRule = (situation) =>
  situation.findings.flatMap((finding) => {
    const isOfFinding = ({ place, expired }: EarlyEnd): boolean => expired !== undefined && samePlace(place, finding.evidence[0].place);
    const expired = finding.rule === 'plan/deadline-too-short' && situation.earlyEnds.find(isOfFinding)?.expired;
    return expired ? raisedDeadline(situation, finding, expired) : [];
  });

/** A drain whose timeout is shorter than the grace period of a pod. The simulation reports that as a failed drain. */
export const shortDrainTimeouts: EvidenceRule = ({ plan, inventory, impacts }) => {
  const causes = impacts.flatMap(({ kind, cause }) => (kind === 'drain-failed' && cause.some(isLongTermination) ? [cause] : []));
  return actionsOf(plan.steps).flatMap((step): Suspect[] => {
    const place = placeOf(step, 'flags/timeout');
    const reason = causes.find((cause) => cause.some((one) => samePlace(one.place, place)))?.find(isLongTermination);
    const limit = milliseconds(String(step.flags?.['timeout'] ?? ''));
    const raisedTo = reason ? sufficientDrainTimeout(inventory) : 0;
    if (!reason || !limit || limit >= raisedTo || step.pool || step.unwritten) return [];
    const fault = `gives up after ${describeDuration(limit)}`;
    return [
      {
        rule: DRAIN_TIMEOUT,
        step,
        place,
        message: `this drain ${fault}, but ${reason.event}`,
        fault,
        repair: `wait for up to ${describeDuration(raisedTo)}`,
        option: { limit, raisedTo },
        ...warningOf('typical', 'the drain can fail, and leave its node cordoned'),
        edits: [[step.id, (own) => [withDrainFlags(own, { timeout: formatDuration(raisedTo) })]]],
      },
    ];
  });
};

const isRefusedByServer = (finding: Finding): boolean =>
  finding.rule === 'plan/call-fails' && [SERVER_DOWN, SERVER_STARTING].some((code) => identityText(finding).includes(code));

export const unretriedCalls: EvidenceRule = ({ plan, findings }) =>
  findings.filter(isRefusedByServer).flatMap((finding) =>
    actionsOf(plan.steps)
      .filter((step) => step.onFailure !== undefined && samePlace(placeOf(step, 'action'), finding.evidence[0].place))
      .map(
        (step): Suspect => ({
          ...asSuspected(finding),
          step,
          fault: 'calls an API server that may not be up yet',
          repair: 'repeat the call until it succeeds',
          edits: [[step.id, (own) => [omit(own, ['onFailure'])]]],
        }),
      ),
  );
