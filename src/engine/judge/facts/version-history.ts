import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../relation.js';
import { upgradedComponents } from './upgrades.js';

/** A step with the newest API server version before and after it; empty if unknown. */
export interface VersionedStep {
  readonly execution: TimelineStep;
  readonly before: string;
  readonly after: string;
  readonly changesMinor: boolean;
}

/** The steps of the whole plan, each with its first batch. */
export function versionHistory(world: World): VersionedStep[] {
  const { inventory, timeline } = world.whole ?? world;
  const seen = new Set<TimelineStep['step']>();
  let after = inventory.kubernetesVersion ?? inventory.nodes[0]?.kubeletVersion ?? '';
  return timeline.steps.flatMap((execution) => {
    const before = after;
    if (execution.action === 'upgrade' && upgradedComponents(execution, inventory).includes('kube-apiserver'))
      after = execution.step.to ?? before;
    if (seen.has(execution.step) && after === before) return [];
    seen.add(execution.step);
    const [from, to] = [before, after].map((version) => parseVersion(version));
    return { execution, before, after, changesMinor: !!to && (!from || compareMinors(from, to) !== 0) };
  });
}

/** The first step that changes the minor version, unless it lies in another part of the plan. */
export function firstMinorUpgrade(world: World): TimelineStep | undefined {
  const execution = versionHistory(world).find(({ changesMinor }) => changesMinor)?.execution;
  return execution && world.timeline.steps.includes(execution) ? execution : undefined;
}
