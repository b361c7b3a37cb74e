/**
 * Usage: client.ts FLOWS [TIMEOUT_MS]. Sends requests until standard input closes. No HTTP request is retried.
 * Prints one line once every flow works, and at the end the counts as JSON.
 */
import { Resolver } from 'node:dns/promises';
import { Agent, get } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { untilNone } from '../until.js';
import type { Count, Flow } from './judge.js';
import { SLOW_SECONDS } from './shape.js';

const TIMEOUT_MS = Number(process.argv[3] ?? 10_000);
const INTERVAL_MS = { new: 250, 'keep-alive': 500, slow: 2000, stream: 1000, lookup: 250, connect: 500 };
/** As in `../client.ts`, no request reuses the source port of an unanswered one. A lasting connection gets its port from the kernel. */
const PORTS = { first: 11_000, count: 19_000 };

const ended = new AbortController();
let connections = 0;
const nextPort = () => PORTS.first + (connections++ % PORTS.count);

const request = ({ address, target }: Flow, path: string, options: object = {}) =>
  new Promise<void>((done, failed) => {
    const asked = get({
      host: address,
      path,
      headers: { host: target },
      agent: false,
      localPort: nextPort(),
      timeout: TIMEOUT_MS,
      ...options,
    });
    asked.on('timeout', () => asked.destroy(new Error('timeout'))).on('error', failed);
    asked.on('response', (answer) => {
      answer.on('error', failed).on('end', () => (answer.statusCode === 200 ? done() : failed(new Error(`status ${answer.statusCode}`))));
      answer.resume();
    });
  });

const lookUp = ({ address }: Flow) => {
  const resolver = new Resolver({ timeout: 5000, tries: 1 });
  resolver.setServers([address]);
  return resolver.resolve4('kubernetes.default.svc.cluster.local');
};

const SEND: Record<Flow['mode'], (flow: Flow, agent: Agent) => Promise<unknown>> = {
  new: (flow) => request(flow, '/'),
  'keep-alive': (flow, agent) => request(flow, '/', { agent, localPort: undefined }),
  slow: (flow) => request(flow, `/slow/${SLOW_SECONDS}`, { timeout: TIMEOUT_MS + SLOW_SECONDS * 1000 }),
  stream: (flow) =>
    request(flow, '/stream', { signal: ended.signal, localPort: undefined }).catch(
      (error) => ended.signal.aborted || Promise.reject(error),
    ),
  // Two attempts of five seconds are the defaults of resolv.conf(5).
  lookup: (flow) => lookUp(flow).catch(() => lookUp(flow)),
  connect: ({ address, target }) =>
    new Promise((done, failed) => {
      const socket = connect({ host: address, port: target === 'API' ? 443 : 80, localPort: nextPort(), timeout: TIMEOUT_MS }, () =>
        done(socket.destroy()),
      );
      socket.on('timeout', () => socket.destroy(new Error('timeout'))).on('error', failed);
    }),
};

async function run(flow: Flow): Promise<Count> {
  const [agent, sent, failures] = [new Agent({ keepAlive: true }), [] as Promise<unknown>[], [] as Count['failures'][number][]];
  for (; !ended.signal.aborted; await pause(INTERVAL_MS[flow.mode])) {
    const at = Date.now();
    sent.push(
      SEND[flow.mode](flow, agent).catch(({ code, message }) => failures.push({ at, ms: Date.now() - at, cause: code ?? message })),
    );
    if (flow.mode === 'stream') await sent.at(-1);
  }
  await Promise.all(sent);
  agent.destroy();
  return { ...flow, total: sent.length, failures };
}

const flows: Flow[] = JSON.parse(process.argv[2]);
const probes = flows.filter(({ mode }) => mode === 'new' || mode === 'lookup').flatMap((flow) => Array.from({ length: 12 }, () => flow));
await untilNone('no answer', 120, async () => {
  const answers = await Promise.allSettled(probes.map((flow) => SEND[flow.mode](flow, new Agent())));
  return probes.flatMap(({ target }, index) => (answers[index].status === 'rejected' ? target : []));
});
const counts = Promise.all(flows.map(run));
console.log('started');
await text(process.stdin);
ended.abort();
console.log(JSON.stringify(await counts));
