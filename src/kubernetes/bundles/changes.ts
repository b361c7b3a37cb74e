/** The components that a new release of a distribution replaces in a cluster. */
import type { Inventory, Workload } from '../../model/inventory.js';
import { lookUp } from '../../model/values.js';
import { type RunningAddon, runningAddons } from '../installed-addons.js';
import type { Platform } from '../platforms/platform.js';
import { addonsNamed } from '../versions/addons.js';
import { type Bundle, compareReleases, findBundle } from '../versions/bundles.js';
import { type VersionTables, versionTablesOf } from '../versions/tables.js';

export interface ReleaseUpgrade {
  readonly platform: Platform;
  readonly from: string;
  readonly to: string;
  readonly inventory: Inventory | undefined;
  /** An earlier step has replaced the versions that the inventory shows. */
  readonly followsAnother?: boolean;
}

export interface BundledChange {
  readonly component: string;
  readonly title: string;
  readonly from: string;
  readonly to: string;
  /** Whether the input shows that the cluster runs the component. */
  readonly isSeen: boolean;
}

export const tablesFor = ({ inventory }: ReleaseUpgrade): VersionTables => versionTablesOf(inventory ?? {});

const targetBundle = (upgrade: ReleaseUpgrade): Bundle | undefined =>
  findBundle(tablesFor(upgrade), upgrade.platform.name, upgrade.to, 'newest');

const runningBundle = (upgrade: ReleaseUpgrade): Bundle | undefined =>
  findBundle(tablesFor(upgrade), upgrade.platform.name, upgrade.from, 'oldest');

/** The version of etcd before the upgrade, which an embedded etcd shows in no object. */
export const bundledEtcd = (upgrade: ReleaseUpgrade): string | undefined =>
  upgrade.inventory?.etcd?.topology === 'stacked' ? runningBundle(upgrade)?.components['etcd'] : undefined;

/** A team may disable the distribution's add-on, and install the same program by itself. */
function isBundledAddon({ bundledImagePart }: Platform, { object }: RunningAddon): boolean {
  const { namespace, images = [] } = object as Partial<Workload>;
  return bundledImagePart !== undefined && namespace === 'kube-system' && images.some((image) => image.includes(bundledImagePart));
}

const isSameMinor = (a = '', b = ''): boolean => /\d+\.\d+/.exec(a)?.[0] === /\d+\.\d+/.exec(b)?.[0];

/** The version that replaces a bundled add-on. Undefined if the add-on seems to be pinned, or the tables lack the target's minor version. */
export function arrivingVersion(upgrade: ReleaseUpgrade, running: RunningAddon): string | undefined {
  if (!isBundledAddon(upgrade.platform, running)) return undefined;
  const versionIn = (bundle: Bundle | undefined): string | undefined =>
    Object.entries(bundle?.components ?? {}).find(([name]) => addonsNamed(tablesFor(upgrade), name).includes(running.addon))?.[1];
  const target = targetBundle(upgrade);
  return isSameMinor(versionIn(runningBundle(upgrade)), running.version) && isSameMinor(target?.release, upgrade.to)
    ? versionIn(target)
    : undefined;
}

/** One entry for each instance, which may hold its version. Undefined if the input does not show whether the component runs. */
function instancesOf(component: string, platform: Platform, inventory: Inventory): (string | undefined)[] | undefined {
  const { etcd, dns, nodes, unsaid } = inventory;
  switch (component) {
    case 'etcd':
      return etcd && (etcd.topology === 'external' ? [] : [etcd.version, ...(etcd.members ?? []).map(({ version }) => version)]);
    case 'coredns':
      return dns && [dns.version];
    case 'containerd':
      return nodes.map((node) => node.containerRuntimeVersion ?? component).filter((runtime) => runtime.startsWith(component));
    default: {
      const addons = addonsNamed(versionTablesOf(inventory), component);
      const running = runningAddons(inventory).filter((one) => addons.includes(one.addon) && isBundledAddon(platform, one));
      return unsaid?.has('workloads') ? undefined : running.map(({ version }) => version);
    }
  }
}

export function bundledChanges(upgrade: ReleaseUpgrade): BundledChange[] {
  const { platform, inventory, followsAnother } = upgrade;
  const tables = tablesFor(upgrade);
  const before = runningBundle(upgrade)?.components ?? {};
  return Object.entries(targetBundle(upgrade)?.components ?? {}).flatMap(([component, to]) => {
    const instances = inventory && instancesOf(component, platform, inventory);
    const [observed] = (instances ?? []).flatMap((text = '') => /\d+\.\d+\.\d+/.exec(text) ?? []).sort(compareReleases);
    const bundled = lookUp(before, component);
    const from = (followsAnother ? undefined : observed) ?? bundled;
    if (instances?.length === 0 || from === undefined || from === to || bundled === to) return [];
    const isPinnedAhead = compareReleases(from, to) > 0 && compareReleases(bundled ?? to, to) <= 0;
    const title = addonsNamed(tables, component)[0]?.name ?? component.replace('coredns', 'CoreDNS');
    return isPinnedAhead ? [] : { component, title, from, to, isSeen: instances !== undefined };
  });
}

/** The subject of a sentence about what the target brings. */
export function describeRelease(upgrade: ReleaseUpgrade): string {
  const bundle = targetBundle(upgrade);
  return `${upgrade.platform.title} ${upgrade.to}${bundle?.isExact === false ? `, judged by the known release ${bundle.release},` : ''}`;
}

/** Undefined if no component is known to change. */
export function describeChanges(upgrade: ReleaseUpgrade): string | undefined {
  const changes = bundledChanges(upgrade).map(({ title, from, to }) => `${title} ${from} to ${to}`);
  return changes.length === 0 ? undefined : `${describeRelease(upgrade)} changes what it bundles: ${changes.join(', ')}`;
}
