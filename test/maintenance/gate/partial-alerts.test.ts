/** `--alerts` against a server of the test that answers like Thanos when a store is down. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { alertServerOf, checkAlerts } from '../../../src/cli/gate/alerts.js';

const test = suite('gate: partial answers about alerts');

/** The fields are added to an empty answer: `current` to that about now, and `earlier` to that about the snapshot's time. */
async function blockingFor(current: object, earlier: object = {}) {
  const server = createServer(({ url }, response) => {
    const answer = { status: 'success', data: { resultType: 'vector', result: [] }, ...(url!.includes('time=') ? earlier : current) };
    response.writeHead(200, { connection: 'close' }).end(JSON.stringify(answer));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const found = await checkAlerts(alertServerOf(url, undefined), 1000).finally(() => server.close());
  return found.map(({ outcome, message }) => `${outcome}: ${message.replace(url, 'URL')}`);
}

test('a partial answer blocks, and its warning is masked', async () => {
  assert.equal(await blockingFor({ warnings: ['fetch series from https://a:hunter22pw@store: connection refused'] }), [
    'blocks: the answer of URL may lack alerts: fetch series from https://a:********@store: connection refused',
  ]);
  assert.equal(await blockingFor({ isPartial: true }), ['blocks: the answer of URL may lack alerts: it is marked as partial']);
});

test('a complete answer about now passes, whatever is known of the earlier time', async () => {
  assert.equal(await blockingFor({ warnings: [], infos: ['a hint'], isPartial: false }, { warnings: ['a store is down'] }), []);
});

test.run();
