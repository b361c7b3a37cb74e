/** What a node that is Ready had before, and has now. */
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { amountOf } from '../../../kubernetes/quantity.js';
import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import { lazy, memoize } from '../../../model/memoize.js';
import { recordOf, recordsOf, stringOf, textAt } from '../../../model/values.js';
import type { NodeState } from '../node-state.js';
import type { ClusterState } from '../state.js';
import { meaningOf, NOT_UNDERSTOOD } from './condition-meaning.js';
import type { Comparison, Difference } from './difference.js';
import { compareNumbersIn } from '../../../model/compare-text.js';

interface PropertyChange extends Pick<Difference, 'aspect' | 'outcome'> {
  readonly predicate: string;
}

type Property = (node: NodeState, earlier: NodeState, comparison: Comparison) => PropertyChange[];

const change = (aspect: string, predicate: string, isWorse: boolean): PropertyChange => ({
  aspect,
  predicate,
  outcome: isWorse ? 'blocks' : 'listed',
});

/** The keys of two mappings whose values differ, with the earlier and the current value. */
function changedEntries(earlier: unknown, current: unknown): [key: string, from: string | undefined, to: string | undefined][] {
  const [from, to] = [earlier, current].map(
    (mapping) => new Map(Object.entries(recordOf(mapping)).map(([key, value]) => [key, String(value)])),
  );
  return [...new Set([...from!.keys(), ...to!.keys()])]
    .filter((key) => from!.get(key) !== to!.get(key))
    .map((key) => [key, from!.get(key), to!.get(key)]);
}

const SELECTOR = /"(?:nodeSelector|matchLabels)":\{[^{}]*\}|"(?:key|topologyKey)":"[^"]*"/g;

/** Every word in a selector that may be for nodes. Replicas repeat their template, so only pods without a workload are searched. */
const wordsInSelectors = memoize(({ all }: ClusterState): ReadonlySet<string> => {
  const specs = all.filter(
    ({ kind, metadata }) => kind !== 'Node' && (kind !== 'Pod' || recordsOf(metadata.ownerReferences)[0]?.kind !== 'ReplicaSet'),
  );
  return new Set(
    specs.flatMap(
      ({ spec, content }) =>
        (JSON.stringify([spec, content.scheduling, content.allowedTopologies]).match(SELECTOR) ?? []).join().match(/[\w./-]+/g) ?? [],
    ),
  );
});

/** Kubernetes reserves these prefixes (https://kubernetes.io/docs/reference/labels-annotations-taints/), so its components may read such a label without a selector. */
const WELL_KNOWN_LABEL = /^(?:node\.|node-role\.)?kubernetes\.io\//;

const extensionPrefixes = lazy(() => fromPlatforms(({ extensionPrefix }) => extensionPrefix));

/** An extension is listed in an annotation if its version is no valid label value. */
const isLostExtension = (key: string, { metadata }: NodeState): boolean =>
  extensionPrefixes().some((prefix) => key.startsWith(prefix)) && !Object.hasOwn(recordOf(metadata.annotations), key);

/** Many labels record a version or a feature of the kernel, and change with it. A label matters if it is the topology, or if some object names the key. */
const labels: Property = (node, earlier, { before, now }) =>
  changedEntries(earlier.labels, node.labels).map(([key, from, to]) => {
    if (from === undefined)
      return change(`label ${key}`, `has the new label ${key}=${to}`, key.endsWith('/exclude-from-external-load-balancers'));
    const isSelected = key.startsWith('topology.') || wordsInSelectors(before).has(key);
    if (to !== undefined) return change(`label ${key}`, `has the label ${key}=${to} instead of ${from}`, isSelected);
    const isNeeded = isSelected || WELL_KNOWN_LABEL.test(key) || wordsInSelectors(now).has(key) || isLostExtension(key, node);
    return { aspect: `label ${key}`, predicate: `lost the label ${key}=${from}`, outcome: isNeeded ? 'blocks' : 'unselected' };
  });

/** These repeat a condition or the cordon (kubernetes/api `core/v1/well_known_taints.go`). */
const IMPLIED_TAINT = /^node\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable|\w+-pressure|network-unavailable)$/;
/** These are set on a node until it is initialized, so losing one is no fault. */
const STARTUP_TAINT = /not-?ready|uninitialized|unregistered|startup/i;

const taintsOf = ({ spec }: NodeState): string[] =>
  recordsOf(spec.taints)
    .filter(({ key }) => !IMPLIED_TAINT.test(stringOf(key)))
    .map(({ key, value, effect }) => `${stringOf(key)}${value ? `=${stringOf(value)}` : ''}:${stringOf(effect)}`);

