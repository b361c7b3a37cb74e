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
function isLocked(content: Json): boolean {
  const lock = textAt(content, LOCK) ?? '';
  const holders = lock.split('"nodeID"').length - 1;
  const limit = Number(/"maxOwners": *(\d+)/.exec(lock)?.[1] ?? 1);
  return holders > 0 && holders >= limit;
}

const LOCKED: ResourceRequest = { group: 'apps', kind: 'DaemonSet', paths: [LOCK], when: isLocked };

function lockOn(inventory: Inventory, _nodes: readonly string[], earlier: readonly ActionStep[]): Lock | undefined {
  const locked = resourcesOf(inventory, LOCKED).find(({ content }) => isLocked(content));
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
