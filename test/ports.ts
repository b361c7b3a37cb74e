/** Loopback ports for the servers that tests start. */
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/** Below Linux's ephemeral range (32768 to 60999, ip-sysctl), where an outgoing connection could take a port before its server binds it. */
const [FIRST, END] = [10_300, 30_000];
const taken = new Set<number>();

const canBind = (port: number) =>
  new Promise<boolean>((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });

export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(FIRST, END);
    if (taken.has(port)) continue;
    taken.add(port);
    if (await canBind(port)) return port;
  }
}
