/** Emulated reboots. Each control-plane node has a loopback address that forwards to the real API server while that node serves. */
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ControlPlane } from '../../controllers/control-plane.js';
import { patch } from '../../differential/cluster.js';
import { GRACE_SECONDS, type GeneratedEnding, SERVER_START_SECONDS } from './generate.js';

type Node = GeneratedEnding['nodes'][number];

/** It runs nothing, and only leaves a request for a reboot. */
const SSH = '#!/bin/sh\n: >"$(dirname "$0")/$1.reboots"\nexit 255\n';
const POLL_MS = 200;

function forwarder(plane: ControlPlane, node: Node) {
  const port = Number(/https:\/\/127\.0\.0\.1:(\d+)/.exec(readFileSync(plane.kubeconfig, 'utf8'))![1]);
  const sockets = new Set<Socket>();
  let server: Server | undefined;

  function forward(client: Socket) {
    const upstream = connect(port, '127.0.0.1');
    for (const socket of [client, upstream]) sockets.add(socket.on('error', () => undefined));
    client.pipe(upstream).pipe(client);
  }

  return {
    open() {
      if (node.spec.taints.length > 0) server = createServer(forward).listen(6443, node.status.addresses[0].address);
    },
    close() {
      server?.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** `bin` is the folder of the `ssh` that the script must find first. */
export function startHosts(plane: ControlPlane, { id, nodes, rebootSeconds }: GeneratedEnding) {
  const bin = join(plane.folder, `${id}-bin`);
  mkdirSync(bin);
  writeFileSync(join(bin, 'ssh'), SSH);
  chmodSync(join(bin, 'ssh'), 0o755);
  let isStopped = false;
  let rebooting = 0;

  async function report(name: string, ready: string, nodeInfo = {}) {
    const status = await patch(plane, `/api/v1/nodes/${name}/status`, {
      status: { conditions: [{ type: 'Ready', status: ready }], nodeInfo },
    });
    if (status !== 200) throw new Error(`status ${status} for the Node ${name}`);
  }

  async function reboot(name: string) {
    await pause(GRACE_SECONDS * 1000);
    await report(name, 'Unknown');
    await pause((rebootSeconds - GRACE_SECONDS) * 1000);
    await report(name, 'True', { bootID: `${name}-${Date.now()}` });
    await pause(SERVER_START_SECONDS * 1000);
  }

  async function serve(node: Node) {
    const server = forwarder(plane, node);
    const request = join(bin, `${node.metadata.name}.reboots`);
    for (server.open(); !isStopped; await pause(POLL_MS)) {
      if (!existsSync(request)) continue;
      rmSync(request);
      server.close();
      rebooting++;
      await reboot(node.metadata.name);
      rebooting--;
      server.open();
    }
    server.close();
  }

  const serving = Promise.all(nodes.map(serve));
  return {
    bin,
    isBusy: () => rebooting > 0,
    async stop() {
      isStopped = true;
      await serving;
    },
  };
}
