/** Runs generated shell lines against a real HAProxy on loopback, and compares its servers with the simulation after each line. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { readInputs } from '../../../src/check.js';
import { LIKELY_SCENARIO } from '../../../src/engine/simulate/engine/choices.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { haproxy } from '../../../src/plugins/balancers/haproxy/vendor.js';
import { runbook } from '../../input/runbooks/helpers.js';
import { clusterOf } from '../../kubernetes/procedure/sites.js';
import { randomIntegers } from '../../property.js';

const SERVERS = ['cp-1', 'cp-2', 'cp-3'];
const LINES = 6;
const CHANGES =
  `disable server @, enable server @, enable server @, set server @ state ready, set server @ state drain, set server @ state maint,
  shutdown sessions server @, set weight @ 0, set server @ weight 0%, set weight @ 100%, set server @ weight 1, get weight @`.split(/,\s+/);
/** What HAProxy refuses, and what is not simulated. */
const OTHERS = ['disable server @x', 'disable server x@', 'set server @ state down', 'set server @ health down', 'set weight @ 7'];

/** Bash reads its start-up files if its input is a socket, which is slow. */
const shell = async (line) => (await promisify(execFile)('bash', ['--norc', '-c', line])).stdout;

/** cp-3 stays in service, so that clients always have a server to move to. */
function lineOf(pick, socket, isOdd) {
  const name = pick(SERVERS.slice(0, 2));
  const statement = (from = CHANGES) => pick(from).replace('@', () => `api/${name}`);
  if (isOdd) return `echo "${statement(OTHERS)}" | socat stdio ${socket}`;
  const client = pick([`socat -t 30 stdio ${socket}`, `socat -t30 - UNIX-CONNECT:${socket}`, `socat -t 30 unix-connect:${socket} STDIO`]);
  return pick([
    `echo "${statement()}" | ${client}`,
    `echo '${statement()}; ${statement()}' | ${client} >/dev/null`,
    `${client} <<< "${statement()}"`,
    `printf '%s\\n' "${statement()}" | ${client}`,
    `${client} <<END\nprompt\n${statement()}\n${statement()}\nquit\nEND`,
    `for n in cp-1 cp-2; do echo "${pick(CHANGES).replace('@', () => 'api/$n')}" | ${client}; done`,
    haproxy.memberCommand({ pool: 'api', adminSocket: socket }, { name }, pick(['enable', 'disable', 'force-offline'])),
  ]);
}

/** For each server: whether it takes new connections, and whether it has kept those from the start. Undefined for a doubt. */
function predict(lines, balancer) {
  const script = runbook('run.sh', `#!/bin/bash\nkubectl cordon w-1\n${lines.join('\n')}\n`);
  const { pairs, findings } = readInputs([
    script,
    parseInput({ file: 'c.json', text: clusterOf('kubeadm', { loadBalancers: [balancer] }) }),
  ]);
  if (findings.some(({ doubt }) => doubt)) return undefined;
  const closed = new Set();
  const { left } = simulateRun(pairs[0].inventory, pairs[0].plan, LIKELY_SCENARIO, undefined, true, ({ connections }) => {
    const { cut } = connections;
    connections.cut = (name, server, cause) => closed.add(server) && cut(name, server, cause);
    return () => undefined;
  });
  return SERVERS.map((name) => ({ serves: !left.out[0].members.includes(name), keeps: !closed.has(name) }));
}

async function measure(socket) {
  const rows = (await shell(`echo 'show stat' | socat -t 30 stdio ${socket}`)).split('\n').map((line) => line.split(','));
  return SERVERS.map((name) => {
    const field = (column) => rows.find((row) => row[1] === name)[rows[0].indexOf(column)];
    return { serves: /^(?:UP|no check)/.test(field('status')) && field('weight') !== '0', keeps: field('scur') === '1' };
  });
}

const configuration = (folder, port, onMarkedDown) => `global
  stats socket ${folder}/admin.sock level admin
  nbthread 1
  maxconn 50
listen api
  bind ${folder}/api.sock
  balance roundrobin
  timeout connect 5s
  timeout client 5m
  timeout server 5m
${SERVERS.map((name) => `  server ${name} 127.0.0.1:${port}${onMarkedDown === 'none' ? '' : ` on-marked-down ${onMarkedDown}`}`).join('\n')}
`;

/** The outcome of each line: `agrees`, `doubt` where one is expected, or the disagreement. */
export async function compare(seed) {
  const below = randomIntegers(seed);
  const pick = (items) => items[below(items.length)];
  const folder = mkdtempSync(join(tmpdir(), 'pm-runtime-'));
  const adminSocket = join(folder, 'admin.sock');
  const onMarkedDown = pick(['none', 'shutdown-sessions']);
  const balancer = { name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', pool: 'api', members: SERVERS, adminSocket, onMarkedDown };
  const backend = createServer((peer) =>
    peer
      .on('error', () => undefined)
      .resume()
      .write('hello'),
  ).listen(0, '127.0.0.1');
  await once(backend, 'listening');
  writeFileSync(join(folder, 'cfg'), configuration(folder, backend.address().port, onMarkedDown));
  const proxy = spawn('haproxy', ['-db', '-f', join(folder, 'cfg')], { stdio: 'ignore' });
  try {
    await shell(`echo "show info" | socat -t 30 stdio UNIX-CONNECT:${adminSocket},retry=600,interval=0.05`);
    await Promise.all(
      SERVERS.map(() =>
        once(
          connect(join(folder, 'api.sock')).on('error', () => undefined),
          'data',
        ),
      ),
    );
    const lines = [];
    const outcomes = [];
    while (lines.length < LINES) {
      const isOdd = lines.length === LINES - 1;
      lines.push(lineOf(pick, adminSocket, isOdd));
      await shell(lines.at(-1));
      const ours = predict(lines, balancer);
      const real = await measure(adminSocket);
      if (isOdd && !ours) outcomes.push('doubt');
      else outcomes.push(!isOdd && isDeepStrictEqual(ours, real) ? 'agrees' : JSON.stringify({ seed, onMarkedDown, lines, ours, real }));
    }
    return outcomes;
  } finally {
    proxy.kill('SIGKILL');
    backend.close();
    rmSync(folder, { recursive: true });
  }
}
