/** Checks the version that the user wants to upgrade to. */
import { compareMinors, compareVersions, parseVersion } from '../../kubernetes/versions.js';
import { hasPatchVersion, isManaged, upgradePath } from './upgrade-path.js';
import { isControlPlaneNode } from '../../model/inventory.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { VersionedCluster } from './current-version.js';

/** More than Kubernetes releases in a decade. */
const MAX_MINORS = 40;

/** The path to `wanted`, or to the next minor. Throws a CommandError unless that is an upgrade. */
export function pathTo({ inventory, current: { version: from } }: VersionedCluster, wanted: string | undefined): string[] {
  const target = parseVersion(wanted ?? `${from.major}.${from.minor + 1}`);
  if (!target || compareMinors(target, from) > MAX_MINORS)
    throw new CommandError(`${quoted(wanted!)} is not a version of Kubernetes`, `write it like ${from.major}.${from.minor + 1}`);
  if ((hasPatchVersion(target) ? compareVersions(target, from) : compareMinors(target, from)) < 0)
    throw new CommandError(`${target.text} is older than ${from.text}, which the cluster runs`, 'lint checks a plan that downgrades');
  const path = upgradePath(inventory, from, target);
  // A cluster may be ahead of the newest known patch of its own minor.
  const isBehind = compareVersions(parseVersion(path.at(-1)!)!, from) < 0;
  return isBehind ? [from.text.replace(/^v/, '')] : path;
}

/** The version that `waves --to` installs. Throws a CommandError unless one order of the selected nodes can reach it. */
export function versionOfWaves(
  cluster: VersionedCluster,
  wanted: string,
  nodes: readonly string[],
  controlPlane?: 'first' | 'only',
): string {
  const { inventory } = cluster;
  const from = cluster.current.version;
  const path = pathTo(cluster, wanted);
  if (path.length > 1) throw new CommandError('an upgrade cannot skip a minor version', `begin with --to ${path[0]}`);
  const platform = platformOf(inventory);
  if (platform?.commands?.upgradesAtOnce && !platform.isManaged)
    throw new CommandError(
      `${platform.title} upgrades Kubernetes on all nodes with one command`,
      `check it with premortem upgradable ${wanted}`,
    );
  const hasServers = nodes.some((name) => isControlPlaneNode(inventory, name));
  if (platform?.bundlesKubelet && (controlPlane === 'only' || (controlPlane && !hasServers)))
    throw new CommandError(
      `${platform.title} upgrades the control plane together with its kubelets`,
      'select its nodes instead of --control-plane',
    );
  const upgradesControlPlane = isManaged(inventory) || hasServers || controlPlane !== undefined;
  if (!upgradesControlPlane && compareMinors(parseVersion(path[0]!)!, from) > 0)
    throw new CommandError(
      `the selected kubelets would be newer than the control plane, which runs ${from.text}`,
      'upgrade the control plane first, or select its nodes too',
    );
  return path[0]!;
}
