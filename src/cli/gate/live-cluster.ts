/** The cluster as the gate polls it. Every poll lists every object, and trims only those that have changed. */
import { customResourcesOf, DEFINITIONS } from '../../input/collect/health.js';
import { candidatesOf, withReferences } from '../../input/collect/references.js';
import type { Resource } from '../../input/collect/resources.js';
import { type Item, type KubeletGroup, snapshotParts, type Source, statusesOf } from '../../input/collect/snapshot.js';
import { keptPartOf } from '../../input/collect/trim.js';
import { isListed, isOnlyForUpgrades } from '../../maintenance/gate/sources.js';
import { type ClusterState, clusterStateOf, DEFINITION } from '../../maintenance/gate/state.js';
import { hasNextStep, type Question } from '../../maintenance/gate/verdict.js';
import type { Mention } from '../../model/cluster-object.js';
import { memoize } from '../../model/memoize.js';
import { type Json, recordOf, recordsOf, stringOf } from '../../model/values.js';
import { type Observation, observationOf } from '../../maintenance/gate/observation.js';
import type { Progress } from '../../model/progress.js';
import { STORED_MENTIONS } from '../../input/read/kubectl/references/mentions.js';
import { NAME_SOURCES } from '../../input/read/kubectl/snapshot-sources.js';
import { parseInput } from '../../input/read/parse.js';
import { collectDetails, type Details, formatTime } from '../collect/cluster.js';
import { type Kubectl, mapConcurrently } from '../collect/kubectl.js';
import { getServerVersion, type Keep, listDefinitionNames, listNames, listResource, listTogether } from '../collect/objects.js';

export interface LiveCluster {
  /** Throws a CollectionError if a request fails. */
  readonly observe: () => Promise<ClusterState>;
  /** The last observation as a snapshot, for a simulation. */
  readonly snapshot: () => Observation;
}

export interface Subject {
  readonly resources: readonly Resource[];
  readonly question: Question;
  readonly before: ClusterState | undefined;
  /** Without `before`: the first observation will stand in for it. */
  readonly isBaseline?: boolean;
  /** A simulation follows, although the question has no next step. */
  readonly isSimulated?: boolean;
}

const FILE = '<cluster>';
/** Milliseconds for which definitions, ConfigMaps and the answers "forbidden" and "not served" are reused. The project's own choice. */
const REUSE = 120_000;

/** An item that becomes text only if a simulation needs it. */
class LiveItem implements Item {
  readonly name: string;
  readonly namespace: string;
  readonly sortKey: string;
  readonly content: Json;
  readonly isForGate: boolean;
  readonly candidates: readonly Mention[];

  constructor(content: Json, isForGate: boolean, candidates: readonly Mention[]) {
    [this.content, this.isForGate, this.candidates] = [content, isForGate, candidates];
    const { name, namespace } = recordOf(content.metadata);
    [this.name, this.namespace] = [stringOf(name), stringOf(namespace)];
    this.sortKey = `${this.namespace}/${this.name}`;
  }

  get json(): string {
    return JSON.stringify(this.content);
  }
}

const parsed = memoize((item: Item): Json => JSON.parse(item.json) as Json);
const contentOf = (item: Item): Json => (item instanceof LiveItem ? item.content : parsed(item));
const asText = (item: Item): Item => ({ ...item, json: item.json });

