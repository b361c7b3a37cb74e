/** Derives what `upgradable` may call ok, and what the rules could not see. */
import type { Rule } from '../../engine/judge/rule/rule.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { rewritesOfUpgrade } from '../../kubernetes/settings/rewrites.js';
import { parseVersion } from '../../kubernetes/versions.js';
import { findBundle } from '../../kubernetes/versions/bundles.js';
import { versionTablesOf } from '../../kubernetes/versions/tables.js';
import { isManaged, replacesRuntime } from './upgrade-path.js';
import type { ClusterObject } from '../../model/cluster-object.js';
import { type Finding, NODE_IMAGE } from '../../model/finding.js';
import type { Inventory, Node } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import { matches } from '../../model/suppression.js';

/** The rules of each topic. */
export const TOPICS = {
  'version skew': [
    'control-plane/outside-skew',
    'kube-proxy/outside-skew',
    'kubelet/too-old-for-apiserver',
    'kubelet/newer-than-apiserver',
    'control-plane/controllers-newer',
  ],
  'removed APIs': ['upgrade/api-removed'],
  flags: ['upgrade/flag-removed', 'upgrade/admission-plugin-gone', 'upgrade/in-tree-cloud-provider'],
  'settings changed by hand': ['upgrade/setting-reverted'],
  'feature gates': ['upgrade/feature-gate-removed', 'upgrade/feature-gate-locked', 'upgrade/feature-gate-needs-another'],
  etcd: ['etcd/*', 'upgrade/bundled-component'],
  'container runtimes': ['upgrade/dockershim-gone', 'upgrade/runtime-too-old', 'kubelet/cgroup-v1-refused'],
  'volume types': ['upgrade/volume-type-gone'],
  'node labels and taints': ['upgrade/removed-label', 'upgrade/taint-added'],
  'known regressions': [
    'upgrade/regression',
    'upgrade/unfixed-regression',
    'upgrade/statefulsets-rolled',
    'kube-proxy/host-nftables-newer',
    'dns/corefile-replaced',
  ],
  webhooks: ['upgrade/webhook-sees-evictions', 'upgrade/webhook-sees-startup'],
} satisfies Record<string, readonly string[]>;

type Topic = keyof typeof TOPICS;

/** A fact whose absence no rule reports, because the rules then have no row to test. */
export interface Gap {
  readonly text: string;
  readonly remedy: string;
  readonly topics: readonly Topic[];
  /** The rule under which the configuration can accept the gap. */
  readonly rule?: string;
}

const NEW_RUNTIME: Gap = {
  text: 'the container runtime and whatever else the new node image or distribution brings',
  remedy: `Read its release notes, and try your workloads on one upgraded node first. To accept this row, ignore ${NODE_IMAGE}.`,
  topics: ['container runtimes'],
  rule: NODE_IMAGE,
};

const gapOfWorkloads = ({ isCollected }: Inventory): Gap => ({
  text: 'add-ons, volumes and node selectors, because the input has no workloads',
  remedy: isCollected ? 'Grant the role in docs/reference/snapshots.md.' : 'Run `premortem collect`.',
  topics: ['volume types', 'node labels and taints'],
});

const PROXY_FACTS = 'kubeProxyVersion or `kubeProxyMode: none` in a ClusterInventory';

function findVersionGaps({ nodes, isCollected }: Inventory): Gap[] {
  const gapOn = (component: string, lacking: readonly Node[], remedy: string): Gap[] => {
    const text = `the version of ${component} on ${firstOf(
      lacking.map(({ name }) => name),
      3,
    )}`;
    return lacking.length > 0 ? [{ text, remedy, topics: ['version skew', 'known regressions'] }] : [];
  };
  return [
    ...gapOn(
      'the kubelet',
      nodes.filter(({ kubeletVersion = '' }) => !parseVersion(kubeletVersion)),
      isCollected ? 'Set kubeletVersion in a ClusterInventory.' : 'Run `premortem collect`.',
    ),
    ...gapOn(
      'kube-proxy',
      nodes.filter(({ kubeProxyVersion = '', kubeProxyMode }) => kubeProxyMode !== 'none' && !parseVersion(kubeProxyVersion)),
      isCollected ? `Set ${PROXY_FACTS}.` : `Run \`premortem collect\`. If kube-proxy is no pod, set ${PROXY_FACTS}.`,
    ),
  ];
}

function findHelmGaps({ helmReleases, objects }: Inventory): Gap[] {
  const hasRelease = ({ references }: ClusterObject): boolean =>
    references.some(({ target }) => /^(?:Release|HelmRelease\S*) /.test(target));
  const gap = (detail: string, remedy: string): Gap[] => [{ text: `the APIs in Helm releases${detail}`, remedy, topics: ['removed APIs'] }];
  if (!helmReleases) return [...(objects?.values() ?? [])].some(hasRelease) ? gap('', 'Collect the releases with --helm-releases.') : [];
  const undecoded = helmReleases.flatMap(({ name, isDecoded }) => (isDecoded ? [] : name));
  return undecoded.length > 0
    ? gap(` that could not be decoded: ${firstOf(undecoded, 3)}`, 'Read their API versions with `helm get manifest`.')
    : [];
}

/** The rules judge an unknown release by its nearest known one, which can have another version of etcd. */
function findBundleGaps(inventory: Inventory, releases: readonly string[]): Gap[] {
  const platform = platformOf(inventory);
  if (!platform?.bundlesKubelet) return [];
  const tables = versionTablesOf(inventory);
  const names = new Set(releases.map((release) => release.replace(/^v/, '')));
  const unknown = [...names].filter((release) => !findBundle(tables, platform.name, release, 'newest')?.isKnown);
  const text = `the components of ${platform.title} ${firstOf(unknown, 3)}, which the version data does not list`;
  const remedy = 'Compare the versions of etcd and containerd in the release notes, or add them in a Bundles table.';
  return unknown.length > 0 ? [{ text, remedy, topics: ['etcd', 'container runtimes'] }] : [];
}

/** `releases` are the running version and those of the upgrade path. */
export const findGaps = (inventory: Inventory, releases: readonly string[]): Gap[] => [
  ...findVersionGaps(inventory),
  ...findBundleGaps(inventory, releases),
  ...(replacesRuntime(inventory) ? [NEW_RUNTIME] : []),
  ...(inventory.unsaid?.has('workloads') ? [gapOfWorkloads(inventory)] : []),
  ...findHelmGaps(inventory),
];

/** The topics whose rules all ran, had every fact and found nothing. `findings` are those before the policy. */
export function deriveCheckedTopics(
  inventory: Inventory,
  rules: readonly Rule[],
  findings: readonly Finding[],
  gaps: readonly Gap[],
): Topic[] {
  const open = new Set(findings.flatMap(({ rule, missing }) => missing?.rules ?? rule));
  const unseen = new Set([...gaps.flatMap(({ topics }) => topics), ...(isManaged(inventory) || !inventory.etcd ? ['etcd'] : [])]);
  if (!rewritesOfUpgrade(inventory)) unseen.add('settings changed by hand');
  const hasPassed = (pattern: string): boolean => {
    const own = rules.filter(({ id }) => matches(pattern, id));
    return own.length > 0 && own.every(({ id }) => !open.has(id));
  };
  return (Object.keys(TOPICS) as Topic[]).filter((topic) => !unseen.has(topic) && TOPICS[topic].every(hasPassed));
}
