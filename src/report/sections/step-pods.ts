/** The pods of a step in words, for every format. */
import { approximateDuration } from '../../model/duration.js';
import { firstOf, list, plural } from '../../model/list.js';
import { needsAttention, type PodOutcome, type StepPod, type StepPods } from '../../model/step-pods.js';
import type { Timeline } from '../../model/timeline.js';
import { stepName } from '../findings/readable-names.js';
import { hanging, paragraph } from '../text/frame.js';
import type { Line } from '../text/paint.js';
import { tableLines } from '../text/table.js';

const MAX_BLOCKERS = 3;
const MAX_NAMED = 3;

/** Text from the input stands in both fields unescaped. */
export interface PodRow {
  readonly pod: string;
  readonly text: string;
  readonly needsAttention: boolean;
}

const COUNTED: Readonly<Record<PodOutcome, readonly [one: string, many: string]>> = {
  moved: ['moves', 'move'],
  restarted: ['restarts in place', 'restart in place'],
  reconnected: ['keeps running', 'keep running'],
  pending: ['does not become Ready again', 'do not become Ready again'],
  gone: ['is not replaced', 'are not replaced'],
  stays: ['is not evicted', 'are not evicted'],
};

/** `5 pods: 4 move, 1 is not evicted`. */
export function podSummary({ pods }: StepPods): string {
  const counts = Object.entries(COUNTED).flatMap(([wanted, [one, many]]) => {
    const { length } = pods.filter(({ outcome }) => outcome === wanted);
    return length === 0 ? [] : { length, verb: length === 1 ? one : many };
  });
  if (counts.length < 2) return `${plural(pods.length, 'pod')} ${counts[0]?.verb ?? 'are known'}`;
  return `${plural(pods.length, 'pod')}: ${counts.map(({ length, verb }) => `${length} ${verb}`).join(', ')}`;
}

function destinationText({ to, toOneOf }: StepPod): string {
  if (toOneOf?.nodes) return list(toOneOf.nodes, 'or');
  return to ?? (toOneOf && toOneOf.count > 1 ? `one of ${toOneOf.count} nodes` : 'another node');
}

function outcomeText(pod: StepPod): string {
  const { outcome, to, toOneOf, blockedBy, waitsFor } = pod;
  if (outcome === 'stays') return blockedBy === undefined ? 'not evicted' : `blocked by ${blockedBy}`;
  if (outcome === 'gone') return 'not replaced';
  if (outcome === 'reconnected') return 'keeps running without a network';
  if (outcome === 'restarted') return waitsFor === undefined ? 'restarts in place' : `back to ${to ?? 'its node'}`;
  if (outcome === 'moved') return `to ${destinationText(pod)}`;
  return `${(to ?? toOneOf) === undefined ? 'stays Pending' : `to ${destinationText(pod)}, never Ready`}${waitsFor === undefined ? '' : `: ${waitsFor}`}`;
}

function podText(pod: StepPod): string {
  const {
    outcome,
    stoppedAt = 0,
    readyAt,
    isLastReady,
    blockedBy,
    blockedFor,
    waitsFor,
    loses,
    emptyDirs,
    servesFor,
    unprobedFor,
    localFor = [],
  } = pod;
  const gap = readyAt === undefined ? '' : ` for ${approximateDuration(readyAt - stoppedAt)}`;
  return [
    `${outcomeText(pod)}${pod.hasUnseenVolume && outcome === 'moved' ? ', if its unseen volume can follow' : ''}`,
    ...(isLastReady ? [`no Ready replica${outcome === 'moved' && pod.hasOutage ? ' meanwhile' : gap}`] : []),
    ...(servesFor === undefined ? [] : [`serves for ${approximateDuration(servesFor)} while it terminates`]),
    ...(unprobedFor ? ['no readinessProbe, so it gets requests before it may listen'] : []),
    ...new Set(localFor.map(({ policy }) => `${policy} is Local, so requests on its node fail`)),
    ...(waitsFor !== undefined && outcome !== 'pending' ? [`Pending at first${isLastReady ? '' : gap}`] : []),
    ...(blockedBy !== undefined && blockedFor !== undefined ? [`waits ${approximateDuration(blockedFor)} for ${blockedBy}`] : []),
    ...(loses !== undefined
      ? [`${pod.isJob ? 'loses' : 'may lose'} ${loses}`]
      : emptyDirs
        ? [`clears emptyDir ${firstOf(emptyDirs, MAX_NAMED)}`]
        : []),
  ].join('; ');
}