export function liveCluster(kubectl: Kubectl, subject: Subject, now: () => number, progress: Progress): LiveCluster {
  const { question, before, isBaseline = false, isSimulated = hasNextStep(question) } = subject;
  const hasCommands = question.commands.length > 0;
  const isComparing = before !== undefined || isBaseline;
  const known = subject.resources.filter((resource) => (resource.isForGate ? isComparing : hasCommands || !isOnlyForUpgrades(resource)));
  const knownKubelets = recordsOf(before?.snapshot.kubelets) as unknown as readonly KubeletGroup[];
  let [time, serverVersion, refreshedAt] = [0, '', Number.NEGATIVE_INFINITY];
  let lists = new Map<string, Source>();
  let details: Details | undefined;
  let definitions = definitionsIn(before);
  /** Every node that has been seen. It only grows, so its size tells whether an object must be trimmed again. */
  const nodeNames = new Set(before?.nodes.keys());
  /** By uid and resource version: the objects of the last poll, and of this one. */
  let [earlier, latest] = [new Map<string, Item | undefined>(), new Map<string, Item | undefined>()];

  const keep: Keep = (object, resource) => {
    const { uid, resourceVersion } = recordOf(object.metadata);
    const version =
      uid && resourceVersion ? `${resource.name} ${resource.nodeNames?.size} ${stringOf(uid)} ${stringOf(resourceVersion)}` : undefined;
    const isKnown = version !== undefined && earlier.has(version);
    const kept = isKnown ? undefined : keptPartOf(object, resource);
    const candidates = kept && !kept.isForGate && isSimulated ? candidatesOf(object, resource.kind) : [];
    const item = isKnown ? earlier.get(version) : kept && new LiveItem(kept.content, kept.isForGate, candidates);
    if (version !== undefined) latest.set(version, item);
    return item;
  };

  /** Whether a source had this status in the earlier snapshot, and Kubernetes has not been upgraded since. */
  const was = (name: string, status: string): boolean =>
    before?.sources[name] === status && recordOf(before.snapshot.serverVersion).gitVersion === serverVersion;

  /** Schemas are large, so the definitions are downloaded only if one is new. */
  async function currentDefinitions(): Promise<Source> {
    const names = definitions && isListed(definitions.status) ? await listDefinitionNames(kubectl) : undefined;
    const items = definitions?.items.filter(({ name }) => names?.includes(name)) ?? [];
    if (items.length === names?.length) return { name: DEFINITIONS, status: items.length === 0 ? 'empty' : 'collected', items };
    return listResource(kubectl, known.find(({ name }) => name === DEFINITIONS)!, keep);
  }

  async function listAll(isRefresh: boolean): Promise<Source[]> {
    const defined = new Set(definitions!.items.map(({ name }) => name));
    const formerDefinitions = before?.objects(DEFINITION).flatMap(({ name, content }) => (defined.has(name) ? [] : [content])) ?? [];
    const custom = isComparing ? customResourcesOf([...definitions!.items.map(contentOf), ...formerDefinitions], known) : [];
    const resources = [...known, ...custom.map((resource) => ({ ...resource, nodeNames }))].filter(({ name }) => name !== DEFINITIONS);
    const statusOf = ({ name }: Resource): unknown => lists.get(name)?.status ?? before?.sources[name] ?? (defined.has(name) && 'empty');
    function reused({ name, isForGate }: Resource): Source | undefined {
      if (was(name, 'not-served') && isListed(definitions!.status) && !defined.has(name))
        return { name, status: 'not-served', items: [], isForGate };
      const last = lists.get(name);
      const isLasting = last?.status === 'not-served' ? before?.sources[name] !== 'collected' : last?.status === 'forbidden' && isForGate;
      return isLasting && !isRefresh ? last : undefined;
    }
    const wanted = resources.filter((resource) => !reused(resource));
    // One unknown type fails a whole kubectl process.
    const isServed = (resource: Resource): boolean => isListed(statusOf(resource)) || statusOf(resource) === 'forbidden';
    const together = await listTogether(kubectl, wanted.filter(isServed), keep);
    const alone = await mapConcurrently(
      wanted.filter((resource) => !isServed(resource)),
      (resource) => listResource(kubectl, resource, keep),
    );
    const listed = new Map([...together, ...alone].map((source) => [source.name, source]));
    const knownCount = nodeNames.size;
    for (const { name } of listed.get('nodes')?.items ?? []) nodeNames.add(name);
    // What is kept of a custom resource depends on whether it is about a node.
    const stale = wanted.filter((one) => nodeNames.size > knownCount && one.nodeNames && listed.get(one.name)!.items.length > 0);
    for (const source of await listTogether(kubectl, stale, keep)) listed.set(source.name, source);
    return [...resources.map((resource) => listed.get(resource.name) ?? reused(resource)!), definitions!];
  }

  function fetchDetails(): Promise<Details> {
    const asksKubelet = knownKubelets.length === 0 && !was('kubelets', 'skipped') && !was('kubelets', 'forbidden');
    const scope = {
      secretNames: isListed(before?.sources[NAME_SOURCES.Secret]),
      isAbsent: (name: string) => was(name, 'empty'),
      metrics: hasCommands,
      kubelets: (node: string) => asksKubelet && node === question.node,
    };
    return collectDetails(kubectl, serverVersion, [...lists.values()], scope, progress);
  }

  /** A ConfigMap or Secret that is deleted may still be needed, so their names are always current. */
  async function withCurrentNames(former: Details): Promise<Details> {
    const kinds = (['ConfigMap', 'Secret'] as const).filter((kind) => isComparing && former.names[kind]?.length);
    const names = await mapConcurrently(kinds, async (kind) => [kind, (await listNames(kubectl, kind)).names] as const);
    return { ...former, names: { ...former.names, ...Object.fromEntries(names.filter(([, list]) => list.length > 0)) } };
  }

  return {
    async observe() {
      time = now();
      serverVersion = await getServerVersion(kubectl);
      progress.stage('listing objects');
      [earlier, latest] = [latest, new Map()];
      const isRefresh = time - refreshedAt >= REUSE;
      if (isRefresh || !isListed(definitions?.status)) definitions = await currentDefinitions();
      lists = new Map((await listAll(isRefresh)).map((source) => [source.name, source]));
      earlier.clear();
      details = isRefresh ? await fetchDetails() : await withCurrentNames(details!);
      if (isRefresh) refreshedAt = time;
      const sources = [...lists.values(), ...details.sources];
      const contents = (isForGate: boolean): Json[] =>
        sources.flatMap(({ items }) => items.filter((item) => (item.isForGate ?? false) === isForGate).map(contentOf));
      return clusterStateOf(FILE, {
        collectedAt: formatTime(time),
        serverVersion: { gitVersion: serverVersion },
        sources: statusesOf(sources),
        errors: Object.fromEntries(sources.map(({ name, error }) => [name, error])),
        names: details.names,
        items: contents(false),
        health: { items: contents(true) },
      });
    },
    snapshot() {
      const all = [...lists.values(), ...details!.sources].filter(({ isForGate }) => !isForGate);
      const sources = withReferences(
        all.map((source) => ({ ...source, items: source.items.filter(({ isForGate }) => !isForGate).map(asText) })),
      );
      const kubelets = [...knownKubelets, ...details!.kubelets];
      const parts = snapshotParts({ ...details!, kubelets, collectedAt: formatTime(time), serverVersion, sources });
      return observationOf(parseInput({ file: FILE, text: parts.join('') }));
    },
  };
}

function definitionsIn(state: ClusterState | undefined): Source | undefined {
  if (!state || !isListed(state.sources[DEFINITIONS])) return undefined;
  const items = state.objects(DEFINITION).map(({ content: { [STORED_MENTIONS]: _, ...content } }) => new LiveItem(content, false, []));
  return { name: DEFINITIONS, status: 'collected', items };
}
