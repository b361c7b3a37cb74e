/** What passes without any setting. The table is in docs/reference/verdicts.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { CLUSTER, IGNORED_DRAIN, SOUND } from './default-plans.js';
import { onFiles } from '../maintenance/shop.js';
import { long, longExcept } from '../long.js';

const test = suite('approval: the default threshold');

function inFolder(files: Record<string, string>, use: (run: (...args: string[]) => ReturnType<typeof premortem>) => void) {
  const { folder, remove } = folderWith(files);
  try {
    use((...args) => premortem(args, { cwd: folder }));
  } finally {
    remove();
  }
}

const verdictOf = ({ stdout }) => JSON.parse(stdout).verdict.code;
const under = (folder: string, files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
const change = (base: Record<string, string>, head: Record<string, string>) => ({ ...under('base', base), ...under('head', head) });

long(test)('a mistake that is a warning fails, and passes under the earlier threshold', () =>
  inFolder({ 'sound.sh': SOUND, 'careless.sh': IGNORED_DRAIN, 'cluster.yaml': CLUSTER }, (run) => {
    assert.is(run('lint', 'sound.sh').status, 0);
    assert.is(run('lint', 'careless.sh').status, 1);
    assert.is(run('lint', 'careless.sh', '--fail-on', 'error').status, 0);
    assert.is(run('lint', 'careless.sh', '--fail-on-doubt').status, 0);
  }),
);

test('a doubt fails, and keeps its severity', () =>
  inFolder({ 'plan.sh': `${SOUND}./notify.sh done\n`, 'cluster.yaml': CLUSTER }, (run) => {
    const { status, stdout } = run('lint', 'plan.sh', '-f', 'json');
    assert.is(status, 1);
    assert.is(JSON.parse(stdout).summary.error, 0);
  }));

test('a wait that cannot wait fails although it harms nothing here, until its entry accepts it', () => {
  const script =
    'set -e\nkubectl drain w-3 --ignore-daemonsets\nssh w-3 sudo reboot || true\nkubectl wait --for=condition=Ready node/w-3 --timeout=15m\n';
  let entries = '';
  inFolder({ 'plan.sh': script, 'cluster.yaml': CLUSTER }, (run) => {
    const { status, stdout } = run('lint', 'plan.sh', '-f', 'json');
    assert.is(status, 1);
    const open = JSON.parse(stdout).findings.filter(({ accept }) => accept);
    assert.equal(open.map(({ rule }) => rule).sort(), ['plan/not-undone', 'plan/wrong-wait']);
    entries = JSON.stringify({ ignores: open.flatMap(({ accept }) => accept).map((entry) => ({ ...entry, reason: 'a spare node' })) });
  });
  inFolder({ 'plan.sh': script, 'cluster.yaml': CLUSTER, 'premortem.yaml': entries }, (run) => assert.is(run('lint', 'plan.sh').status, 0));
});

long(test)('without a cluster, a mistake or a question gives 1, and a sound script passes only on request', () =>
  inFolder({ 'sound.sh': SOUND, 'careless.sh': IGNORED_DRAIN, 'unread.sh': `${SOUND}./finish.sh w-1\n` }, (run) => {
    const statuses = (file: string) =>
      [[], ['--assume-cluster'], ['--fail-on', 'error']].map((flags) => run('lint', file, ...flags).status);
    assert.equal(statuses('careless.sh'), [1, 1, 2]);
    assert.equal(statuses('unread.sh'), [1, 1, 2]);
    assert.equal(statuses('sound.sh'), [2, 0, 2]);
  }),
);

const SINGLE = CLUSTER.replace('replicas: 2', 'replicas: 1')
  .replace(', { name: pay-2, node: w-2 }', '')
  .replace(/ +(?:budget|preStopSeconds).*\n/g, '');

for (const args of [
  ['simulate', 'plan.sh'],
  ['drainable', 'cluster.yaml'],
  ['waves', 'w-1', 'cluster.yaml'],
  ['fix', 'plan.sh'],
])
  longExcept(test, ['drainable'])(
    `${args[0]} exits with 1 for an open harm, and with 0 for an accepted one or under the earlier threshold`,
    () => {
      const statusUnder = (config: object) => {
        let status;
        inFolder({ 'plan.sh': SOUND, 'cluster.yaml': SINGLE, 'premortem.yaml': JSON.stringify(config) }, (run) => {
          status = run(...args).status;
        });
        return status;
      };
      assert.is(statusUnder({}), 1);
      assert.is(statusUnder({ tolerate: [{ workloads: ['shop/pay'], downtime: 'any', reason: 'agreed' }] }), 0);
      assert.is(statusUnder({ failOn: 'error' }), 0);
    },
  );

test('waves still writes the script for an order with downtime, because the script asks', () =>
  inFolder({ 'cluster.yaml': SINGLE }, (run) => {
    const { status, stdout } = run('waves', 'w-1', '--emit', 'shell');
    assert.is(status, 1);
    assert.match(stdout, '#!/usr/bin/env bash');
  }));

const CLAIM =
  'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data, namespace: shop }\nspec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }\n';
const settingsOf = (name: string, namespace: string, value: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name}, namespace: ${namespace} }\ndata: { backend: ${value} }\n`;

test('diff fails the deletion of a claim', () => {
  const kept = { 'settings.yaml': settingsOf('web', 'shop', 'a') };
  inFolder(change({ ...kept, 'claim.yaml': CLAIM }, kept), (run) => {
    assert.is(run('diff', 'base', 'head').status, 1);
    assert.is(run('diff', 'base', 'head', '--fail-on', 'error').status, 0);
  });
});

test('diff passes a doubt about manifests, names it, and has the same verdict under every threshold', () => {
  const cni = (value: string) => ({ 'cni.yaml': settingsOf('calico-config', 'kube-system', value) });
  inFolder(change(cni('vxlan'), cni('bird')), (run) => {
    const { status, stdout } = run('diff', 'base', 'head', '-f', 'markdown');
    assert.is(status, 0);
    assert.match(stdout, /### THIS CHANGE PASSES, but it leaves a doubt: the change to cni\S+yaml was not judged/);
    assert.is(run('diff', 'base', 'head', '--fail-on', 'review-first').status, 1);
    for (const flags of [[], ...['review-first', 'error', 'never'].map((level) => ['--fail-on', level])])
      assert.is(verdictOf(run('diff', 'base', 'head', '-f', 'json', ...flags)), 'incomplete', flags.join(' '));
  });
});

long(test)('diff judges an edited plan as a plan, and leaves an unchanged one alone', () => {
  const base = { 'patch.sh': IGNORED_DRAIN, 'cluster.yaml': CLUSTER, 'premortem.yaml': 'plans: [patch.sh]' };
  inFolder(change(base, { ...base, 'notes.txt': 'new' }), (run) => assert.is(run('diff', 'base', 'head').status, 0));
  inFolder(change(base, { ...base, 'patch.sh': `${IGNORED_DRAIN}echo done\n` }), (run) => {
    const { status, stdout } = run('diff', 'base', 'head');
    assert.is(status, 1);
    assert.match(stdout, /stays +patch.sh:4:.*drain\/failure-ignored/);
    assert.match(stdout, 'THIS CHANGE FAILS: it edits a plan that still has 1 warning');
    const lenient = run('diff', 'base', 'head', '--fail-on', 'error', '-f', 'json');
    assert.equal([lenient.status, verdictOf(lenient)], [0, 'review-first']);
  });
  inFolder(change({ ...base, 'patch.sh': SOUND }, { ...base, 'patch.sh': `${SOUND}./notify.sh done\n` }), (run) =>
    assert.is(run('diff', 'base', 'head').status, 1),
  );
});

for (const [title, config] of [
  ['a disabled outage', { disable: ['outage/*', 'workload/*'] }],
  [
    'the placeholder of a reason',
    {
      ignores: [
        { rule: 'outage/*', reason: 'REASON' },
        { rule: 'workload/*', reason: 'REASON' },
      ],
    },
  ],
] as const)
  longExcept(test, ['the placeholder of'])(`${title} satisfies only a threshold on severities, and changes no verdict`, () =>
    inFolder({ 'plan.sh': SOUND, 'cluster.yaml': SINGLE, 'premortem.yaml': JSON.stringify(config) }, (run) => {
      const results = [[], ['--fail-on', 'warning']].map((flags) => run('lint', 'plan.sh', '-f', 'json', ...flags));
      assert.equal(
        results.map(({ status }) => status),
        [1, 0],
      );
      assert.equal(results.map(verdictOf), ['review-first', 'review-first']);
    }),
  );

test('an entry that is too wide gives a change the same verdict under every threshold', () => {
  const base = { 'cluster.yaml': CLUSTER, 'premortem.yaml': 'plans: []' };
  inFolder(change(base, { ...base, 'premortem.yaml': "plans: []\nignores: [{ rule: 'outage/*', reason: later }]" }), (run) => {
    const results = [[], ['--fail-on', 'error']].map((flags) => run('diff', 'base', 'head', '-f', 'json', ...flags));
    assert.equal(
      results.map(({ status }) => status),
      [1, 0],
    );
    assert.is(verdictOf(results[0]), verdictOf(results[1]));
  });
});

const INCIDENT = readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8');
const HAZARDS = [/Action\s+On\s+Service\s+Down\s+to\s+Reject/, /[Mm]ove CoreDNS to workers/, /87615[^]*upgrade kubelets/];

long(test)('a cluster alone is warned of what the next reboot of its control plane would meet', () => {
  inFolder({ 'inventory.yaml': INCIDENT }, (run) => {
    const { status, stdout } = run('lint');
    assert.is(status, 1);
    for (const hazard of HAZARDS) assert.match(stdout, hazard);
    assert.is(run('lint', '--fail-on', 'error').status, 0);
    run('baseline', 'write');
    assert.is(run('lint').status, 0);
  });
  inFolder({ 'cluster.yaml': CLUSTER }, (run) => assert.is(run('lint').status, 0));
});

long(test)('a hazard that no repair removes is shown and counted, although its outage is listed under a mistake', () =>
  inFolder({ 'inventory.yaml': INCIDENT }, (run) => {
    run('init');
    const { stdout } = run('lint');
    for (const hazard of HAZARDS) assert.match(stdout, hazard);
    assert.match(stdout, '2 errors, 1 warning;');
  }),
);

test('a doubt that is only a note is shown as a question, because it fails the plan', () => {
  const tasks = [
    'command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets\n      delegate_to: localhost',
    'apt: { name: jq, state: absent }',
    'command: kubectl uncordon {{ inventory_hostname }}\n      delegate_to: localhost',
  ];
  const files = {
    'plan.yml': `- hosts: all\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`,
    'hosts.ini': 'w-1\n',
    'cluster.yaml': CLUSTER,
  };
  const { findings } = JSON.parse(onFiles(files, 'lint', 'plan.yml', '-f', 'json').stdout);
  assert.equal(
    findings.filter(({ doubt }) => doubt).map(({ severity }) => severity),
    ['info'],
  );
  const { status, stdout } = onFiles(files, 'lint', 'plan.yml');
  assert.equal([status, /^1 question about the plan:/m.test(stdout)], [1, true], stdout);
});

test('the question about a package manager does not call it a tool for clusters', () => {
  const playbook = '- hosts: all\n  tasks:\n    - apt: { upgrade: dist }\n';
  const { stdout } = onFiles({ 'plan.yml': playbook, 'hosts.ini': 'worker-1\nworker-2\n' }, 'lint', 'plan.yml');
  assert.match(stdout, 'upgrades packages');
  assert.not.match(stdout.replaceAll(/\s+/g, ' '), /change machines or the cluster|premortem drainable/);
});

test.run();
