import type { Finding } from '../../../model/finding.js';
import type { ActionStep } from '../../../model/plan.js';
import { releasedCommand } from '../../../model/stand-ins.js';
import type { Timeline } from '../../../model/timeline.js';
import { identityIn } from './fingerprint.js';

/**
 * A finding's identity with each step id replaced by the step's action and targets, so that it survives renaming a step. Undefined if the
 * finding is about no step.
 */
export function similarityKey(finding: Finding, timelines: readonly Timeline[]): string | undefined {
  const { plan, cluster, steps = [] } = finding;
  const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
  if (!timeline || steps.length === 0) return undefined;
  const does = new Map<string, string>();
  for (const { id, step } of timeline.steps) {
    const words = stepSignature(step);
    does.set(id, words);
    does.set(step.id, words);
  }
  if (!steps.some((id) => does.has(id))) return undefined;
  return identityIn(finding, (word) => does.get(word) ?? word);
}

/** A step's action and targets. Its other settings can change without making a finding new. */
export function stepSignature(step: ActionStep): string {
  const { action, nodes, component, workload, manifest, loadBalancer, member, operation, pods, command } = step;
  return JSON.stringify([
    action,
    nodes,
    component,
    workload,
    manifest,
    loadBalancer,
    member,
    operation,
    pods,
    command && releasedCommand(command),
  ]);
}
