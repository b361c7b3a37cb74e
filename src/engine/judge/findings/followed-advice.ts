/** Leaves out the sentences of general advice that tell the user to do what the plan does, or the cluster has, already. */
import { hasTrait } from '../../../model/actions.js';
import { memoize } from '../../../model/memoize.js';
import { everyStep, type Gate } from '../../../model/plan.js';
import type { Impact, TimelineStep } from '../../../model/timeline.js';
import type { World } from '../relation.js';
import { withoutLeadingOr } from './fitting-advice.js';
import { isPresent } from './present-settings.js';

const stops = ({ action }: TimelineStep): boolean => hasTrait(action, 'stopsHost') || hasTrait(action, 'restartsProcess');
const drains = ({ action }: TimelineStep): boolean => action === 'drain';

/** Whether each of the selected steps, but the last, is followed by a step that `holds` for it before the next begins. */
function betweenAll(
  steps: readonly TimelineStep[],
  isSelected: (step: TimelineStep) => boolean,
  holds: (later: TimelineStep, selected: TimelineStep) => boolean,
): boolean {
  const starts = steps.flatMap((step, index) => (isSelected(step) ? index : []));
  const judged = starts.length > 1 ? starts.slice(0, -1) : starts;
  return starts.length > 0 && judged.every((start, at) => steps.slice(start, starts[at + 1]).some((later) => holds(later, steps[start]!)));
}

const practicesOf = memoize(({ timeline: { steps } }: World): readonly RegExp[] => {
  const disruptive = steps.filter((step) => stops(step) || drains(step)).sort((a, b) => a.from - b.from);
  const isSerial = disruptive.every((step, index) => {
    const previous = disruptive[index - 1];
    return (step.turn ?? step.nodeCount) <= 1 && (!previous || previous.to <= step.from || previous.nodes[0] === step.nodes[0]);
  });
  const drained = new Set<string>();
  const drainsFirst = steps.every((step) => {
    if (drains(step)) for (const node of step.nodes) drained.add(node);
    return step.action !== 'delete' && (!hasTrait(step.action, 'stopsHost') || step.nodes.every((node) => drained.has(node)));
  });
  const uncordons = betweenAll(steps, drains, ({ action, nodes }, drain) => action === 'uncordon' && nodes[0] === drain.nodes[0]);
  return [
    ...(disruptive.length > 0 && isSerial
      ? [/^(?:(?:Stop|Drain) one [\w ]+ at a time|Use smaller batches|Keep the DNS replicas in different batches)\.$/]
      : []),
    ...(drained.size > 0 && drainsFirst
      ? [/^Drain (?:the |their )?nodes? (?:first|before stopping them|instead of stopping them or deleting pods)\.$/]
      : []),
    ...(uncordons ? [/^Uncordon each batch before the next\.$/] : []),
  ];
});

function hasGate({ plan, timeline: { steps } }: World, gate: Gate): boolean {
  if (everyStep(plan.steps).some(({ kind, gates }) => kind !== 'action' && gates.includes(gate))) return true;
  return betweenAll(steps, steps.some(stops) ? stops : drains, ({ step }) => step.gates.includes(gate));
}

const FOR_ANY_CAUSE = 'Remove one of the causes, or announce the downtime.';
const NOTHING_TO_ADD = `The usual precautions are in place. ${FOR_ANY_CAUSE}`;

/** A practice is recognized in a sentence of its own, and a wait by the `(gate: NAME, ...)` at the end of its sentence. */
export function withoutFollowedAdvice(advice: string, phase: World, impacts: readonly Impact[]): string {
  if (advice === '') return FOR_ANY_CAUSE;
  const world = phase.whole ?? phase;
  function isFollowed(written: string): boolean {
    const sentence = written.replaceAll(/\s+/g, ' ').trim();
    if (isPresent(sentence, world, impacts)) return true;
    const gates = /\(gate: ([a-z, -]+)\)\.$/.exec(sentence)?.[1]!.split(', ') as Gate[] | undefined;
    return gates ? gates.every((gate) => hasGate(world, gate)) : practicesOf(world).some((practice) => practice.test(sentence));
  }
  const rest = advice
    .split(/(?<=\.\s)(?=[A-Z])/)
    .filter((sentence) => !isFollowed(sentence))
    .join('')
    .replace(/ $/, '');
  return rest === '' ? NOTHING_TO_ADD : withoutLeadingOr(rest);
}
