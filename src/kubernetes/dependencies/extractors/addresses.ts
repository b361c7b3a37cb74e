/** Addresses and Service names that occur in variables, arguments, ConfigMaps, annotations and volume sources. */
import { podVendors } from '../../balancers/vendors.js';
import type { ClusterObject, Mention } from '../../../model/cluster-object.js';
import type { Inventory } from '../../../model/inventory.js';
import { holdersOf, resolveAddress, serviceAtNodePort, serviceNamed } from '../address-index.js';
import type { Edge } from '../../../model/edge.js';
import { DNS, nodeId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { mentionsOf, type UsedMention } from '../mentions.js';
import { portProblem, servicesById } from '../objects.js';

export type AddressMatch =
  | { readonly service: EntityId; readonly pod?: string | undefined }
  | { readonly address: string; readonly nodePortOf?: EntityId | undefined };

/** What a word leads to. A short name with a port that its Service lacks is taken for something else, such as an image and its tag. */
export function matchMention(known: Inventory, { host, port, form }: Mention, namespace: string | undefined): AddressMatch | undefined {
  const named = serviceNamed(known, host, namespace);
  if (named && (named.isQualified || form !== undefined || !portProblem(known, named.id, port).problem))
    return { service: named.id, pod: named.pod };
  const nodePortOf = serviceAtNodePort(known, host, port);
  return nodePortOf || form === 'server' || holdersOf(known, host).length > 0 ? { address: host, nodePortOf } : undefined;
}

/** `known` supplies the entities. Pass the state before a change to find the names that no longer resolve after it. */
export function addressEdges(inventory: Inventory, known: Inventory = inventory): Edge[] {
  const usesDns = new Set<EntityId>();
  const matching = mentionsOf(inventory, (mention, namespace) => matchMention(known, mention, namespace) !== undefined);
  return matching.flatMap((mention): Edge[] => {
    const match = matchMention(known, mention, mention.namespace);
    if (!match || mention.form === 'api') return [];
    const { from, when, via, place, port, form } = mention;
    const edge = {
      from,
      type: 'address',
      when,
      basis: form === 'server' ? 'stated' : 'inferred',
      via,
      place,
      ...(port && { port }),
    } as const;
    if ('address' in match) return holderEdges(inventory, known, mention, edge, match.nodePortOf);
    const object = inventory.objects!.get(from)!;
    if (object.withoutClusterDns) return [];
    const lookup: Edge[] = [];
    if (object.ports && object.kind !== 'Service' && !usesDns.has(`${from} ${when}`) && usesDns.add(`${from} ${when}`))
      lookup.push({ from, to: DNS, type: 'address', when, basis: 'inferred', via: `${via} names a Service`, place });
    const isAlias = servicesById(inventory).get(match.service)?.type === 'ExternalName';
    const problem = isAlias ? {} : portProblem(inventory, match.service, port);
    const use = { ...edge, to: match.service, ...(match.pod && { toPods: [match.pod] }), ...problem };
    return [...withUnmount(use, mention, object), ...lookup];
  });
}

/** Unmounting a network volume blocks while its server is gone. */
const withUnmount = (edge: Edge, { form }: Mention, { kind }: ClusterObject): Edge[] =>
  form === 'server' && kind !== 'Service' ? [edge, { ...edge, when: 'stop' }] : [edge];

const portAtNodePort = ({ objects }: Inventory, service: EntityId, port: number | undefined): number =>
  objects!.get(service)!.ports!.find(({ nodePort }) => nodePort === port)!.port;

function holderEdges(inventory: Inventory, known: Inventory, mention: UsedMention, edge: Omit<Edge, 'to'>, nodePortOf?: EntityId): Edge[] {
  const { from, host, form } = mention;
  const object = inventory.objects!.get(from)!;
  const holders = holdersOf(known, host);
  const viaNodePort = nodePortOf ? [{ ...edge, to: nodePortOf, port: portAtNodePort(known, nodePortOf, mention.port) }] : [];
  const isOwn = holders.some(({ id }) => id === from || (object.node !== undefined && id === nodeId(object.node)));
  const isAnnouncer = podVendors().some(
    (pod) => object.name.includes(pod) && holders.some(({ id }) => id.startsWith(`LoadBalancer ${pod}`)),
  );
  if (isOwn || isAnnouncer || (holders.length === 0 && form !== 'server')) return viaNodePort;
  const address = resolveAddress(inventory, host);
  return [...withUnmount({ ...edge, to: address.id }, mention, object), ...viaNodePort, ...address.edges];
}
