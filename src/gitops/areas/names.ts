/** Recognizes the parts on which a whole cluster relies, by the names of their charts, images, namespaces and API groups. */
import type { AddonSupportSpec } from '../../generated/documents.js';
import { isRepository } from '../../kubernetes/addon-images.js';
import { splitImage } from '../../kubernetes/image-tags.js';
import { networkPlugins } from '../../kubernetes/network-plugins.js';
import { fromPlatforms, setupApiGroups } from '../../kubernetes/platforms/names.js';
import { BUILT_IN_TABLES } from '../../kubernetes/versions/tables.js';
import { lazy, memoizeRecent } from '../../model/memoize.js';
import { regexWith } from '../../model/regex.js';
import { registered } from '../../model/registry.js';

/** What a part does for its cluster. Everything without an area is an application. */
export type Area = NonNullable<AddonSupportSpec['area']>;

/** How parts without a table are commonly named. The project's own list. */
const WORDS: Readonly<Record<Area, RegExp>> = {
  nodes: /kubelet|containerd|cri-?o|device-plugin|gpu-operator|node-(?:feature|problem|termination)|sysctl|spegel/,
  'control-plane': /kube-(?:apiserver|scheduler|controller-manager)|etcd|cloud-(?:controller|provider)|konnectivity/,
  dns: /(?:core|kube-|local-?|external-)dns|dns-(?:autoscaler|node-cache)|k8s[-_]gateway/,
  network: /cni|kube-proxy|multus|whereabouts|bgp|load-?balancer/,
  ingress: /ingress-?(?:controller|gateway)|gateway-(?:api|controller|fabric)|kong|apisix|emissary/,
  storage: /csi|provisioner|snapshotter|openebs|topolvm|linstor|piraeus|portworx|trident|nfs-server/,
  admission: /admission-(?:controller|webhook)|policy-controller|kubewarden/,
  maintenance: /system-upgrade|node-maintenance|draino|reboot/,
};

const tables = (): readonly AddonSupportSpec[] => BUILT_IN_TABLES.of('AddonSupport');

/** Platforms declare their nodes in these groups. */
const platformGroups = lazy(() => [
  ...setupApiGroups(),
  ...fromPlatforms(({ controller }) => controller?.group),
  ...fromPlatforms(({ healthCheckGroup }) => healthCheckGroup),
  ...fromPlatforms(({ configurationKinds = [] }) => configurationKinds.map(({ group }) => group)),
]);

function registeredNames(area: Area): string[] {
  const ofTables = tables().flatMap((table) => (table.area === area ? (table.components ?? []) : []));
  const ofSubjects = registered('subjects').flatMap(({ infrastructure }) => infrastructure?.[area] ?? []);
  const ofNetwork = area === 'network' ? networkPlugins().flatMap(({ agents }) => agents) : [];
  return [...ofTables, ...ofSubjects, ...ofNetwork];
}

const patterns = lazy(() =>
  (Object.keys(WORDS) as Area[]).map((area) => ({
    area,
    pattern: regexWith('i')`(?<![a-z])${[WORDS[area], ...registeredNames(area)]}(?![a-z])`,
  })),
);

/** The area of a part that a text names as a whole word. */
export const areaNamedIn = (text: string): Area | undefined => patterns().find(({ pattern }) => pattern.test(text))?.area;

/** Both sides of a change ask for each image of a cluster. The limit bounds the memory. */
const tablesOfRepository = memoizeRecent(
  (repository) =>
    tables().filter(({ images, otherImages = [] }) => [...images, ...otherImages].some((name) => isRepository(repository, name))),
  10_000,
);

const tableOfImage = (image: string): AddonSupportSpec | undefined => tablesOfRepository(splitImage(image).repository)[0];

export const areaOfImage = (image: string): Area | undefined => tableOfImage(image)?.area ?? areaNamedIn(splitImage(image).repository);

/** Whether a table knows the image, and gives its add-on no area. */
export function isApplicationImage(image: string): boolean {
  const table = tableOfImage(image);
  return table !== undefined && table.area === undefined;
}

/** Undefined if nothing is known about the API group. */
export function areaOfGroup(group: string): Area | 'application' | undefined {
  const includes = (parent: string): boolean => `.${group}`.endsWith(`.${parent}`);
  const table = tables().find(({ apiGroups }) => apiGroups?.some(includes));
  if (table) return table.area ?? 'application';
  const isOfPlatform = platformGroups().some(includes) || registered('platforms').some(({ name }) => group.startsWith(`${name}.`));
  return isOfPlatform ? 'nodes' : areaNamedIn(group);
}
