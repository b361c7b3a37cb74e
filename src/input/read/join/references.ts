import { definedEntities, entityOf } from '../../../kubernetes/dependencies/entities.js';
import { nameOfEntity } from '../../../kubernetes/dependencies/entity.js';
import { declarationsOf } from '../../../kubernetes/dependencies/extractors/declared.js';
import { findNode, type Inventory, type Pod, type Service, type Workload } from '../../../model/inventory.js';
import { type Located, type Place, placeOf } from '../../../model/place.js';
import { identified, type Worded } from '../../../model/wording.js';
import { didYouMean } from '../../../source/nearest.js';
import { candidates } from '../explain/candidates.js';
import { evidence, type Remarks } from '../../../model/remarks.js';
import { API_PATH, type Doubt } from '../../../model/doubt.js';

const API = 'kube-apiserver';
const BACKEND_FIELDS = ['kubeletBackend', 'kubeProxyBackend'] as const;
const ANY_DISRUPTION: Doubt = { through: 'disruption' };

const nameOf = ({ namespace, name }: Service | Workload): string => (namespace === undefined ? name : `${namespace}/${name}`);

/**
 * Reports references to nodes that the inventory lacks, from balancers, etcd and pods, and references to unknown balancers and backends.
 */
export function referenceProblems(inventory: Inventory, remarks: Remarks, written: ReadonlySet<string>): void {
  const { nodes, loadBalancers, dns, etcd, services, workloads, unsaid } = inventory;
  if (nodes.length === 0) return;
  const report = (message: Worded, key: string, place: Place, doubt: Doubt): void =>
    remarks.add({
      doubt,
      remediation: 'correct the name, or add what it names to the input',
      rule: 'input/reference',
      severity: 'warning',
      key,
      message,
      evidence: [evidence(place, 'matches nothing')],
    });
  const checkNode = (what: string, object: Located & { readonly node?: string }, doubt: Doubt): void => {
    const { node } = object;
    if (node === undefined || findNode(inventory, node)) return;
    const hint = didYouMean(node, candidates(node, nodes));
    const message = identified(`${what} is on ${node}, and there is no node of that name${hint}`, 'on-unknown-node', what, node, hint);
    report(message, `${what} ${node}`, placeOf(object, 'node'), doubt);
  };
  const served = services.map(nameOf);
  for (const balancer of loadBalancers) {
    const { name, fronts } = balancer;
    if (fronts !== undefined && ![API, ...served].includes(fronts) && !(fronts.includes('/') && unsaid?.has('services'))) {
      const hint = didYouMean(fronts, [API, ...served]);
      const text = `load balancer ${name} fronts ${fronts}, which is neither ${API} nor a known Service: its clients are not simulated${hint}`;
      report(
        identified(text, 'unknown-fronted-service', name, fronts, API, hint),
        `what ${name} fronts`,
        placeOf(balancer, 'fronts'),
        ANY_DISRUPTION,
      );
    }
    for (const member of balancer.members ?? []) {
      checkNode(`a member of balancer ${name}`, member, fronts === API ? API_PATH : { through: 'stop' });
    }
  }
  for (const pod of dns?.pods ?? []) checkNode(`DNS pod ${pod.name}`, pod, ANY_DISRUPTION);
  // Dumped pods on unknown nodes are reported together, in `one-cluster.ts`.
  const writtenOf = (pods: readonly Pod[] = []) => pods.filter((pod) => written.has(placeOf(pod, 'node').file));
  for (const workload of workloads)
    for (const pod of writtenOf(workload.pods)) checkNode(`pod ${pod.name} of ${nameOf(workload)}`, pod, ANY_DISRUPTION);
  for (const service of services)
    for (const pod of writtenOf(service.endpoints)) checkNode(`endpoint ${pod.name} of Service ${nameOf(service)}`, pod, ANY_DISRUPTION);
  for (const member of etcd?.members ?? []) checkNode(`etcd member ${member.name ?? member.node}`, member, API_PATH);
  for (const certificate of inventory.certificates) checkNode(`certificate ${certificate.name}`, certificate, { through: 'stop' });
  for (const client of [...inventory.clients, ...(inventory.apiClients ?? [])].filter(({ at }) => written.has(at.file)))
    for (const node of client.nodes ?? []) checkNode(`client ${client.name}`, { node, at: placeOf(client, 'nodes') }, API_PATH);
  for (const node of nodes) {
    for (const field of BACKEND_FIELDS) {
      const backend = node[field];
      if (backend !== undefined) checkNode(`the ${field} of ${node.name}`, { node: backend, at: placeOf(node, field) }, API_PATH);
    }
    const { loadBalancer } = node;
    if (loadBalancer === undefined || loadBalancers.some(({ name }) => name === loadBalancer)) continue;
    const known = loadBalancers.map(({ name }) => name);
    const hint = didYouMean(loadBalancer, known);
    const message = identified(`there is no load balancer ${loadBalancer}${hint}`, 'client-of-unknown-balancer', loadBalancer, hint);
    report(message, `balancer ${loadBalancer}`, placeOf(node, 'loadBalancer'), API_PATH);
  }
}

/** Reports declared dependencies that are malformed, or that name an object which the input lacks although it has others of the kind. */
export function reportDeclarations(inventory: Inventory, remarks: Remarks): void {
  const declarations = declarationsOf(inventory);
  if (declarations.length === 0) return;
  const kinds = new Set([...definedEntities(inventory).keys()].map((id) => nameOfEntity(id).kind));
  for (const { from, place, edges } of declarations) {
    const target = edges[0] && entityOf(inventory, edges[0].to, false);
    if (target && (target.exists ?? !kinds.has(target.kind))) continue;
    const { namespace } = nameOfEntity(target?.id ?? from);
    remarks.add({
      rule: 'input/reference',
      severity: 'warning',
      key: `dependency of ${from} on ${target?.id}`,
      doubt: { ...ANY_DISRUPTION, ...(namespace && { namespaces: [namespace] }) },
      message: target ? `${from} depends on ${target.id}, which is not in the input` : `a declared dependency of ${from} is not understood`,
      evidence: [evidence(place, target ? 'not found' : 'ignored')],
      remediation: target
        ? 'correct or remove the declaration'
        : 'write KIND/NAMESPACE/NAME, KIND/NAME or an address, such as service/shop/db:5432',
    });
  }
}
