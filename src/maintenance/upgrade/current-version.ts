/** The version that an upgrade starts from, if the input lacks that of the API server. */
import { compareMinors, compareVersions, parseVersion, type Version } from '../../kubernetes/versions.js';
import { clusterVersion, hasPatchVersion } from './upgrade-path.js';
import { type Inventory, isControlPlane } from '../../model/inventory.js';
import { basisOf, type Place, placeOf } from '../../model/place.js';
import type { VersionSource } from '../../model/readiness.js';
import type { Fragment } from '../../input/read/fragment.js';
import { CommandError, quoted } from '../../model/command-error.js';
import { readFiles } from '../linter.js';
import type { Cluster } from '../cluster.js';

export interface CurrentVersion {
  readonly version: Version;
  readonly source: VersionSource;
  readonly place: Place;
}

/** A cluster whose inventory has a version. */
export interface VersionedCluster extends Cluster {
  readonly current: CurrentVersion;
}

/** The oldest, because an upgrade from there passes through the versions of the others. */
function kubeletVersion({ nodes }: Inventory): CurrentVersion | undefined {
  const found = nodes.filter(isControlPlane).flatMap((node): CurrentVersion[] => {
    const version = parseVersion(node.kubeletVersion ?? '');
    return version ? [{ version, source: 'kubelet', place: placeOf(node, 'kubeletVersion') }] : [];
  });
  return found.sort((a, b) => compareVersions(a.version, b.version))[0];
}

function knownVersion(inventory: Inventory): CurrentVersion | undefined {
  const version = clusterVersion(inventory);
  if (!version) return undefined;
  const stated: CurrentVersion = { version, source: 'input', place: placeOf(inventory) };
  if (basisOf(inventory, 'kubernetesVersion') === 'given') return stated;
  const { controlPlane } = inventory;
  if (controlPlane?.apiserver?.version === undefined) return { ...kubeletVersion(inventory)!, version, source: 'server-node' };
  const place = placeOf(controlPlane, 'apiserver/version');
  return place.pointer.endsWith('/image') ? { version, source: 'pod-image', place } : stated;
}

/** A version without a patch agrees with every patch of its minor. */
const agree = (a: Version, b: Version): boolean =>
  (hasPatchVersion(a) && hasPatchVersion(b) ? compareVersions(a, b) : compareMinors(a, b)) === 0;

function currentVersion(inventory: Inventory, option: string | undefined): CurrentVersion {
  const given = option === undefined ? undefined : parseVersion(option);
  if (option !== undefined && given?.major !== 1)
    throw new CommandError(`--from takes a version of Kubernetes such as 1.34.3, not ${quoted(option)}`);
  const known = knownVersion(inventory);
  if (known && given && !agree(known.version, given))
    throw new CommandError(
      `--from ${given.text} contradicts the input, in which the API server runs ${known.version.text}`,
      'remove --from',
    );
  const current = known ?? (given ? { version: given, source: 'option', place: placeOf(inventory) } : kubeletVersion(inventory));
  if (current) return current;
  throw new CommandError(
    'the input has no version of the API server or of a control-plane node',
    `add --from VERSION with the server version that kubectl version prints${inventory.isCollected ? '' : ', or run premortem collect'}`,
  );
}

/** `option` is the value of `--from`. Throws a CommandError if that is invalid or contradicts the input, or if there is no version. */
export function withCurrentVersion(cluster: Cluster, option: string | undefined): VersionedCluster {
  const { context, inventory } = cluster;
  const current = currentVersion(inventory, option);
  if (clusterVersion(inventory)) return { ...cluster, current };
  // The version becomes a fact of the files, because fixes and scripts are checked by reading the files again.
  const kubernetesVersion = { value: current.version.text, place: current.place };
  const overlay = (fragments: readonly Fragment[]): Fragment[] => fragments.map((fragment) => ({ ...fragment, kubernetesVersion }));
  const parsed = cluster.files.parsed.map((one) => (inventory.files.includes(one.file) ? { ...one, overlay } : one));
  const files = readFiles(context, parsed);
  return {
    ...cluster,
    context: { ...context, inputs: { ...context.inputs, parsed } },
    files,
    inventory: files.read.inventories[cluster.files.read.inventories.indexOf(inventory)]!,
    current,
  };
}
