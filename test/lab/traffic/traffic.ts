/** Starts one client process for each node that sends requests, and one for the load balancers. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Cluster } from './cluster.js';
import { pathOf } from './deploy.js';
import { onNode } from './network.js';
import { OUTSIDE, type Request } from './records.js';
import { commandFor } from './sandbox.js';

export type Target = { readonly workload: string; readonly port: number } & ({ host: string } | { healthCheckPort: number });

interface Service {
  readonly metadata: { name: string };
  readonly spec: { clusterIP: string; ports: { port: number; nodePort: number }[]; healthCheckNodePort?: number };
}

/** Runs a client until the returned function is called, which gives the client's records. */
export async function startClient<Item>([program, ...args]: readonly string[]) {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function nextLine(): Promise<string> {
    const { done, value } = await lines.next();
    if (done) throw new Error('a client has ended');
    return value;
  }
  await nextLine();
  return async (): Promise<Item[]> => {
    child.stdin.end();
    return JSON.parse(await nextLine());
  };
}

/** `clientsOf` gives the nodes that send requests to a workload. Returns a function that stops the traffic. */
export async function startTraffic(cluster: Cluster, clientsOf: (workload: string) => readonly string[]) {
  const targets = new Map<string, Target[]>();
  const add = (client: string, target: Target) => targets.set(client, [...(targets.get(client) ?? []), target]);
  for (const { metadata, spec } of await cluster.list<Service>(pathOf('v1', 'Service'))) {
    const [workload, { port, nodePort }] = [metadata.name, spec.ports[0]];
    for (const node of new Set(clientsOf(workload))) add(node, { workload, host: spec.clusterIP, port });
    if (spec.healthCheckNodePort) add(OUTSIDE, { workload, port: nodePort, healthCheckPort: spec.healthCheckNodePort });
  }
  const stops = await Promise.all(
    [...targets].map(([name, own]) =>
      startClient<Request>([...(name === OUTSIDE ? [] : onNode(name)), ...commandFor('client.ts'), name, JSON.stringify(own)]),
    ),
  );
  return async () => (await Promise.all(stops.map((stop) => stop()))).flat().sort((a, b) => a.at - b.at);
}
