/** Variants of the procedures that replace a server, and the paths by which agents reach the servers. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Cluster, filesOf, scriptNamed } from './files.js';
import { lint } from './judge.js';
import { long, longExcept } from '../long.js';

type Variant = readonly [from: string | RegExp, to: string, concern?: string];

const DOUBT = 'input/plan';
const NO_QUORUM = 'outage/etcd-no-quorum';

function testVariants(script: string, cluster: Cluster, variants: Readonly<Record<string, Variant>>): void {
  for (const [name, [from, to, concern]] of Object.entries(variants))
    longExcept(test, ['a lookup by awk', 'no addition gets', 'a missing configuration'])(
      `${script} with ${name} ${concern ? `gets ${concern}` : 'passes'}`,
      () => {
        const edited = scriptNamed(script).replace(from, to);
        assert.is.not(edited, scriptNamed(script));
        const { status, harms, doubts, notes, text } = lint({ 'plan.sh': edited, ...filesOf(cluster) }, ['--fail-on', 'review-first']);
        assert.is(status, concern ? 1 : 0, text);
        if (concern) assert.ok([...harms, ...doubts, ...(concern === DOUBT ? notes : [])].includes(concern), text);
      },
    );
}

testVariants('etcd-replace-member', 'external-etcd', {
  'a lookup by awk': ['grep etcd-3 | cut -d, -f1', "awk -F, '/10.0.0.33/ { print $$1 }'"],
  'the stop before the removal': [/(.*member remove.*\n)(.*\n)/, '$2$1'],
  'a lookup by position': ['grep etcd-3', 'tail -n 1', DOUBT],
  'the ID of another member': ['grep etcd-3', 'grep etcd-2', NO_QUORUM],
  'no removal': [/.*member remove.*\n/, '', DOUBT],
  'no wipe': [/.*rm -rf.*\n/, '', DOUBT],
  'the wipe of another member': ['etcd-3 sudo rm', 'etcd-2 sudo rm', DOUBT],
  'no addition': [/.*member add.*\n/, '', DOUBT],
  'another peer address': ['10.0.0.33', '10.0.0.34', DOUBT],
  'an addition through the stopped member': ['etcd-1 etcdctl member add', 'etcd-3 etcdctl member add', DOUBT],
  'the cluster state new': ['=existing', '=new', DOUBT],
  'a restart before the new member runs': [/.*systemctl start/, 'sleep 300\nssh etcd-2 sudo systemctl restart etcd\n$&', NO_QUORUM],
});

testVariants('talos-replace-server', 'talos', {
  'a missing configuration': ['controlplane.yaml', 'other.yaml', DOUBT],
  'an unread patch': ['--insecure', '--insecure --config-patch @patch.yaml', DOUBT],
  'a reboot before the machine has joined': [/talosctl health.*/, 'talosctl reboot --nodes 10.0.0.12 --drain', NO_QUORUM],
});

testVariants('talos-reboot', 'talos', { 'no health check': [/.*talosctl health.*\n/, ''] });

for (const [cluster, isNotReady] of [
  ['kubeadm', true],
  ['rke2', false],
] as const)
  test(`the nodes of ${cluster} ${isNotReady ? 'need' : 'do not need'} the external load balancer`, () => {
    const onBoth = (verb: string): string => `for h in lb-1 lb-2; do ssh $h sudo systemctl ${verb} haproxy; done`;
    const { harms, text } = lint({ 'plan.sh': [onBoth('stop'), 'sleep 120', onBoth('start')].join('\n'), ...filesOf(cluster) });
    assert.ok(harms.includes('outage/api-unavailable'), text);
    assert.is(harms.includes('outage/node-not-ready'), isNotReady, text);
  });

long(test)('k3s-certificates passes with a faster health check, redispatch and two CoreDNS pods', () => {
  const files = filesOf('k3s');
  const improved = files['cluster.yaml']
    .replace('interval: 10s, downinter: 5s', 'interval: 2s')
    .replace('redispatch: false', 'redispatch: true')
    .replace('replicas: 1', 'replicas: 2')
    .concat('      - { name: coredns-2, node: worker-2 }\n');
  const { status, text } = lint({ 'plan.sh': scriptNamed('k3s-certificates'), ...files, 'cluster.yaml': improved }, [
    '--fail-on',
    'review-first',
  ]);
  assert.is(status, 0, text);
});

test.run();
