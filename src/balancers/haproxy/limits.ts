import type { Given } from '../../read/fragment.js';
import type { Unsimulated } from '../unsimulated.js';
import { deciding, word } from './config.js';
import type { Route } from './routes.js';
import type { Server } from './server.js';

const QUEUES = 'the nodes need more connections than it allows';

/** The `maxconn` limits of the process, the frontend, its sockets and the servers (configuration manual 2.6, "maxconn"). */
export function connectionLimits({ front, processLimit }: Route, servers: readonly Server[]): Unsimulated[] {
  const sockets = front?.lines.filter(({ words }) => words[0] === 'bind' && words.includes('maxconn')) ?? [];
  const lines = [processLimit, front && deciding(front, ([keyword]) => keyword === 'maxconn'), ...sockets];
  const limits = lines.map((line) => line && word(line, line.words.indexOf('maxconn') + 1)).filter(isLimit);
  return [
    ...limits.map(({ value, place }) => ({ setting: 'maxconn', effect: QUEUES, place, capacity: Number(value) })),
    ...ofServers(servers),
  ];
}

/** Zero means no limit. */
const isLimit = (given: Given<string> | undefined): given is Given<string> => Number(given?.value) > 0;

/** The capacity that remains while the largest server is down. */
function ofServers(servers: readonly Server[]): Unsimulated[] {
  const active = servers.filter(({ setting }) => !setting('disabled') && !setting('backup'));
  const limits = active.map(({ setting }) => setting('maxconn')).filter(isLimit);
  const needed = Math.max(1, active.length - 1);
  if (limits.length < needed) return [];
  const remaining = limits.toSorted((a, b) => Number(a.value) - Number(b.value)).slice(0, needed);
  const capacity = remaining.reduce((sum, { value }) => sum + Number(value), 0);
  return [{ setting: 'maxconn', effect: `${QUEUES} while one server is down`, place: remaining[0]!.place, capacity }];
}
