/** The cluster as the gate polls it. A list is repeated only when it can change the answer. */
import { recordOf, recordsOf } from '../../model/values.js';
import { withReferences } from '../../collect/references.js';
import type { Resource } from '../../collect/resources.js';
import { type KubeletGroup, snapshotParts, type Source } from '../../collect/snapshot.js';
import { BUDGETS, HEALTH_SOURCES, isOnlyForUpgrades } from '../../gate/sources.js';
import type { StepResult } from '../../gate/verdict.js';
import type { Gate } from '../../project/gate/gate.js';
import { type Observation, observationOf } from '../../project/gate/inputs.js';
import type { Progress } from '../../project/progress.js';
import { parseInput } from '../../read/parse.js';
import { collectDetails, type Details, formatTime, listResources } from '../collect/cluster.js';
import type { Kubectl } from '../collect/kubectl.js';
import { getServerVersion, listTogether } from '../collect/objects.js';

/** Both methods throw a CollectionError if a request fails. */
export interface LiveCluster {
  /** Lists what shows health. */
  readonly observeHealth: () => Promise<Observation>;
  /** Adds what a simulation needs to the last observation. `blocked` is the result of the last simulation. */
  readonly observeRest: (blocked: StepResult | undefined) => Promise<Observation>;
}

const FILE = '<cluster>';
const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io';
/** Milliseconds for which the lists that a maintenance does not change are reused. The project's own choice. */
const REUSE = 120_000;
const NO_DETAILS: Details = { sources: [], requestedApis: undefined, kubelets: [], names: {} };

const isListed = (status: unknown): boolean => status === 'collected' || status === 'empty';

export function liveCluster(
  kubectl: Kubectl,
  { resources: all, before, question }: Gate,
  now: () => number,
  progress: Progress,
): LiveCluster {
  const hasCommands = question.commands.length > 0;
  const resources = all.filter((resource) => hasCommands || !isOnlyForUpgrades(resource));
  const lists = new Map<string, Source>();
  const listedAt = new Map<string, number>();
  const knownKubelets = recordsOf(before?.snapshot.kubelets) as unknown as readonly KubeletGroup[];
  let [time, serverVersion, details] = [0, '', NO_DETAILS];
  let simulated: Observation | undefined;
  const isStale = (name: string): boolean => time - (listedAt.get(name) ?? Number.NEGATIVE_INFINITY) >= REUSE;

  /** Whether a source had this status in the earlier snapshot, and Kubernetes has not been upgraded since. */
  const was = (name: string, status: string): boolean =>
    before?.sources[name] === status && recordOf(before.snapshot.serverVersion).gitVersion === serverVersion;

  /** A type that was not served before still is not, unless a definition has appeared for it. */
  function isStillMissing(name: string): boolean {
    const definitions = lists.get(DEFINITIONS);
    if (!was(name, 'not-served') || !definitions || !isListed(definitions.status)) return false;
    return !definitions.items.some((definition) => definition.name === name);
  }

  async function list(isWanted: (resource: Resource) => boolean): Promise<void> {
    const wanted = resources.filter((resource) => listedAt.get(resource.name) !== time && isWanted(resource));
    const missing = wanted.filter(({ name }) => !isListed(lists.get(name)?.status) && isStillMissing(name));
    // Starting kubectl costs more than a small list, so those that were readable the last time share one process.
    const readable = wanted.filter(({ name }) => isListed(lists.get(name)?.status ?? before?.sources[name]));
    const together = (readable.length > 1 ? await listTogether(kubectl, readable) : undefined) ?? [];
    const others = wanted.filter((resource) => !missing.includes(resource) && !together.some(({ name }) => name === resource.name));
    const listed = await listResources(kubectl, others, progress);
    for (const source of [...together, ...listed, ...missing.map(({ name }): Source => ({ name, status: 'not-served', items: [] }))]) {
      const { name, status } = source;
      lists.set(name, source);
      const isInDoubt = status === 'failed' || status === 'forbidden' || (status === 'not-served' && before?.sources[name] === 'collected');
      if (isInDoubt) listedAt.delete(name);
      else listedAt.set(name, time);
    }
  }

  function observation(sources: readonly Source[]): Observation {
    const parts = snapshotParts({ ...details, collectedAt: formatTime(time), serverVersion, sources });
    return observationOf(parseInput({ file: FILE, text: parts.join('') }));
  }
  const sourcesOf = (some: readonly Resource[]): Source[] => some.flatMap(({ name }) => lists.get(name) ?? []);

  return {
    async observeHealth() {
      time = now();
      serverVersion = await getServerVersion(kubectl);
      // The namespaces identify the cluster, and the definitions save asking for types that it does not have.
      if (before) await list(({ name }) => (name === 'namespaces' || name === DEFINITIONS) && !lists.has(name));
      await list(({ name }) => HEALTH_SOURCES.includes(name) && (lists.get(name)?.status !== 'not-served' || isStale(name)));
      return observation(sourcesOf(resources.filter(({ name }) => name === 'namespaces' || HEALTH_SOURCES.includes(name))));
    },
    async observeRest(blocked) {
      const cited = citedKinds(blocked, simulated);
      await list(({ name, kind }) => !HEALTH_SOURCES.includes(name) && (name === BUDGETS || cited.has(kind) || isStale(name)));
      if (isStale('details')) {
        const scope = {
          secretNames: false,
          isAbsent: (name: string) => was(name, 'empty'),
          metrics: hasCommands,
          kubelets: (node: string) =>
            knownKubelets.length === 0 && !was('kubelets', 'skipped') && !was('kubelets', 'forbidden') && node === question.node,
        };
        const found = await collectDetails(kubectl, serverVersion, [...lists.values()], scope, progress);
        details = { ...found, kubelets: [...knownKubelets, ...found.kubelets] };
        listedAt.set('details', time);
      }
      simulated = observation(withReferences([...sourcesOf(resources), ...details.sources]));
      return simulated;
    },
  };
}

/** The kinds of the objects that the blocking findings point at. Resolving a finding changes one of these objects. */
function citedKinds(blocked: StepResult | undefined, observation: Observation | undefined): ReadonlySet<unknown> {
  const items = recordsOf(observation?.state.snapshot.items);
  const places = blocked?.blocking.flatMap(({ evidence }) => evidence.map(({ place }) => place)) ?? [];
  return new Set(places.filter(({ file }) => file === FILE).map(({ pointer }) => items[Number(pointer.split('/')[3])]?.kind));
}
