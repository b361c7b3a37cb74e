/** What a simulated step does to its nodes, and what a gate sees of them. */
import { stopsPods, upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { isHealthCheck } from '../../../engine/judge/facts/ignored-checks.js';
import { observationOf, partsOfStep } from '../../../input/runbooks/paths/effects.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { hasTrait } from '../../../model/actions.js';
import { callsOf, declaresStop } from '../../../model/effects.js';
import { pollsApi } from '../../../model/gate-command.js';
import { findNode } from '../../../model/inventory.js';
import { placeOf, samePlace } from '../../../model/place.js';
import type { ActionStep, Gate } from '../../../model/plan.js';
import type { NodeEffect, Observation, Part, StepPart } from '../../../model/procedure.js';
import type { StepDraft } from '../../../model/step-document.js';
import { definedFields } from '../../../model/values.js';
import { disrupts, type Turn } from './turns.js';
import type { Visit } from './visits.js';

export const returnsAtOnce = ({ step }: Turn): boolean => step.action === 'reboot' && (step.async ?? step.unawaited) === true;

/** Whether a step gives pods or clients to its nodes again. */
export const reopens = ({ step: { action, operation = 'enable' } }: Turn): boolean =>
  action === 'uncordon' || (action === 'lb-member' && operation === 'enable');

/** An installer, and the API of an operating system, wait for what they restart. */
export function checksItself({ inventory, work: { step } }: Visit): boolean {
  const usesNodeApi = platformOf(inventory)?.commands?.nodeApi !== undefined && !step.async;
  return step.installer !== undefined || step.awaitsEtcdMember === true || step.unwritten === true || usesNodeApi;
}

export const mayBreakNode = (step: ActionStep): boolean => hasTrait(step.action, 'bootsHost') || upgradesKubelet(step);

/** A person sees a node that does not return, except inside a loop of the shell. The steps of a YAML plan end when their node has. */
function isUnattended(visit: Visit): boolean {
  const { outline, isProse } = visit.plan;
  const isInLoop = outline?.loops.some(({ steps }) => steps.some((at) => samePlace(at, visit.work.step.at)));
  return outline !== undefined && (!isProse || isInLoop === true) && !checksItself(visit);
}

/** Undefined if the readers' table has the effects. They know less about a step than the simulation does. */
function resolvedEffects({ step, nodes }: Turn): NodeEffect[] | undefined {
  const { action, operation } = step;
  if (step.fault) return ['other'];
  if (action === 'evict' && nodes.length > 0) return ['evict'];
  if (callsOf(step).some(({ effect }) => effect.kind === 'delete-nodes')) return ['retire'];
  if (hasTrait(action, 'discardsHost')) return ['shutdown', 'retire'];
  if (stopsPods({ step })) return [action === 'shutdown' || operation === 'stop' ? 'shutdown' : 'reboot'];
  return upgradesKubelet(step) ? ['install-kubelet', 'restart-kubelet'] : undefined;
}

/** The only node that a command on the operator's machine names, also as a part of a name such as `worker-1-bmc`. */
export function mentionedNode({ inventory, work: { step } }: Visit): string | undefined {
  const beginnings = (word: string): string[] => [
    word,
    ...[...word.matchAll(/[.-]/g)].map(({ index }) => word.slice(0, index)).toReversed(),
  ];
  const words = step.command?.match(/[\w.-]+/g) ?? [];
  const names = new Set(words.flatMap((word) => beginnings(word).find((name) => findNode(inventory, name)) ?? []));
  return names.size === 1 ? [...names][0] : undefined;
}

function writtenParts(visit: Visit, host: string | undefined): Part[] {
  const { work: turn } = visit;
  const { step } = turn;
  const { action, component, operation, command, affects } = step;
  const at = placeOf(step, 'action');
  const stepOf = (effect: NodeEffect): StepPart => ({ kind: 'step', effect, node: host, at, canFail: false });
  const resolved = resolvedEffects(turn);
  if (resolved) return resolved.map(stepOf);
  const declared = affects && (declaresStop(step) ? affects : {});
  const draft = { action, ...definedFields({ component, operation, command, affects: declared }) } as StepDraft;
  const parts = partsOfStep(draft, { at, host, mentioned: host === undefined ? mentionedNode(visit) : undefined, canFail: false });
  if (parts.some(({ kind }) => kind === 'step')) return parts;
  const isWork = host !== undefined && !hasTrait(action, 'preparatory') && !hasTrait(action, 'targetsPoolMember');
  return [stepOf(isWork ? 'change' : 'other'), ...parts];
}

/** The reader of all paths judges the waits after a restart of the kubelet, and after unknown work. */
function needsNoCheck(visit: Visit): boolean {
  const { plan, work } = visit;
  if (returnsAtOnce(work)) return false;
  return !isUnattended(visit) || !(mayBreakNode(work.step) || (work.step.action === 'run' && !plan.procedure));
}

/** `nodes` stand for all those of the work. */
export function partsOfTurn(visit: Visit, nodes: readonly string[]): Part[] {
  const { plan, work } = visit;
  const [host] = nodes;
  const isAwaited = !returnsAtOnce(work) && (plan.procedure !== undefined || hasTrait(work.step.action, 'bootsHost'));
  const isDisruptive = disrupts(work.step);
  const resolved = (part: StepPart): StepPart => ({
    ...part,
    nodes,
    disrupts: isDisruptive && part.effect !== 'retire' && part.effect !== 'install-kubelet',
    reopens: reopens(work),
  });
  return writtenParts(visit, host).map((part) => {
    if (part.kind !== 'step') return part;
    const own = { ...part, isAwaited, needsNoCheck: needsNoCheck(visit) };
    return host !== undefined && part.node === host ? resolved(own) : own;
  });
}

export function observationOfGate(gate: Gate): Observation {
  if (isHealthCheck(gate)) return 'member';
  const observed = observationOf(gate);
  return observed === 'unknown' && typeof gate === 'object' && pollsApi(gate.command) ? 'any-member' : observed;
}
