import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { emptiesNodes } from './empties-nodes.js';
import { coversName } from './targets.js';
import { type Running, type VersionSnapshot, versionSnapshots } from './upgrades.js';

/** The version of the API server on a host; undefined if it has none. */
export const apiserverOn = (host: string, { running }: VersionSnapshot): string | undefined =>
  running.find(({ component, of }) => component === 'kube-apiserver' && of === host)?.version;

/** Whether the first version is known, and has at least the minor version of the second. */
export const hasCaughtUp = (server: string | undefined, version: string): boolean =>
  server !== undefined && compareMinors(parseVersion(server)!, parseVersion(version)!) >= 0;

/** Whether the host of an instance is drained before `upgrade`, and stays so until its own API server is no older than the instance. */
export function isDrainedUntilServed(
  { of: host, version }: Running,
  upgrade: TimelineStep,
  inventory: Inventory,
  steps: readonly TimelineStep[],
): boolean {
  const snapshots = versionSnapshots(inventory, steps);
  const sinceUpgrade = snapshots.slice(snapshots.findIndex(({ execution }) => execution === upgrade));
  const served = sinceUpgrade.find((snapshot) => hasCaughtUp(apiserverOn(host, snapshot), version))?.execution;
  if (!served) return false;
  const onHost = steps.filter((one) => emptiesNodes(one.step) !== undefined && coversName(one, inventory)(host));
  const drain = onHost.findLast(({ step, to }) => emptiesNodes(step) && to <= upgrade.from);
  if (!drain) return false;
  const later = onHost.slice(onHost.indexOf(drain) + 1);
  return later.every(({ step, from }) => emptiesNodes(step) || from >= served.to);
}
