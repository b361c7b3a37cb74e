import type { Batch } from '../plan/batches.js';

/** Nodes that were drained and are still cordoned, so they have no evictable pods. */
export interface DrainedNodes {
  readonly add: (batch: Batch) => void;
  readonly remove: (batch: Batch) => void;
  readonly hasBatch: (batch: Batch) => boolean;
  readonly has: (host: string) => boolean;
}

export const batchKey = ({ names, count }: Batch): string => `${names.join()} ${count}`;

/** Whole batches are recorded too, because a large batch names only its first nodes. */
export function drainedNodes(): DrainedNodes {
  const names = new Set<string>();
  const batches = new Set<string>();
  return {
    add(batch) {
      for (const name of batch.names) names.add(name);
      batches.add(batchKey(batch));
    },
    remove(batch) {
      for (const name of batch.names) names.delete(name);
      batches.delete(batchKey(batch));
    },
    has: (host) => names.has(host),
    hasBatch: (batch) => batches.has(batchKey(batch)) || (batch.named && batch.names.every((name) => names.has(name))),
  };
}
