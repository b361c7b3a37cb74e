/** What a bump of a distribution brings with it. */
import { describeChanges, type ReleaseUpgrade } from '../../kubernetes/bundles/changes.js';
import { bundledHazards } from '../../kubernetes/bundles/hazards.js';
import { osReleaseOf, platformNamed, platformOfVersion } from '../../kubernetes/platforms/detect.js';
import type { Finding } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { Bump } from './find.js';
import { BUMP_LABEL } from './plan.js';

function releaseUpgradeOf(bump: Bump): ReleaseUpgrade | undefined {
  const { product, distribution = product, scope, previous, version, snapshot, newImage } = bump;
  const platform = distribution === undefined ? platformOfVersion(version) : platformNamed(distribution);
  const inventory = snapshot?.inventory;
  const from = (inventory && (scope === 'os' ? osReleaseOf(inventory) : inventory.kubernetesVersion)) ?? previous;
  return platform && newImage === undefined && from !== undefined ? { platform, from, to: version, inventory } : undefined;
}

export function bundleRemarks(bump: Bump): string[] {
  const upgrade = releaseUpgradeOf(bump);
  const text = upgrade && describeChanges(upgrade);
  return text ? [`${text}.`] : [];
}

/** Several declarations often name the same release, so a hazard stands at the first one of its cluster. */
export function checkBundles(bumps: readonly Bump[]): Finding[] {
  const findings = new Map<string, Finding>();
  for (const bump of bumps) {
    const upgrade = releaseUpgradeOf(bump);
    for (const { component, id, message, severity, remedy } of upgrade ? bundledHazards(upgrade) : []) {
      const key = `${bump.clusterName} ${component} ${id}`;
      if (findings.has(key) || (bump.scope === 'nodes' && component !== 'containerd')) continue;
      const text = identified(message, 'bump/bundled', component, id);
      findings.set(key, {
        ...problem('manifest/bundled-component', bump.place, text, BUMP_LABEL, severity),
        remediation: remedy,
        cluster: bump.clusterName,
      });
    }
  }
  return [...findings.values()];
}
