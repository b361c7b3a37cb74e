import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, generated } from '../../kubernetes/procedure/sites.js';
import { outline } from '../../input/runbooks/shell-outline.js';

test('etcd hosts of Kubespray are checked with its wrapper, since they lack the certificates of kubeadm', () => {
  const etcd = { topology: 'external', members: [1, 2, 3].map((n) => ({ name: `etcd-${n}`, host: `etcd-${n}` })) };
  const { script } = generated(
    [{ action: 'gate', gate: 'etcd-healthy' }],
    clusterOf('kubeadm', { controlPlane: { installer: 'kubespray' }, etcd }),
  );
  assert.match(script, 'etcdctl.sh endpoint health --cluster');
  assert.not.match(script, '/etc/kubernetes/pki');
  assert.match(outline(script), '[etcd-healthy]');
});

test.run();
