import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT_SETTINGS, SERVER_SETTINGS } from './controllers/control-plane.js';
import { kubeconfig, trusting, type Write } from './controllers/credentials.js';
import { ADDRESS, type Network, PORT } from './network.js';

/** How often HAProxy looks whether an API server answers. */
export const CHECK = { interval: '500ms', fall: 3, rise: 2 };

/** Two API servers over one etcd, both behind HAProxy, which leads nearly everybody to the first. */
export interface ApiServers {
  readonly first: ChildProcess;
  readonly write: Write;
  /** Starts a program in a namespace, in the lab's folder. */
  readonly inside: (space: string, program: string, args: readonly string[], env?: NodeJS.ProcessEnv) => ChildProcess;
  /** Asks the second one. */
  readonly kubectl: (args: readonly string[], input?: unknown) => { readonly status: number | null; readonly stderr: string };
  readonly change: (...objects: readonly unknown[]) => void;
  /** The kubeconfig for a port of the load balancer, by its index. */
  readonly behind: (port: number) => string;
}

/** Flags as a program takes them. */
export const flags = (given: Readonly<Record<string, string>>): string[] =>
  Object.entries(given).map(([flag, value]) => `--${flag}=${value}`);

/** What tells client-go how soon its HTTP/2 health check notices a dead connection, seconds: an idle time of `0` switches it off. */
export const healthCheck = (idle: string, ping: string) => ({ HTTP2_READ_IDLE_TIMEOUT_SECONDS: idle, HTTP2_PING_TIMEOUT_SECONDS: ping });

/** Waits for something; false where it did not come in time and `what` is empty. */
export async function until(what: string, works: () => boolean | Promise<boolean>, limit = 60_000): Promise<boolean> {
  for (const began = Date.now(); Date.now() - began < limit; await pause(100)) if (await works()) return true;
  if (what !== '') throw new Error(`${what} in time`);
  return false;
}

/** Starts them, and a port of the balancer for each way of treating connections at mark-down. `children` gets every process. */
export async function startApiServers(
  folder: string,
  network: Network,
  ports: readonly ('none' | 'shutdown-sessions')[],
  children: Set<ChildProcess>,
): Promise<ApiServers> {
  const write: Write = (name, text) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const inside: ApiServers['inside'] = (space, program, args, env = {}) => {
    const child = spawn('ip', ['netns', 'exec', space, program, ...args], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'ignore'],
      env: { ...process.env, ...SERVER_SETTINGS, ...env },
    });
    child.on('error', () => undefined);
    children.add(child);
    return child;
  };
  const store = `http://${ADDRESS.other}:2379`;
  inside(
    network.other,
    'etcd',
    flags({ 'data-dir': 'etcd', 'unsafe-no-fsync': 'true', 'listen-client-urls': store, 'advertise-client-urls': store }),
  );
  const credentials = trusting(write);
  const serve = (space: string, address: string) =>
    inside(
      space,
      'kube-apiserver',
      flags({
        'etcd-servers': store,
        'bind-address': address,
        'advertise-address': address,
        'secure-port': `${PORT}`,
        'cert-dir': address,
        ...credentials,
      }),
    );
  const ask = (space: string, address: string, args: readonly string[], input?: unknown) =>
    spawnSync('ip', ['netns', 'exec', space, 'kubectl', '--kubeconfig', `${address}.conf`, ...args], {
      cwd: folder,
      env: { ...process.env, ...CLIENT_SETTINGS },
      input: input === undefined ? '' : JSON.stringify(input),
      encoding: 'utf8',
      timeout: 20_000,
    });
  async function start(space: string, address: string) {
    const server = serve(space, address);
    write(`${address}.conf`, kubeconfig(`https://${address}:${PORT}`));
    await until(`${address} did not answer`, async () => {
      // Each kubectl costs CPU time that the starting server needs.
      await pause(1000);
      if (server.exitCode !== null) throw new Error(`the API server at ${address} exited with ${server.exitCode}`);
      return ask(space, address, ['get', '--raw', '/readyz']).status === 0;
    });
    return server;
  }
  // The servers start in turn, so that only one of them initializes the empty etcd.
  const first = await start(network.server, ADDRESS.server);
  await start(network.other, ADDRESS.other);
  const kubectl: ApiServers['kubectl'] = (args, input) => ask(network.other, ADDRESS.other, args, input);

  const listens = ports.map((onMarkedDown, index) => {
    const port = PORT + index;
    const check = `check inter ${CHECK.interval} fall ${CHECK.fall} rise ${CHECK.rise}${onMarkedDown === 'none' ? '' : ` on-marked-down ${onMarkedDown}`}`;
    return `listen port-${port}\n  bind ${ADDRESS.balancer}:${port}\n  server server ${ADDRESS.server}:${PORT} ${check} weight 256\n  server other ${ADDRESS.other}:${PORT} ${check} weight 1\n`;
  });
  write('haproxy.cfg', `defaults\n  mode tcp\n  timeout connect 1s\n  timeout client 1h\n  timeout server 1h\n${listens.join('')}`);
  inside(network.balancer, 'haproxy', ['-db', '-f', 'haproxy.cfg']);
  return {
    first,
    write,
    inside,
    kubectl,
    change(...objects) {
      const { status, stderr } = kubectl(['apply', '--server-side', '-f', '-'], { apiVersion: 'v1', kind: 'List', items: objects });
      if (status !== 0) throw new Error(stderr);
    },
    behind: (port) => write(`behind-${port}.conf`, kubeconfig(`https://${ADDRESS.balancer}:${PORT + port}`)),
  };
}
