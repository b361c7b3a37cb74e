/** What happens to single pods. These harms are notes, unless a finding reports them. */
import type { Harm } from '../../model/decision.js';
import { approximateDuration } from '../../model/duration.js';
import { memoize } from '../../model/memoize.js';
import type { StepPod } from '../../model/step-pods.js';
import type { Timeline } from '../../model/timeline.js';
import { describeLength, plainHarm } from './harms.js';

/** The time from the stop of a workload's last Ready pod until its replacement is Ready. */
export function gapOf({ workload, stoppedAt = 0, readyAt, servesFor = 0 }: StepPod, timeline: Timeline): Harm {
  const lasts = readyAt === undefined ? null : readyAt - stoppedAt;
  const isBridged = lasts !== null && lasts <= servesFor;
  const message = isBridged
    ? `${workload} relies on its terminating pod, so requests fail if the replacement takes over ${approximateDuration(servesFor)} to start`
    : `${workload} has no Ready pod ${describeLength(lasts, timeline)}`;
  return {
    ...plainHarm('safe', 'no-ready-pod', workload, message, stoppedAt),
    lasts,
    isAlone: true,
    ...(isBridged && { cause: 'terminating-pod' }),
  };
}

export const lossOf = ({ workload, loses, stoppedAt }: StepPod): Harm => ({
  ...plainHarm('safe', 'pod-data', workload, `${workload} loses ${loses}`, stoppedAt),
  isAlone: true,
});

/** See https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-policies. */
const LOCAL_FAILURES = {
  internalTrafficPolicy: 'from clients on a node that has lost its pod',
  externalTrafficPolicy: 'until the load balancer notices that a node has lost its pod',
} as const;

function failedRequestsOf({ stoppedAt, unprobedFor = [], ungatedFor = [], localFor = [] }: StepPod): Harm[] {
  const noteOn = (service: string, cause: NonNullable<Harm['cause']>, when: string): Harm => ({
    ...plainHarm('safe', 'failed-requests', service, `requests to ${service} ${when}`, stoppedAt),
    isPossible: true,
    cause,
  });
  return [
    ...unprobedFor.map((service) =>
      noteOn(
        service,
        'no-readiness-probe',
        'may fail while a pod starts: without a readinessProbe it is Ready before it listens, and no budget prevents that',
      ),
    ),
    ...ungatedFor.map(({ service, namespaceLabel }) =>
      noteOn(
        service,
        'no-readiness-gate',
        `may fail if its next pod stops soon, because it has no readiness gate (namespace label ${namespaceLabel})`,
      ),
    ),
    ...localFor.map(({ service, policy }) => noteOn(service, 'local-policy', `fail ${LOCAL_FAILURES[policy]} (${policy}: Local)`)),
  ];
}

export const podNotes = memoize((timeline: Timeline): readonly Harm[] =>
  (timeline.pods ?? []).flatMap(({ pods }) =>
    pods.flatMap((pod) => [
      ...(pod.loses === undefined ? [] : [lossOf(pod)]),
      ...(pod.isLastReady ? [gapOf(pod, timeline)] : []),
      ...failedRequestsOf(pod),
    ]),
  ),
);
