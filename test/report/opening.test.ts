import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { long, longExcept } from '../long.js';

const test = suite('the opening for an approver');

const object = (kind, name, rest, namespace = 'shop') => ({ apiVersion: 'v1', kind, metadata: { name, namespace }, ...rest });
const single = (name, node) => ({
  kind: 'StatefulSet',
  name,
  namespace: 'shop',
  replicas: 1,
  labels: { app: name },
  pods: [{ name: `${name}-0`, node }],
});
const SPEC = {
  kubernetesVersion: 'v1.34.3',
  controlPlane: { managed: true },
  nodes: [{ name: 'w-1' }, { name: 'w-2' }],
  workloads: [single('db', 'w-1'), single('queue', 'w-1')],
  services: ['db', 'queue'].map((name) => ({ name, namespace: 'shop', selector: { app: name } })),
  provenance: { '/nodes': { observed: '2027-01-04' } },
};
const FILES = {
  'inventory.yaml': JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'prod' },
    spec: SPEC,
  }),
  'patch.sh': '#!/bin/sh\nset -e\n./notify.sh begin\nkubectl drain w-1 --ignore-daemonsets\n./notify.sh end\nkubectl uncordon w-1\n',
  'premortem.yaml': 'tolerate: [{ workloads: [shop/db], downtime: any, reason: agreed with its owner, until: 2027-01-31 }]',
};

/** The output without markup and line breaks. */
function output(args, files = FILES, input = '') {
  const { folder, remove } = folderWith(files);
  const { stdout, stderr } = premortem(args, { cwd: folder, input, env: { PREMORTEM_TODAY: '2027-01-06' } });
  remove();
  return `${stdout}${stderr}`.replace(/<(style|script)>[^]*?<\/\1>|<!---->|\\/g, '').replace(/(?:<[^>]*>|\s)+/g, ' ');
}

const OPENING =
  /Open risks.*shop\/queue is unreachable.*Cause: .*Accepted risks.{0,6}shop\/db is unreachable.*Reason: agreed with its owner \(until 2027-01-31\).*Inputs.*2027-01-04 \(2 days old\).*Not checked/i;

/** HTML has one table in the place of the two lists. */
const TABLE =
  /Open Outage shop\/queue is unreachable.*Cause: .*Accepted Outage shop\/db is unreachable.*Reason: agreed with its owner \(until 2027-01-31\).*Inputs.*2027-01-04 \(2 days old\).*Not checked/;

for (const format of ['ticket', 'markdown', 'html']) {
  const opening = format === 'html' ? TABLE : OPENING;
  longExcept(test, ['html'])(
    `${format}: lint lists the open and the accepted target of one finding, and calls steps by their commands`,
    () => {
      const text = output(['lint', 'patch.sh', 'inventory.yaml', '-f', format]);
      assert.match(text, opening, text);
      assert.match(text, /\.\/notify\.sh end`? \(line 5\) runs an unrecognized command/);
      assert.not.match(text, /run-notify|drain-w-1/, text);
    },
  );

  longExcept(test, ['markdown'])(`${format}: waves has the same opening`, () => {
    const text = output(['waves', 'inventory.yaml', '--run-on-node', 'mkfs.ext4 /dev/sdb', '-f', format]);
    assert.match(text, opening, text);
    assert.not.match(text, /work-\w/, text);
  });
}

const withWorkload = (workload, script) => ({
  'inventory.yaml': JSON.stringify({ ...JSON.parse(FILES['inventory.yaml']), spec: { ...SPEC, workloads: [workload], services: [] } }),
  'patch.sh': `set -e\n${script}\nkubectl uncordon w-1\n`,
});

long(test)('the cause of a risk gives the line of its step, and does not repeat the risk', () => {
  const cluster = readFileSync(join(root, 'examples/shop/cluster.yaml'), 'utf8');
  const files = { 'cluster.yaml': cluster, 'patch.sh': 'set -e\nkubectl drain worker-3 --ignore-daemonsets --delete-emptydir-data\n' };
  const text = output(['lint', 'patch.sh', 'cluster.yaml', '-f', 'ticket'], files);
  assert.match(text, /redis-data Cause: redis-cart-\S+ is terminated[^.;]*\. See patch\.sh:2\./, text);
});

const LONE_POD = withWorkload(single('cart', 'w-1'), 'kubectl drain w-1 --ignore-daemonsets');
const IGNORED = 'ignores: [{ rule: workload/no-ready-pod, reason: agreed }]';
const TOLERATED = 'tolerate: [{ workloads: [shop/cart], downtime: any, reason: agreed }]';

for (const [name, row, configuration] of [
  ['an open', 'warning', 'failOn: error'],
  ['an ignored', 'accepted', IGNORED],
  ['a tolerated', 'accepted', TOLERATED],
]) {
  longExcept(test, ['an open'])(
    `the ticket does not tell the operator to expect no impact from a step with ${name} harm that is no outage`,
    () => {
      const text = output(['lint', 'patch.sh', 'inventory.yaml', '-f', 'ticket'], { ...LONE_POD, 'premortem.yaml': configuration });
      const [, drain, uncordon] = text.slice(text.indexOf('STEPS')).split(/ \d\. `/);
      assert.match(drain, `${row}: shop/cart has no Ready pod`, text);
      assert.not.match(drain, 'no impact', text);
      assert.match(uncordon, 'expect: no impact', text);
      assert.match(text, 'NOTIFY - the owners of everything', text);
    },
  );
}

