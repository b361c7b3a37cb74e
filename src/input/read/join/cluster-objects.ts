import { workloadId } from '../../../kubernetes/dependencies/entity.js';
import type { ClusterObject } from '../../../model/cluster-object.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import type { Fragment } from '../fragment.js';
import { withAdmitted } from '../kubectl/references/containers.js';

type GraphFacts = Pick<Inventory, 'objects' | 'listedKinds' | 'lacksReferences' | 'lacksFeatures' | 'isCollected' | 'apiClients'>;

/** The facts of all documents that only the dependency graph uses. Of two objects the later wins, unless it is only a pod of the other. */
export function joinClusterObjects(fragments: readonly Fragment[]): GraphFacts {
  const objects = new Map<string, ClusterObject>();
  for (const fragment of fragments)
    for (const object of fragment.objects ?? []) {
      const known = objects.get(object.id);
      if (!known) objects.set(object.id, object);
      else if (!object.fromPod) objects.set(object.id, known.fromPod ? withAdmitted(object, known) : withObserved(object, known));
      else if (!known.fromPod) objects.set(object.id, withAdmitted(known, object));
    }
  const listedKinds = fragments.flatMap((fragment) => fragment.listedKinds ?? []);
  const lacksFeatures = fragments.flatMap((fragment) => fragment.lacksFeatures ?? []);
  const written = fragments.flatMap(({ authority, apiClients = [] }) => (authority === 'written' ? apiClients : []));
  const dumped = fragments.flatMap(({ authority, apiClients = [] }) => (authority === 'written' ? [] : apiClients));
  const apiClients = [...written, ...dumped.filter((client) => !written.some(({ name, nodes }) => name === client.name && !nodes))];
  return {
    ...(objects.size > 0 && { objects }),
    ...(listedKinds.length > 0 && { listedKinds: new Set(listedKinds) }),
    ...(fragments.some(({ lacksReferences }) => lacksReferences) && { lacksReferences: true }),
    ...(lacksFeatures.length > 0 && { lacksFeatures }),
    ...(fragments.some((fragment) => fragment.lacksFeatures?.length === 0) && { isCollected: true }),
    ...(apiClients.length > 0 && { apiClients }),
  };
}

/** A manifest of a Service lacks the addresses that the cluster assigned. */
const withObserved = (object: ClusterObject, { kind, addresses }: ClusterObject): ClusterObject =>
  kind === 'Service' && addresses && !object.addresses ? { ...object, addresses } : object;

const STATE_FIELDS = {
  job: 'spec',
  revision: 'status/updateRevision',
  partition: 'spec/updateStrategy/rollingUpdate/partition',
  paused: 'spec/paused',
  minReadySeconds: 'spec/minReadySeconds',
  progressDeadlineSeconds: 'spec/progressDeadlineSeconds',
  mounts: 'spec/template/spec/volumes',
} as const;

/** Workloads with the Job settings, mounts and revision of their objects. What an inventory states takes precedence. */
export function withWorkloadState(workloads: readonly Workload[], { objects }: GraphFacts): readonly Workload[] {
  if (!objects) return workloads;
  return workloads.map((workload) => {
    const object = objects.get(workloadId(workload));
    if (!object?.state) return workload;
    const { file, pointer } = object.at;
    const isPod = object.fromPod || object.kind === 'Pod';
    const places = (Object.keys(object.state) as (keyof typeof STATE_FIELDS)[])
      .filter((field) => workload[field] === undefined)
      .map((field) => [field, { file, pointer: `${pointer}/${STATE_FIELDS[field].replace(isPod ? 'spec/template/' : '', '')}` }]);
    return { ...object.state, ...workload, at: { ...workload.at, fields: { ...workload.at.fields, ...Object.fromEntries(places) } } };
  });
}
