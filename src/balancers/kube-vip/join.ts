import { range } from '../../model/duration.js';
import type { LoadBalancer } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import { unsimulatedField, type WithUnsimulated } from '../unsimulated.js';

type Instance = WithUnsimulated<LoadBalancer>;

const longestFailover = ({ failover }: Instance): number => range(failover)?.most ?? Number.MAX_SAFE_INTEGER;

/**
 * One balancer per virtual IP from kube-vip's pods and manifests, with the settings of the slowest. Its members are the nodes of its
 * pods; a manifest names no node and is assumed to run on the whole control plane.
 */
export function joinKubeVip(instances: readonly Instance[], controlPlane: ReadonlySet<string>): Instance[] {
  const addresses = [...new Set(instances.map(({ address }) => address))];
  return addresses.map((address) => {
    const group = instances.filter((instance) => instance.address === address);
    const slowest = group.toSorted((a, b) => longestFailover(b) - longestFailover(a))[0]!;
    const running = new Set(group.flatMap(({ members = [] }) => members.map(({ node }) => node)));
    const hosts = [...controlPlane].filter((node) => running.has(node));
    // With lb_enable, IPVS also forwards to API servers on nodes without kube-vip.
    const members = hosts.length === 0 || slowest.lbEnable ? [...controlPlane] : hosts;
    return {
      ...slowest,
      name: addresses.length > 1 && address !== undefined ? `kube-vip ${address}` : 'kube-vip',
      members: members.map((node) => ({ node, at: placeOf(slowest) })),
      ...(hosts.length > 0 && hosts.length < members.length && { hosts }),
      ...unsimulatedField(group.flatMap(({ unsimulated }) => unsimulated ?? [])),
    };
  });
}