long(test)('the ticket of the same drain on an empty node predicts no impact', () => {
  const files = withWorkload(single('cart', 'w-2'), 'kubectl drain w-1 --ignore-daemonsets');
  const text = output(['lint', 'patch.sh', 'inventory.yaml', '-f', 'ticket'], files);
  assert.match(text, /no impact on users is predicted The plan as written: .* STEPS .* 1\. [^$]* expect: no impact/, text);
  assert.match(text, 'Run the plan as it is written above', text);
});

long(test)('simulate names a harm that is no outage', () => {
  const text = output(['simulate', 'patch.sh', 'inventory.yaml'], LONE_POD);
  assert.match(text, 'no outage predicted, but: shop/cart has no Ready pod', text);
});

long(test)('review writes the ticket of waves for a cluster without a plan', () => {
  assert.match(output(['review', '--plain', 'inventory.yaml'], FILES, 'ticket\n'), output(['waves', 'inventory.yaml', '-f', 'ticket']));
});

long(test)('two runbooks with the same ids keep their own names, and a task is called by its name', () => {
  const playbook =
    '- hosts: localhost\n  tasks:\n    - name: Tell the team\n      command: ./notify.sh play\n    - command: kubectl cordon w-2\n';
  const text = output(['lint', 'patch.sh', 'play.yml', 'inventory.yaml', '-f', 'ticket'], { ...FILES, 'play.yml': playbook });
  assert.match(text, 'patch on prod: `./notify.sh begin` (line 3)', text);
  assert.match(text, 'play on prod: `Tell the team` (line 4)', text);
});

long(test)('no format quotes an embedded file', () => {
  const Corefile = '.:53 {\n etcd {\n credentials dns sesame\n }\n kubernetes cluster.local\n}\n';
  const dns = {
    provider: 'coredns',
    pods: [
      { name: 'coredns-a', node: 'w-1' },
      { name: 'coredns-b', node: 'w-2' },
    ],
  };
  const inventory = JSON.stringify({ ...JSON.parse(FILES['inventory.yaml']), spec: { ...SPEC, dns } });
  const files = {
    'inventory.yaml': inventory,
    'dns.json': JSON.stringify(object('ConfigMap', 'coredns', { data: { Corefile } }, 'kube-system')),
  };
  for (const options of [['-f', 'sarif'], ['-f', 'html'], ['--verbose'], ['--shard', '1/1']]) {
    const text = output(['lint', '--run', 'kubectl drain w-1 --ignore-daemonsets', ...options], files);
    assert.match(text, /Corefile[^*]{1,20}\*{8}[^*]/, text);
    assert.not.match(text, 'sesame');
  }
});

long(test)('the JSON of impact has a version', () =>
  assert.match(output(['impact', 'w-1', 'inventory.yaml', '-f', 'json']), '{ "version": 1,'),
);

test.run();
