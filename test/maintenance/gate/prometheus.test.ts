/** `--alerts` against a real Prometheus and a real Alertmanager, which the tests start on the loopback address. */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { freePort } from '../../ports.js';
import { requiresPrograms } from '../../requires.js';
import { snapshot, workersOnly } from './cluster.js';
import { HANG_TIMEOUT_MS } from '../../hang-timeout.js';

const test = suite('gate: alerts of real servers');

async function until(url: string, text: string) {
  for (const end = Date.now() + HANG_TIMEOUT_MS; Date.now() < end; await pause(200))
    if ((await fetch(url).then((response) => response.text(), String)).includes(text)) return;
  assert.unreachable(`${url} never had ${text}`);
}

async function withServer(program: string, flags: string[], files: Record<string, string>, use: (server: Server) => Promise<void>) {
  const { folder, remove } = folderWith(files);
  const address = `127.0.0.1:${await freePort()}`;
  const child = spawn(program, ['--config.file=config.yaml', `--web.listen-address=${address}`, ...flags], {
    cwd: folder,
    stdio: 'ignore',
  });
  const closed = new Promise((resolve) => child.on('close', resolve));
  const url = `http://${address}`;
  const server = {
    url,
    folder,
    collect: () =>
      writeFileSync(join(folder, 'a.json'), JSON.stringify({ ...snapshot(workersOnly(), 0), collectedAt: new Date().toISOString() })),
    gate: (...args: string[]) => premortem(['gate', '--since', 'a.json', '--current', 'a.json', '--alerts', url, ...args], { cwd: folder }),
    stop: () => (child.kill('SIGKILL'), closed),
  };
  try {
    await until(`${url}/-/healthy`, program === 'prometheus' ? 'Healthy' : 'OK');
    await use(server);
  } finally {
    await server.stop();
    remove();
  }
}
interface Server {
  url: string;
  folder: string;
  collect: () => void;
  gate: (...args: string[]) => ReturnType<typeof premortem>;
  stop: () => Promise<unknown>;
}

const rules = (...names: string[]) =>
  JSON.stringify({ groups: [{ name: 'a', rules: names.map((alert) => ({ alert, expr: 'vector(1)' })) }] });

requiresPrograms(test, 'prometheus')('Prometheus: only an alert that began after --since blocks', () => {
  const files = { 'config.yaml': 'global: { evaluation_interval: 200ms }\nrule_files: [rules.yaml]\n', 'rules.yaml': rules('Old') };
  return withServer(
    'prometheus',
    ['--storage.tsdb.path=data', '--web.enable-lifecycle'],
    files,
    async ({ url, folder, collect, gate, stop }) => {
      await until(`${url}/api/v1/query?query=ALERTS`, 'Old');
      collect();
      assert.is(gate().status, 0);
      writeFileSync(join(folder, 'rules.yaml'), rules('Old', 'New'));
      await fetch(`${url}/-/reload`, { method: 'POST' });
      await until(`${url}/api/v1/query?query=ALERTS`, 'New');
      const { status, stdout } = gate();
      assert.match(stdout, /Waiting for the cluster:\s+- alert New is firing.*alert Old is firing \[there-before\]/s);
      assert.equal([status, gate('--accept', 'alert New').status], [1, 0]);
      await stop();
      assert.match(gate().stdout, /cannot read the alerts of.*DO NOT CONTINUE/s);
    },
  );
});

requiresPrograms(test, 'prometheus-alertmanager')('Alertmanager: a new alert blocks until it is silenced', () => {
  const files = { 'config.yaml': 'route: { receiver: none }\nreceivers: [{ name: none }]\n' };
  return withServer(
    'prometheus-alertmanager',
    ['--storage.path=data', '--cluster.listen-address='],
    files,
    async ({ url, collect, gate }) => {
      async function post(path: string, body: object) {
        const headers = { 'content-type': 'application/json', connection: 'close' };
        assert.ok((await fetch(`${url}/api/v2/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).ok);
      }
      await post('alerts', [{ labels: { alertname: 'Old' } }]);
      await pause(10);
      collect();
      assert.is(gate().status, 0);
      await post('alerts', [{ labels: { alertname: 'New' } }]);
      assert.match(gate().stdout, /- alert New is firing.*DO NOT CONTINUE/s);
      const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) };
      await post('silences', {
        matchers: [{ name: 'alertname', value: 'New', isRegex: false }],
        ...times,
        createdBy: 'test',
        comment: 'test',
      });
      assert.match(gate().stdout, /alert New is silenced.*PASSED/s);
    },
  );
});

test.run();
