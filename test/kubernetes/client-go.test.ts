import { healthCheckOf } from '../../src/engine/simulate/connections/clients/traits.js';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clientFacts } from '../../src/kubernetes/client-go.js';

test('rules and simulation agree that only an integer zero disables the HTTP/2 health check', () => {
  for (const [value, enabled] of Object.entries({ '0': false, '00': false, '5': true, '': true, ' 0': true, '0.0': true, '0s': true })) {
    const environment = { HTTP2_READ_IDLE_TIMEOUT_SECONDS: value };
    assert.is(clientFacts('v1.31.4', environment).healthCheck, enabled, `rules: "${value}"`);
    assert.is(healthCheckOf('v1.31.4', environment).healthCheck, enabled, `simulation: "${value}"`);
  }
});

test('an empty or malformed HTTP/2 health check timeout keeps its default', () => {
  const detection = (value: string) =>
    healthCheckOf('v1.31.4', { HTTP2_READ_IDLE_TIMEOUT_SECONDS: value, HTTP2_PING_TIMEOUT_SECONDS: value }).healthCheckTime.most;
  assert.equal(['5', '', '2.5', '1e1'].map(detection), [10_000, 45_000, 45_000, 45_000]);
});

test.run();
