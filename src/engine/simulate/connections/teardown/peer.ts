import type { Machine } from '../../nodes/machines.js';
import type { Peer } from './dead-connection.js';

/** A peer that never sends a TCP reset. */
export const silentPeer = (name: string): Peer => ({
  name,
  answersAt: () => false,
  certainlyAnswersAt: () => false,
  answersFrom: () => undefined,
  whenBack: () => undefined,
});

/** A stopped host as a peer. If its firewall drops packets of unknown connections, it never answers. */
export function peerOf(machine: Machine): Peer {
  const name = machine.host.name;
  if (machine.host.node.dropsUnknownConnections === true) return silentPeer(name);
  const { answersAt, certainlyAnswersAt, answersFrom, whenBack } = machine;
  return { name, answersAt, certainlyAnswersAt, answersFrom, whenBack };
}
