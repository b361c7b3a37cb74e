// Usage, in new network and PID namespaces: balanced-clients.mjs PEM CONFIGURATION SERVICES
// Starts TLS servers and HAProxy, and prints what the clients of each service see, before and after the servers go silent.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, get } from 'node:https';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';
import { promisify } from 'node:util';

const [pemFile, configuration, services] = process.argv.slice(2);
const pem = readFileSync(pemFile);
const secureContext = createSecureContext({ ca: pem });
const BALANCER = '192.0.2.10';
// The first failed check after a start marks a server down, and no generated interval exceeds 2s.
const CHECKS_DONE = 5000;
// A kubelet renews its Lease every 10s, and its connection may be idle in between.
const IDLE = 10_000;
const STAGGER = 100;
const PATIENCE = IDLE + 8000;
const SILENCE = 18_000;
const PROBE = 500;
const CLIENTS = Array.from({ length: 18 }, (_, index) => 41 + index);
const SERVERS = [
  ...[11, 12, 13].map((host) => ['api', host, 6443]),
  ...[21, 22, 23].map((host) => ['ingress', host, 30_443]),
  ['other', 31, 8443],
];

const run = (...command) => execFileSync(command[0], command.slice(1));
run('ip', 'link', 'set', 'lo', 'up');
const addresses = [10, ...CLIENTS, ...SERVERS.map(([, host]) => host)].map((host) => `address add 192.0.2.${host}/32 dev lo\n`);
execFileSync('ip', ['-batch', '-'], { input: addresses.join('') });
// The servers listen on other ports, so that HAProxy can bind a wildcard as it does on a host of its own.
const redirects = SERVERS.map(([, host, port]) => `ip daddr 192.0.2.${host} tcp dport ${port} dnat to 192.0.2.${host}:${20_000 + host};`);
const closedPorts = 'ip daddr 192.0.2.11-192.0.2.31 ip protocol tcp dnat to 192.0.2.31:1;';
run('nft', `table ip lab { chain out { type nat hook output priority -100; ${redirects.join(' ')} ${closedPorts} }; }`);

function respond(service, { method, url, socket }, response) {
  if (url === '/endless') return response.write(service);
  if (url === '/watch') {
    response.write(`${service} ${socket.localAddress}`);
    return setTimeout(() => response.end(), IDLE);
  }
  // An API server lets anonymous clients only GET its health endpoints.
  if (service === 'api' && method === 'GET' && /^\/(?:readyz|livez|healthz)$/.test(url)) return response.end('ok');
  return response.writeHead(service === 'api' ? 403 : 404).end();
}

for (const [service, host] of SERVERS) {
  const server = createServer({ key: pem, cert: pem, ca: pem }, (request, response) => respond(service, request, response));
  await once(server.listen(20_000 + host, `192.0.2.${host}`), 'listening');
}

function request([service, port], client, path, patience) {
  const source = { localAddress: `192.0.2.${client}`, agent: false, signal: AbortSignal.timeout(patience) };
  return get({ ...source, host: BALANCER, port, path, servername: `${service}.example`, rejectUnauthorized: false, secureContext });
}

/** The server of the right service that answers a long-lived request to its end, or false. */
const answerTo = (service, client) =>
  new Promise((resolve) => {
    request(service, client, '/watch', PATIENCE).on('response', (response) => {
      let body = '';
      response.on('data', (data) => (body += data));
      response.on('close', () => resolve(response.complete && body.startsWith(service[0]) && body));
    }).on('error', () => resolve(false));
  });

const openWatch = (service, client) =>
  new Promise((resolve) => {
    const watch = request(service, client, '/endless', PATIENCE + SILENCE);
    watch.on('response', (response) => resolve(response.resume())).on('error', () => resolve(watch));
  });

/** The milliseconds until a new client is turned away, and no longer left hanging on a silent server. */
async function hangingTime(service) {
  const start = performance.now();
  while (performance.now() - start < SILENCE) {
    const [error] = await once(request(service, CLIENTS[0], '/watch', PROBE), 'error');
    if (error.name !== 'AbortError') break;
  }
  return Math.round(performance.now() - start);
}

/** All servers go silent together, so that the one with the weakest check decides. */
async function silenceServers(all) {
  const watches = await Promise.all(all.map((service) => Promise.all(CLIENTS.slice(0, 3).map((client) => openWatch(service, client)))));
  const drop = 'table ip silence { chain in { type filter hook input priority 0; ip daddr 192.0.2.11-192.0.2.23 drop; }; }';
  // A blocking call would leave health checks connected and unanswered.
  await promisify(execFile)('nft', [drop]);
  const times = await Promise.all(all.map(hangingTime));
  await sleep(PROBE);
  return times.map((hangs, index) => ({ hangs, keepsWatches: watches[index].some(({ destroyed }) => !destroyed) }));
}

const delays = monitorEventLoopDelay({ resolution: 100 });
delays.enable();
const haproxy = spawn('haproxy', ['-db', '-f', configuration], { stdio: ['ignore', 'ignore', 'pipe'] });
let log = '';
haproxy.stderr.on('data', (data) => (log += data));
await Promise.race([once(haproxy, 'close'), sleep(CHECKS_DONE)]);
const hasStarted = haproxy.exitCode === null;

// A burst of handshakes would delay the answers to the health checks.
const inTurn = (service) => CLIENTS.map((client, index) => sleep(index * STAGGER).then(() => answerTo(service, client)));
const all = Object.entries(JSON.parse(services));
const served = hasStarted ? await Promise.all(all.map((service) => Promise.all(inTurn(service)))) : [[]];
const stall = hasStarted ? delays.max / 1e6 : 0;
const silences = hasStarted && served.flat().every(Boolean) ? await silenceServers(all) : [];
haproxy.kill('SIGKILL');
console.log(JSON.stringify({ served, silences, stall, alert: hasStarted ? undefined : /\[ALERT\].*/.exec(log)?.[0] }));
process.exit(0);
