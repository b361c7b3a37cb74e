/** The IP addresses that add-ons record for a node, such as the one that a network plugin has detected. */
import { addressesIn } from '../../../../input/collect/plain-values.js';
import { recordsOf } from '../../../../model/values.js';
import type { NodeState } from '../../node-state.js';

const hostsIn = (value: string): string[] => addressesIn(value).map((address) => address.split('/')[0]!);

/** The types, such as `InternalIP`, of those addresses of the node that a value has. */
export function addressTypesOf(value: string, { status }: NodeState): unknown[] {
  const hosts: readonly unknown[] = hostsIn(value);
  return recordsOf(status.addresses).flatMap(({ type, address }) => (hosts.includes(address) ? [type] : []));
}

/** Tunnels and pod ranges get other addresses from the same range, which has one first octet or group. The project's own approximation. */
const rangeOf = (host: string): string => host.split(/[.:]/)[0]!;

/** Whether a value no longer has the node's own address, or, on the same machine, has moved to another range. `to` is empty if it is lost. */
export function hasLostAddress(from: string, to: string, earlier: NodeState, node: NodeState): boolean {
  const [had, has] = [addressTypesOf(from, earlier), addressTypesOf(to, node)];
  if (had.length > 0) return had.includes('InternalIP') ? !has.includes('InternalIP') : has.length === 0;
  const [former, current] = [from, to].map((value) => hostsIn(value).map(rangeOf)) as [string[], string[]];
  const hasMoved = former.length > 0 && current.length > 0 && !former.some((range) => current.includes(range));
  return hasMoved && has.length === 0 && node.uid === earlier.uid;
}
