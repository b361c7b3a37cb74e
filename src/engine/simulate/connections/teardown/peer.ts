import type { Machine } from '../../nodes/machines.js';
import type { Peer } from './dead-connection.js';

/** A stopped host as a peer. If its firewall drops packets of unknown connections, it never answers. */
export function peerOf(machine: Machine): Peer {
  const name = machine.host.name;
  if (machine.host.node.dropsUnknownConnections === true)
    return { name, answersAt: () => false, certainlyAnswersAt: () => false, answersFrom: () => undefined, whenBack: () => undefined };
  const { answersAt, certainlyAnswersAt, answersFrom, whenBack } = machine;
  return { name, answersAt, certainlyAnswersAt, answersFrom, whenBack };
}
