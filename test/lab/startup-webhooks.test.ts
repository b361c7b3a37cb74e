/** What a starting control plane needs from a webhook that fails closed and has no backend. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { long } from '../long.js';
import { requiresPrograms } from '../requires.js';
import { startControlPlane } from './controllers/control-plane.js';

const test = suite('lab: webhooks at a restart');

const EVERYTHING = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] };
const WEBHOOK = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'policy' },
  webhooks: [
    {
      name: 'policy.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      failurePolicy: 'Fail',
      clientConfig: { service: { namespace: 'policy', name: 'absent' } },
      rules: [EVERYTHING],
    },
  ],
};
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases';
const LEASE = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'kube-controller-manager' }, spec: {} };

long(requiresPrograms(test, 'etcd', 'kube-apiserver'))(
  'an API server of the same version becomes ready again, but no leader can renew its Lease',
  async () => {
    const plane = await startControlPlane({ controllers: false, rbac: true });
    try {
      assert.is(await plane.call('POST', LEASES, LEASE), 201);
      assert.is(await plane.call('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', WEBHOOK), 201);
      await plane.restartApiServer(0);
      assert.is(await plane.call('GET', '/readyz'), 200);
      const [lease] = (await plane.list(LEASES)).filter(({ metadata }) => metadata.name === LEASE.metadata.name);
      const renewal = await plane.ask('PUT', `${LEASES}/${LEASE.metadata.name}`, { ...LEASE, ...lease }, 'application/json');
      assert.match(renewal.text, 'failed calling webhook');
    } finally {
      plane.stop();
    }
  },
);

test.run();
