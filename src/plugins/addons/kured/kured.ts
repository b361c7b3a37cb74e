/**
 * kured reboots a node that has the file reboot-required, once it gets the lock in an annotation of its DaemonSet (kubereboot/kured,
 * "Disabling Reboots" and "Manual Unlock"). Its reboots are not simulated.
 */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import type { Lock } from '../../../kubernetes/work-controllers.js';
import { callsOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep } from '../../../model/plan.js';
import { placeOfPath, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { type Json, textAt } from '../../../model/values.js';

const ANNOTATION = 'weave.works/kured-node-lock';
const LOCK = `metadata.annotations[${ANNOTATION}]`;

/** With a concurrency above one, the annotation stays, and lists the holders and their limit (`pkg/daemonsetlock/daemonsetlock.go`). */
function isLocked(content: Json, now = Number.NaN): boolean {
  const lock = textAt(content, LOCK) ?? '';
  // A TTL is in nanoseconds, and zero means none (kubereboot/kured `pkg/daemonsetlock/daemonsetlock.go`, ttlExpired).
  const expiring = [...lock.matchAll(/"created": *"([^"]+)", *"TTL": *([1-9]\d*)/g)];
  const expired = expiring.filter(([, created, ttl]) => Date.parse(created!) + Number(ttl) / 1e6 <= now);
  const holders = lock.split('"nodeID"').length - 1 - expired.length;
  const limit = Number(/"maxOwners": *(\d+)/.exec(lock)?.[1] ?? 1);
  return holders > 0 && holders >= limit;
}

const LOCKED: ResourceRequest = { group: 'apps', kind: 'DaemonSet', paths: [LOCK], when: (content) => isLocked(content) };

function lockOn(inventory: Inventory, _nodes: readonly string[], earlier: readonly ActionStep[], start: number): Lock | undefined {
  const locked = resourcesOf(inventory, LOCKED).find(({ content }) => isLocked(content, start));
  if (!locked || earlier.some(({ command }) => command?.includes(`${ANNOTATION}-`))) return undefined;
  return { text: `its lock is held (${ANNOTATION})`, place: placeOfPath(locked, LOCK) };
}

export const kured: Addon = {
  name: 'kured',
  requests: [LOCKED],
  workController: {
    name: 'kured',
    image: '/kured',
    isAskedBy: (step) => callsOf(step).some(({ tags }) => tags?.includes('requests-reboot')),
    lockOn,
  },
  detect: () => [],
};
