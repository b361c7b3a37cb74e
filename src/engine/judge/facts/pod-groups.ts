/** The names under which the simulation follows the pods of workloads, Services and cluster DNS. */
import { podsBehind } from '../../../kubernetes/service-endpoints.js';
import { type Inventory, isDns, type Pod, type Service, type Workload, workloadPath } from '../../../model/inventory.js';
import { memoize, memoizePerKey } from '../../../model/memoize.js';
import { affectedServices } from '../../simulate/service/affected-services.js';
import { DNS_KEY, dnsFacts, endpointFacts, workloadFacts } from '../../simulate/workload/facts.js';

/** The pods of one workload. */
export interface PodGroup {
  readonly key: string;
  /** As the input lists them. */
  readonly pods: readonly Pod[] | undefined;
  /** Set if only some of them, and their replacements, are meant. */
  readonly selects?: (pod: Pod) => boolean;
}

export const groupOfDns = ({ dns }: Inventory): PodGroup => ({ key: DNS_KEY, pods: dns?.pods });

export const groupOfWorkload = memoizePerKey(
  ({ dns }: Inventory, workload: Workload): PodGroup => ({
    key: dns && isDns(workload, dns) ? DNS_KEY : workloadPath(workload),
    pods: workload.pods,
  }),
);

export const workloadsByKey = memoize(
  (inventory: Inventory): ReadonlyMap<string, Workload> =>
    new Map(inventory.workloads.map((workload) => [groupOfWorkload(inventory, workload).key, workload])),
);

const keysByService = memoize(
  (inventory: Inventory) => new Map(affectedServices(inventory, workloadFacts(inventory)).map(({ service, behind }) => [service, behind])),
);

/** The workloads behind a Service. An endpoint is matched with its pod by name or address. */
export const groupsOfService = memoizePerKey((inventory: Inventory, service: Service): readonly PodGroup[] => {
  const endpoints = podsBehind(service, inventory.workloads) ?? [];
  const identifiers = new Set(endpoints.flatMap(({ name, ip = name }) => [name, ip]));
  const selects = ({ name, ip = name }: Pod): boolean => identifiers.has(name) || identifiers.has(ip);
  const keys = keysByService(inventory).get(service) ?? [];
  const owners = [...keys.map((key) => ({ key, pods: workloadsByKey(inventory).get(key)?.pods })), dnsFacts(inventory) ?? []].flat();
  const groups = owners.filter(({ pods }) => pods?.some(selects)).map(({ key, pods }) => ({ key, pods, selects }));
  return groups.length > 0 ? groups : [endpointFacts(inventory, service) ?? []].flat();
});
