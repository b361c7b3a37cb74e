import { sumOf } from '../../model/collections.js';
import { list, plural } from '../../model/list.js';
import type { TimelineStep } from '../../model/timeline.js';

const MAX_NAMED = 2;

/** What the batches of one step do, and where: `reboot worker-1`, `drain 6 nodes`, `restart kubelet on cp-1`, `run apt-get on cp-1`. */
export function stepLabel(batches: readonly TimelineStep[]): string {
  const { action, step } = batches[0]!;
  const count = sumOf(batches, ({ nodeCount }) => nodeCount);
  const names = batches.flatMap(({ nodes }) => nodes);
  const where = count === 0 ? undefined : count <= MAX_NAMED && names.length === count ? list(names) : plural(count, 'node');
  const program = step.command?.split(/\s+/).find((word) => /^(?!sudo$)[\w./][\w./-]*$/.test(word));
  const object = action === 'run' ? program?.split('/').at(-1) : (step.workload ?? step.component ?? step.pods?.[0]);
  return [action, object, where && (object ? `on ${where}` : where)].filter(Boolean).join(' ');
}
