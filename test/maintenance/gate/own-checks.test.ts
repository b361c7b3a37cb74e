/** `--check` and `--alerts`, against commands and servers that the tests set up. The lab has the same with a real Prometheus. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { alertServerOf, checkAlerts } from '../../../src/cli/gate/alerts.js';
import { runCheck } from '../../../src/cli/gate/own-checks.js';
import { at, type Item } from './cluster.js';

const test = suite("gate: the user's own checks");

test('a check fails with its status and the last line of its output', async () => {
  assert.is(await runCheck('test "$NODE" = worker-1', 'worker-1'), undefined);
  assert.is(await runCheck('echo first; echo last; exit 4', undefined), 'exited with status 4: last');
  assert.is(await runCheck('kill -TERM $$', undefined), 'was ended by SIGTERM');
  assert.match((await runCheck('no-such-program', undefined))!, 'exited with status 127');
});

test('a check that hangs fails, and one that leaves a process behind does not hang', async () => {
  assert.is(await runCheck('sleep 600 | cat', undefined, 1000), 'did not finish in 1s');
  assert.is(await runCheck('sleep 600 &', undefined), undefined);
});

const SINCE = Date.parse(at(0));

/** `answer` gives the status and the body for a request. */
async function alertsFrom(answer: (url: URL) => [number, unknown], since: number | undefined, login = '', token?: string) {
  const requests: { url: string; authorization: string | undefined }[] = [];
  const server = createServer(({ url, headers }, response) => {
    requests.push({ url: url!, authorization: headers.authorization });
    const [status, body] = answer(new URL(url!, 'http://127.0.0.1'));
    response.writeHead(status, { location: '/elsewhere', connection: 'close' }).end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const found = await checkAlerts(alertServerOf(`http://${login}127.0.0.1:${port}/base`, token), since).finally(() => server.close());
  return { requests, results: found.map(({ outcome, message }) => `${outcome}: ${message.replace(`:${port}`, '')}`) };
}

const vector = (...series: Item[]): [number, unknown] => [
  200,
  { status: 'success', data: { resultType: 'vector', result: series.map((metric) => ({ metric })) } },
];
const firing = (alertname: string, labels: Item = {}) => ({ __name__: 'ALERTS', alertname, alertstate: 'firing', ...labels });
const prometheus = ({ searchParams }: URL) =>
  searchParams.get('time') === String(SINCE / 1000)
    ? vector(firing('DiskFull', { node: 'a' }), firing('Late', { alertstate: 'pending' }))
    : vector(
        firing('DiskFull', { node: 'a' }),
        firing('DiskFull', { node: 'b' }),
        firing('Late'),
        firing('Soon', { alertstate: 'pending' }),
        firing('Watchdog', { severity: 'none' }),
      );

test('an alert of Prometheus blocks unless it was firing with the same labels before', async () => {
  assert.equal((await alertsFrom(prometheus, SINCE)).results, [
    'there-before: alert DiskFull is firing (node=a)',
    'blocks: alert DiskFull is firing (node=b)',
    'blocks: alert Late is firing',
    'listed: alert Soon is pending',
    'listed: alert Watchdog is firing (severity=none)',
  ]);
  assert.is((await alertsFrom(prometheus, undefined)).results[0], 'blocks: alert DiskFull is firing (node=a)');
});

test('an alert of Alertmanager blocks unless it began before or is silenced', async () => {
  const alert = (alertname: string, minutes: number, state = 'active') => ({
    labels: { alertname },
    startsAt: at(minutes),
    status: { state },
  });
  const alerts = [alert('Old', -5), alert('New', 5), alert('Muted', 5, 'suppressed')];
  const { results } = await alertsFrom(({ pathname }) => (pathname === '/base/api/v2/alerts' ? [200, alerts] : [404, 'not found']), SINCE);
  assert.equal(results, [
    'listed: alert Muted is silenced or inhibited',
    'blocks: alert New is firing',
    'there-before: alert Old is firing',
  ]);
});

test('a server that gives no alerts blocks', async () => {
  for (const [answer, why] of [
    [[503, ''], 'it answered with HTTP status 503'],
    [[302, ''], 'it answered with HTTP status 302'],
    [[200, '<html>Sign in</html>'], 'its answer is not JSON'],
    [[200, { status: 'error' }], 'it answers like neither Prometheus nor Alertmanager'],
    [[404, ''], 'it answers like neither Prometheus nor Alertmanager'],
  ] as [[number, unknown], string][])
    assert.equal((await alertsFrom(() => answer, SINCE)).results, [`blocks: cannot read the alerts of http://127.0.0.1/base: ${why}`]);
  assert.match((await alertsFrom((url) => (url.searchParams.has('time') ? [404, ''] : vector()), SINCE)).results.join(), /^blocks/);
});

test('credentials are sent, and never printed', async () => {
  const { requests, results } = await alertsFrom(() => [401, ''], SINCE, 'me:p%40ss+w&rd@');
  assert.is(requests[0]!.authorization, `Basic ${btoa('me:p@ss+w&rd')}`);
  assert.equal(results, ['blocks: cannot read the alerts of http://127.0.0.1/base: it answered with HTTP status 401']);
  assert.is((await alertsFrom(() => vector(), SINCE, '', 'abc\n')).requests[0]!.authorization, 'Bearer abc');
});

test.run();