/** One row for each pod, those that need attention first. */
export const podRows = ({ pods }: StepPods): PodRow[] =>
  pods.map((pod) => ({
    pod: `${pod.namespace === undefined ? '' : `${pod.namespace}/`}${pod.name}${pod.isReplacement ? ' (replacement)' : ''}`,
    text: podText(pod),
    needsAttention: needsAttention(pod),
  }));

/** What a table of `most` rows leaves out. */
export function omittedPods({ pods }: StepPods, most: number): string | undefined {
  const rest = pods.slice(most);
  if (rest.length === 0) return undefined;
  const { length } = rest.filter(needsAttention);
  return `and ${plural(rest.length, 'more pod')}${length > 0 ? `, ${length} of them blocked, lost or without a Ready replica` : ''}`;
}

/** The first reasons why a drain does not finish. */
export const blockerTexts = ({ blockers }: StepPods): string[] => [
  ...blockers.slice(0, MAX_BLOCKERS),
  ...(blockers.length > MAX_BLOCKERS ? [`and ${plural(blockers.length - MAX_BLOCKERS, 'more reason')}`] : []),
];

/** An indented table of at most `most` pods, after what blocks the step. */
export function podLines(stepPods: StepPods, columns: number, most: number): Line[] {
  const rows = podRows({ ...stepPods, pods: stepPods.pods.slice(0, most) }).map(({ pod, text }) => ({ cells: [pod, text] }));
  const omitted = omittedPods(stepPods, most);
  return [
    ...blockerTexts(stepPods).flatMap((text, i) => hanging(i === 0 ? '  Blocked: ' : ' '.repeat(11), text, columns, 13)),
    ...tableLines({ columns: [{ most: columns * 0.6 - 4 }, { overflow: 'wrap' }], rows }, { width: columns, indent: 2 }),
    ...(omitted === undefined ? [] : paragraph(omitted, 2, columns)),
  ];
}

/** The pods of a plan's only drain, with a title. */
export function singleDrain(timeline: Timeline): { readonly title: string; readonly pods: StepPods } | undefined {
  const { steps, pods = [] } = timeline;
  const [drain, ...others] = steps.filter(({ action }) => action === 'drain');
  const own = others.length === 0 ? pods.find(({ step }) => step === drain?.id) : undefined;
  if (!drain || !own?.pods.length) return undefined;
  const nodes = drain.nodes.length === drain.nodeCount ? firstOf(drain.nodes, MAX_NAMED) : stepName(drain.id, timeline);
  return { title: `Drain of ${nodes}, in the likely scenario: ${podSummary(own)}`, pods: own };
}

/** The section of a text report on a plan's only drain. */
export function drainSection(timeline: Timeline | undefined, columns: number, most: number): Line[] {
  const drain = timeline && singleDrain(timeline);
  return drain ? [...hanging('', drain.title, columns, 2, 'bold'), ...podLines(drain.pods, columns, most)] : [];
}

/** In JSON: times in seconds, and absent facts omitted. */
export const stepPodsJson = ({ step, pods, blockers }: StepPods): Record<string, unknown> => ({
  step,
  blockers,
  pods: pods.map(({ stoppedAt, readyAt, blockedFor, servesFor, hasOutage: _, isJob: _isJob, ...rest }) => ({
    ...rest,
    ...(servesFor !== undefined && { servesFor: servesFor / 1000 }),
    ...(stoppedAt !== undefined && { stoppedAt: stoppedAt / 1000 }),
    ...(readyAt !== undefined && { readyAt: readyAt / 1000 }),
    ...(blockedFor !== undefined && { blockedFor: blockedFor / 1000 }),
  })),
});
