/**
 * New connections while a member refuses them but is still in rotation. The share that fails is measured with HAProxy and nginx in a
 * network namespace, and compared with the prediction for the same settings.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { of, timelineOf } from '../engine/simulate/timeline.js';
import { NGINX_STREAM } from './configs.js';
import { inside, firstOutput } from './inside.js';
import { missing } from './missing.js';

const test = suite('lab: new connections');
const MEMBERS = ['127.0.0.2', '127.0.0.3', '127.0.0.4'];
/** More for each member than there are new ones: it takes as many as the others have before it looks as full as they do. */
const HELD = 90;
const FRESH = 24;
/** A few of 24. */
const WITHIN = 0.2;

const haproxy = (balance: string, redispatch: boolean) => ({
  inventory: `{ name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], balance: ${balance}, redispatch: ${redispatch}, timeouts: { connect: 1s }, monitor: { interval: 20s, fall: 3 } }`,
  command: (folder: string) => ['haproxy', '-f', join(folder, 'cfg')],
  text: () => `defaults
  mode tcp
  timeout connect 1s
  timeout client 1h
  timeout server 1h
  ${redispatch ? '' : 'no '}option redispatch
listen api
  bind 127.0.0.1:7000
  balance ${balance}
${MEMBERS.map((address, at) => `  server s${at} ${address}:7001 check inter 20s fall 3\n`).join('')}`,
});
const nginx = {
  inventory: '{ name: api, vendor: nginx, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], timeouts: { connect: 1s } }',
  command: (folder: string) => ['nginx', '-c', join(folder, 'cfg')],
  text: (folder: string) => `daemon off; master_process off; load_module ${NGINX_STREAM}; pid ${folder}/pid; error_log ${folder}/log;
events { worker_connections 256; }
stream {
  upstream api { ${MEMBERS.map((address) => `server ${address}:7001;`).join(' ')} }
  server { listen 127.0.0.1:7000; proxy_pass api; proxy_connect_timeout 1s; }
}
`,
};
const CASES = {
  'HAProxy roundrobin: the refusing member loses its share of new connections': haproxy('roundrobin', false),
  'HAProxy leastconn: nearly all new connections go to the refusing member': haproxy('leastconn', false),
  'HAProxy leastconn with option redispatch: refused connections go to the next member': haproxy('leastconn', true),
  'nginx retries on the next member, and then skips the refusing one': nginx,
};

/** The share of new connections that the simulation loses while cp-1 refuses them. */
function predicted(inventory: string): number {
  const steps = ['{ id: stop, action: restart, component: kube-apiserver, node: cp-1, duration: 5s }'];
  const impacts = of(timelineOf({ version: 'v1.30.4', balancers: `    - ${inventory}`, steps }), 'api-unavailable');
  return Math.max(0, ...impacts.map(({ fraction }) => fraction));
}

async function measured({ text, command }: (typeof CASES)[keyof typeof CASES], space: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-lab-'));
  const { run, part, end } = inside(space);
  try {
    spawnSync('ip', ['netns', 'add', space]);
    spawnSync('ip', ['-n', space, 'link', 'set', 'lo', 'up']);
    writeFileSync(join(folder, 'cfg'), text(folder));
    const servers = MEMBERS.map((address) => part('server.mjs', 'echo', address, 7001));
    await Promise.all(servers.map(firstOutput));
    run(...command(folder));
    await pause(1000);
    const opener = part('opener.mjs', '127.0.0.1', 7000, HELD, FRESH, 12_000);
    assert.is((await firstOutput(opener)).trim(), 'held');
    // Its kernel ends its connections, and refuses new ones.
    servers[0]!.kill('SIGKILL');
    await pause(300);
    const answers = firstOutput(opener);
    opener.stdin!.write('now\n');
    return (JSON.parse(await answers) as string[]).filter((answer) => answer === '').length / FRESH;
  } finally {
    end();
    spawnSync('ip', ['netns', 'del', space]);
    rmSync(folder, { recursive: true, force: true });
  }
}

const reason = missing();
for (const [index, [description, given]] of Object.entries(CASES).entries()) {
  if (reason !== undefined) test.skip(`${description}: ${reason}`, () => undefined);
  else
    test(description, async () => {
      const [thought, seen] = [predicted(given.inventory), await measured(given, `pmlab-${process.pid}-new-${index}`)];
      console.log(`  ${description}: predicted ${thought.toFixed(2)}, measured ${seen.toFixed(2)}`);
      assert.ok(Math.abs(thought - seen) <= WITHIN, `predicted ${thought}, measured ${seen}`);
    });
}

test.run();
