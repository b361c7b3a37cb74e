import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { sealTypeOf } from '../../../src/plugins/addons/vault/vault.js';
import { vault } from './clusters.js';
import { lint, nodes, roll, run } from './helpers.js';

const test = suite('Vault');

const cluster = (config: string, container = {}) => [...nodes(), ...vault(config, container)];

test('a restarted Vault server stays sealed without a seal stanza or an unseal step', () => {
  assert.is(lint(cluster('ui = true'), [roll()]).blocked?.severity, 'error');
  assert.is(lint(cluster('seal "awskms" {}'), [roll()]).blocked, undefined);
  const { blocked, timeline } = lint(cluster('ui = true'), [roll('reboot', run('kubectl -n db exec -it $POD -- vault operator unseal'))]);
  assert.equal([blocked, timeline.stuck], [undefined, undefined]);
});

test('whether Vault unseals itself is unknown if the seal may be configured in a Secret', () => {
  for (const container of [{ envFrom: [{ secretRef: { name: 'seal' } }] }, { args: ['vault server -config=/a -config=/b'] }])
    assert.is(lint(cluster('ui = true', container), [roll()]).blocked?.severity, 'warning');
});

test('commented-out and disabled seal stanzas are ignored', () => {
  for (const config of ['#seal "gcpckms" {\n#}', '/* seal "awskms" {} */', 'seal "awskms" { disabled = "true" }'])
    assert.is(sealTypeOf(config), 'shamir');
  assert.is(sealTypeOf('{"api_addr": "https://a", "seal": {"transit": {}}}'), 'transit');
});

test.run();
