/** The addresses at which clients reach Services, Ingresses and Gateways. */
import { recordsOf, stringOf, valuesAt } from '../../../model/values.js';
import type { ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';

const PATHS = [
  'status.loadBalancer.ingress.ip',
  'status.loadBalancer.ingress.hostname',
  'status.addresses.value',
  'spec.clusterIP',
  'spec.externalIPs',
];
const KINDS = ['Service', 'Ingress.networking.k8s.io', 'Gateway.gateway.networking.k8s.io'];

const addressesOf = ({ content }: ListedObject): string[] =>
  PATHS.flatMap((path) => valuesAt(content, path))
    .map(stringOf)
    .filter(Boolean);

export function addressDifferences({ before, now, next }: Comparison): Difference[] {
  // Some load balancers publish the addresses of the nodes that serve them.
  const nodeAt = new Map<unknown, string>();
  for (const { name, status } of before.nodes.values()) for (const { address } of recordsOf(status.addresses)) nodeAt.set(address, name);
  return KINDS.flatMap(now.objects).flatMap((object) => {
    const earlier = before.find(object);
    if (!earlier || object.metadata.deletionTimestamp != null) return [];
    const [had, has] = [addressesOf(earlier), addressesOf(object)];
    const added = has.filter((address) => !had.includes(address));
    const lost = had.filter((address) => !has.includes(address));
    if (lost.length === 0)
      return added.length === 0 ? [] : differenceOf('endpoints', object, 'address', `has the new address ${added.join(', ')}`, 'listed');
    // An object that was created again, or a Service of another type, gets other addresses.
    const isShared = object.metadata.uid === earlier.metadata.uid && object.spec.type === earlier.spec.type;
    return lost.map((address) => {
      const node = nodeAt.get(address);
      const hasMoved =
        node !== undefined &&
        has.some(
          (other) =>
            other !== object.spec.clusterIP && (node === next || added.includes(other) || now.nodes.get(node)?.isLeaving !== false),
        );
      const predicate = `lost the address ${address}${added.length === 0 ? '' : `, and has ${added.join(', ')} instead`}`;
      return { ...differenceOf('endpoints', object, address, predicate, hasMoved ? 'listed' : 'blocks'), node, isShared };
    });
  });
}
