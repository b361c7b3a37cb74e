/** Rebuilds what is missing or stale, so that a lab, an oracle or a benchmark measures the current source. */
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { withLock } from './lock.js';
import { BUILD_LOCK, rebuildIfStale, regenerateIfStale } from './rebuild.js';

mkdirSync(dirname(BUILD_LOCK), { recursive: true });
await withLock(BUILD_LOCK, async () => {
  await regenerateIfStale();
  await rebuildIfStale(new Set(['all']));
});
