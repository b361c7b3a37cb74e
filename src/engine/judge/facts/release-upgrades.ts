import type { ReleaseUpgrade } from '../../../kubernetes/bundles/changes.js';
import { osReleaseOf, platformInPlan } from '../../../kubernetes/platforms/detect.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../relation.js';
import { versionHistory } from './version-history.js';

/** The first batch that installs each new release of a distribution on the control plane, or of its operating system on any node. */
export function releaseUpgrades(world: World): ReadonlyMap<TimelineStep, ReleaseUpgrade> {
  const { inventory, timeline } = world.whole ?? world;
  const upgrades = new Map<TimelineStep, ReleaseUpgrade>();
  const platform = platformInPlan(inventory, timeline.steps);
  if (!platform?.bundlesKubelet && !platform?.hasEtcdInOs) return upgrades;
  const history = versionHistory(world);
  let from = (platform.bundlesKubelet ? history[0]?.before : osReleaseOf(inventory)) ?? '';
  for (const { execution, after } of history) {
    const to = platform.bundlesKubelet ? after : (execution.step.osRelease ?? from);
    if (to !== from) upgrades.set(execution, { platform, from, to, inventory, followsAnother: upgrades.size > 0 });
    from = to;
  }
  return upgrades;
}
