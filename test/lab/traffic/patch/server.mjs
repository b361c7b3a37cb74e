/**
 * The program of each application: it listens after START_SECONDS, and answers `/slow/N` after N seconds and `/stream` without an end.
 * After SIGTERM it asks clients to close their connections, and exits after STOP_SECONDS, or never.
 */
import { createServer } from 'node:http';

const { START_SECONDS, STOP_SECONDS } = process.env;
let isStopping = false;

const server = createServer({ keepAliveTimeout: 120_000 }, ({ url }, response) => {
  if (url === '/stream') {
    const timer = setInterval(() => response.write('.'), 1000);
    response.on('close', () => clearInterval(timer)).flushHeaders();
  } else {
    const seconds = Number(/^\/slow\/(\d+)$/.exec(url)?.[1] ?? 0);
    setTimeout(() => response.writeHead(200, isStopping ? { connection: 'close' } : {}).end('ok'), seconds * 1000);
  }
});

setTimeout(() => server.listen(8080), Number(START_SECONDS) * 1000);
process.on('SIGTERM', () => {
  isStopping = true;
  if (STOP_SECONDS !== 'never') setTimeout(() => process.exit(0), Number(STOP_SECONDS) * 1000);
});
