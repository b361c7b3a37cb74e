/** A bridge in the lab's own network namespace, and one namespace for each node. No namespace has a default route. */
import { execFileSync } from 'node:child_process';
import { networkInterfaces } from 'node:os';

export const NODES = ['w1', 'w2', 'w3'];
/** The further nodes of the lab for patching: the control plane, dedicated nodes for the ingress, and one that only sends requests. */
export const SERVERS = ['cp1', 'cp2', 'cp3'];
export const EDGE_NODES = ['e1', 'e2'];
export const CLIENT_NODE = 'client';
const ALL_NODES = [...NODES, CLIENT_NODE, ...SERVERS, ...EDGE_NODES];
/** The address of the load balancer, and of a control plane that has no nodes. */
export const BRIDGE_ADDRESS = '10.50.0.1';
export const SERVICE_RANGE = '10.96.0.0/16';

const numberOf = (node: string) => ALL_NODES.indexOf(node) + 1;
export const addressOf = (node: string) => `10.50.0.${10 + numberOf(node)}`;
export const podRangeOf = (node: string) => `10.244.${numberOf(node)}.0/24`;

const ip = (commands: readonly string[], ...options: string[]) =>
  execFileSync('ip', [...options, '-batch', '-'], { input: commands.join('\n') });
const routesTo = (nodes: readonly string[]) => nodes.map((node) => `route add ${podRangeOf(node)} via ${addressOf(node)}`);

export function createBridge() {
  // A new namespace has no interface that is up.
  if (Object.keys(networkInterfaces()).length > 0) throw new Error('the traffic lab runs only in its sandbox');
  ip([
    'link set lo up',
    'link add br0 address 02:00:00:00:00:ff type bridge',
    `addr add ${BRIDGE_ADDRESS}/24 dev br0`,
    'link set br0 up',
    ...routesTo(ALL_NODES),
  ]);
}

/** The MAC address is fixed, so that the neighbours' ARP caches are still right after a reboot. */
export function connect(node: string) {
  ip([
    `netns add ${node}`,
    `link add ${node} type veth peer name eth0 address 02:00:00:00:00:0${numberOf(node)} netns ${node}`,
    `link set ${node} master br0 up`,
  ]);
  const routes = [`route add ${SERVICE_RANGE} dev eth0`, ...routesTo(ALL_NODES.filter((other) => other !== node))];
  ip(['link set lo up', `addr add ${addressOf(node)}/24 dev eth0`, 'link set eth0 up', ...routes], '-n', node);
}

export const disconnect = (node: string) => void ip([`link del ${node}`, `netns del ${node}`]);

/** The prefix of a command that runs in the network namespace of a node. */
export const onNode = (node: string) => ['nsenter', `--net=/run/netns/${node}`];

/** Sets the bridge's ports, as a switch does: the nodes lose the carrier, and keep their addresses and routes. */
export const setLinks = (nodes: readonly string[], state: 'up' | 'down') => void ip(nodes.map((node) => `link set ${node} ${state}`));
