import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, madeBy, nodes, simulateOnDump, pod, serviceOf } from './dumps.js';
import { impactsOfKind } from './small.js';
import { long } from '../../long.js';

const test = suite('a Vault that starts sealed');

const WORKERS = ['n1', 'n2', 'n3', 'n4'];

/** Three replicas of Vault or another image, as its chart runs them. */
const vault = (container: Record<string, unknown> = {}, others: readonly unknown[] = [], guarded = true) => {
  const containers = [{ name: 'vault', image: 'hashicorp/vault:1.17.2', args: ['vault server'], ...container }, ...others];
  const pods = WORKERS.slice(0, 3).map((node, index) =>
    pod(`vault-${index}`, node, { app: 'vault' }, madeBy('StatefulSet', 'vault'), { containers }),
  );
  return [
    ...nodes(WORKERS),
    ...pods,
    ...(guarded ? [budget('vault', { app: 'vault' }, { minAvailable: 2 })] : []),
    ...serviceOf('vault', { app: 'vault' }, pods),
  ];
};

const roll = {
  id: 'roll',
  each: { nodes: WORKERS, batch: 1 },
  steps: [
    { action: 'drain', flags: { ignoreDaemonsets: true } },
    { action: 'reboot', duration: '3m', gate: 'node-ready' },
    { action: 'uncordon' },
  ],
};

test('without unsealing, the budget blocks the second drain; without a budget, all replicas end up sealed', () => {
  const [blocked] = impactsOfKind(simulateOnDump(vault(), [roll]), 'drain-blocked').filter(({ worst }) => worst.to === null);
  assert.is(blocked?.certainty, 'possible');
  assert.match(blocked!.cause.map(({ event }) => event).join('; '), /vault-0 starts sealed, and no step unseals it/);
  const silent = impactsOfKind(simulateOnDump(vault({}, [], false), [roll]), 'service-unreachable').filter(
    ({ worst }) => worst.to === null,
  );
  assert.is(silent[0]?.target, 'db/vault');
});

long(test)('auto-unsealed servers, agents and other programs are Ready once started', () => {
  const endless = (...of: Parameters<typeof vault>) =>
    impactsOfKind(simulateOnDump(vault(...of), [roll]), 'drain-blocked').some(({ worst }) => worst.to === null);
  assert.ok(endless());
  assert.not.ok(endless({ env: [{ name: 'VAULT_AWSKMS_SEAL_KEY_ID', value: 'key' }] }));
  assert.not.ok(endless({ env: [{ name: 'VAULT_DEV_ROOT_TOKEN_ID', value: 'root' }] }));
  assert.ok(endless({ env: [{ name: 'VAULT_SEAL_TYPE', value: 'shamir' }] }));
  assert.not.ok(endless({}, [{ name: 'unsealer', image: 'ghcr.io/bank-vaults/bank-vaults:v1.31.2' }]));
  assert.not.ok(endless({ name: 'vault-agent', args: ['vault agent'] }));
  assert.not.ok(endless({ image: 'example.com/keys:1' }));
});

test.run();
