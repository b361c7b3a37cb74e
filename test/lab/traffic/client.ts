/**
 * Usage: client.ts NAME TARGETS. Sends requests to each target until standard input closes.
 * Prints one line when the traffic has started, and at the end the requests as JSON.
 */
import { text } from 'node:stream/consumers';
import { startBalancer } from './balancer.js';
import type { Request } from './records.js';
import { request } from './request.js';
import type { Target } from './traffic.js';

const INTERVAL_MS = 100;
/**
 * Source ports are used in turn, below the ranges of node ports and ephemeral ports. With the kernel's choice, a request
 * could reuse the port of an unanswered one, and the stale conntrack entry would send that request to the deleted pod.
 */
const PORTS = { first: 11_000, count: 19_000 };

const client = process.argv[2];
const targets: Target[] = JSON.parse(process.argv[3]);
const requests: Promise<Request>[] = [];

async function send({ workload, port }: Target, host: string | undefined): Promise<Request> {
  const at = Date.now();
  const result = host ? await request(host, port, PORTS.first + (requests.length % PORTS.count)) : { ok: false, detail: 'no healthy node' };
  return { workload, client, at, ms: Date.now() - at, ...result };
}

const timers = await Promise.all(
  targets.map(async (target) => {
    const nextHost = 'host' in target ? () => target.host : await startBalancer(target.healthCheckPort);
    return setInterval(() => requests.push(send(target, nextHost())), INTERVAL_MS);
  }),
);
console.log('started');
await text(process.stdin);
for (const timer of timers) clearInterval(timer);
console.log(JSON.stringify(await Promise.all(requests)));