const taints: Property = (node, earlier, { next }) => {
  const [had, has] = [taintsOf(earlier), taintsOf(node)];
  const keepsPodsOff = (taint: string): boolean => !taint.endsWith(':PreferNoSchedule');
  // An upgrade may rename the taint of a role.
  const isRenamed = (taint: string): boolean => [[taint], had, has].every((list) => list.some((one) => one.startsWith('node-role.')));
  const added = has
    .filter((taint) => !had.includes(taint))
    .map((taint): PropertyChange => {
      const difference = change(`taint ${taint}`, `has the new taint ${taint}`, keepsPodsOff(taint) && !isRenamed(taint));
      return node.name === next && difference.outcome === 'blocks' ? { ...difference, outcome: 'next-node' } : difference;
    });
  const lost = had.filter((taint) => !has.includes(taint));
  const isWorse = (taint: string): boolean => keepsPodsOff(taint) && !isRenamed(taint) && !STARTUP_TAINT.test(taint) && !earlier.isCordoned;
  return [...added, ...lost.map((taint) => change(`taint ${taint}`, `lost the taint ${taint}`, isWorse(taint)))];
};

/** Another kernel or kubelet reserves a little more or less. The project's own threshold. */
const TOLERANCE = 0.05;
const DIVISIBLE: ReadonlySet<string> = new Set(['cpu', 'memory', 'ephemeral-storage']);

const allocatable: Property = (node, earlier) =>
  changedEntries(earlier.status.allocatable, node.status.allocatable).flatMap(([resource, from = '0', to = '0']) => {
    const [had = 0, has = 0] = [from, to].map((quantity) => amountOf(resource, quantity));
    if (had === has) return [];
    const predicate = has === 0 ? `no longer offers ${resource}` : `offers ${to} of ${resource} instead of ${from}`;
    return change(`allocatable ${resource}`, predicate, has < had * (DIVISIBLE.has(resource) ? 1 - TOLERANCE : 1));
  });

/** Compares the numbers of two versions of one product, as in `containerd://1.7.2` or `6.8.0-45-generic`. A build's hash is no number. */
export function isOlderVersion(version: string, other: string): boolean {
  const [one, two] = [version, other].map((text) => /^(\D*)(\d+(?:\.\d+)+(?:-\d+(?![a-f\d]))?)/.exec(text));
  return !!one && !!two && one[1] === two[1] && compareNumbersIn(one[2]!, two[2]!) < 0;
}

const VERSIONS: Readonly<Record<string, string>> = {
  kubeletVersion: 'kubelet',
  containerRuntimeVersion: 'the runtime',
  kernelVersion: 'kernel',
  osImage: 'the OS image',
  operatingSystem: 'the operating system',
  architecture: 'the architecture',
};

const versions: Property = (node, earlier, { now }) =>
  changedEntries(earlier.status.nodeInfo, node.status.nodeInfo).flatMap(([field, from, to]) => {
    if (!Object.hasOwn(VERSIONS, field) || !from || !to) return [];
    const predicate = `has ${VERSIONS[field]} ${to} instead of ${from}`;
    if (isOlderVersion(to, from)) return change(field, `${predicate}, which is a downgrade`, true);
    const [kubelet, server] = [to, textAt(now.snapshot, 'serverVersion.gitVersion') ?? ''].map(parseVersion);
    // During an upgrade of the control plane, another API server than the node's own may answer.
    const isAhead = field === 'kubeletVersion' && !node.isServer && !!kubelet && !!server && compareMinors(kubelet, server) > 0;
    return change(field, isAhead ? `${predicate}, which is newer than the API server` : predicate, isAhead || /^(?:op|arch)/.test(field));
  });

/** Certificates, etcd peers and load balancers name a node's internal address. A replacement has its own, and a cloud reassigns others. */
const addresses: Property = (node, earlier) => {
  const current = new Set(recordsOf(node.status.addresses).map(({ address }) => address));
  return recordsOf(earlier.status.addresses)
    .filter(({ address }) => !current.has(address))
    .map(({ type, address }) =>
      change(
        `address ${stringOf(address)}`,
        `lost its ${stringOf(type)} ${stringOf(address)}`,
        type === 'InternalIP' && node.uid === earlier.uid,
      ),
    );
};

/** Conditions that are no symptom now: one that no longer reports, and one whose meaning is unknown and that is no longer true. */
const conditions: Property = (node, earlier) => {
  const [had, has] = [earlier, node].map(({ status }) =>
    Object.fromEntries(recordsOf(status.conditions).map(({ type, status: value }) => [stringOf(type), value])),
  );
  return changedEntries(had, has).flatMap(([type, from, to]) => {
    const meaning = meaningOf(type);
    if (!earlier.isReady || from === undefined || (to !== undefined && (meaning === 'good' || (to === 'True' && meaning !== 'activity'))))
      return [];
    const predicate = to === undefined ? `no longer reports the condition ${type}` : `has the condition ${type}=${to} instead of ${from}`;
    return change(`condition ${type}`, predicate, to === 'Unknown' || (to !== undefined && meaning === NOT_UNDERSTOOD));
  });
};

export const propertyDifferences: Property = (node, earlier, comparison) =>
  [versions, labels, taints, allocatable, addresses, conditions].flatMap((property) => property(node, earlier, comparison));
