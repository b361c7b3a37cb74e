/** The runbooks that nothing names, and the cluster that a plan gets. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { CLUSTER, IGNORED_DRAIN, SOUND } from '../approval/default-plans.js';
import { onFiles } from '../maintenance/shop.js';
import { git, put, repository } from './git.js';
import { folderWith, premortem } from './premortem.js';
import { long, longExcept } from '../long.js';

const test = suite('runbooks in a folder');

const ALL_AT_ONCE = '#!/bin/bash\nfor n in cp-1 cp-2 cp-3; do\n  ssh "$n" sudo reboot &\ndone\nwait\n';
const PLAY = '- hosts: all\n  roles: [patch]\n';
const ROLE = { 'roles/patch/tasks/main.yml': '- name: Restart the machine\n  ansible.builtin.reboot:\n' };

function inFolder(files: Record<string, string>, use: (run, folder: string) => void) {
  const { folder, remove } = folderWith(files);
  try {
    use((...args: string[]) => premortem(args, { cwd: folder }), folder);
  } finally {
    remove();
  }
}

function reportOf(run, ...args: string[]) {
  const { status, stdout } = run('lint', '--no-mitigations', '-f', 'json', ...args);
  const { timelines, findings } = JSON.parse(stdout);
  const named = findings.filter(({ rule }) => rule === 'input/not-linted').map(({ location }) => location.file);
  return { status, plans: timelines.map(({ plan, cluster }) => `${plan} on ${cluster}`), named };
}

long(test)('a playbook for the cluster is named if its role is missing, and prose in a code block is no command', () => {
  const files = {
    'cluster.yaml': CLUSTER,
    'upgrade.yml': '- hosts: k8s\n  pre_tasks:\n    - pause: { seconds: 5 }\n  roles: [upgrade]\n',
    'web.yml': '- hosts: web\n  roles: [nginx]\n',
    'agent.md': '```\n- ALWAYS halt and wait for an answer\n```\n',
  };
  inFolder(files, (run) => assert.equal(reportOf(run).named, ['upgrade.yml']));
});

long(test)('a playbook that only restarts an application is no plan', () =>
  inFolder({ 'cluster.yaml': CLUSTER, 'web.yml': '- hosts: all\n  tasks:\n    - service: { name: nginx, state: restarted }\n' }, (run) =>
    assert.equal(reportOf(run).plans, []),
  ),
);

for (const [title, files, plan] of [
  ['a script that only uses ssh', { 'patch.sh': ALL_AT_ONCE }, 'patch'],
  ['a script without an extension, in a folder below the cluster', { 'bin/patch': ALL_AT_ONCE }, 'patch'],
  ['a playbook whose role reboots', { 'site.yml': PLAY, ...ROLE }, 'site'],
  ['a script whose list of hosts is unknown', { 'patch.sh': 'for h in $(cat /etc/hosts.list); do ssh "$h" sudo reboot; done\n' }, 'patch'],
  [
    'the caller of a helper, and not the helper',
    { 'all.sh': 'for n in cp-1 cp-2; do ./one.sh "$n"; done\n', 'one.sh': 'ssh "$1" sudo reboot\n' },
    'all',
  ],
] as const)
  longExcept(test, ['a script whose'])(`lint finds ${title}`, () =>
    inFolder({ ...files, 'cluster.yaml': CLUSTER }, (run) => {
      for (const args of [[], ['.']]) assert.equal(reportOf(run, ...args), { status: 1, plans: [`${plan} on small`], named: [] });
    }),
  );

test('scripts that take no node down are left alone', () => {
  const files = { 'sound.sh': SOUND, 'build.sh': 'docker build .\necho "reboot your laptop"\n', 'pods.sh': 'kubectl get pods -A\n' };
  inFolder({ ...files, 'cluster.yaml': CLUSTER }, (run) =>
    assert.equal(reportOf(run), { status: 0, plans: ['sound on small'], named: [] }),
  );
});

test('Markdown, recipes, other languages and test data are named', () => {
  const others = {
    'docs/patch.md': '# Patch\n\n```sh\n$ kubectl drain w-1\n```\n',
    'docs/steps.md': '1. Reboot each worker.\n',
    Makefile: 'reboot:\n\tssh w-1 sudo reboot\n',
    'roll.py': 'subprocess.run(["ssh", node, "sudo", "reboot"])\n',
    'tests/chaos.sh': ALL_AT_ONCE,
  };
  inFolder({ ...others, 'README.md': 'A reboot once broke DNS.\n', 'sound.sh': SOUND, 'cluster.yaml': CLUSTER }, (run) => {
    const { status, named } = reportOf(run);
    assert.equal([status, named.sort()], [0, Object.keys(others).sort()]);
    assert.match(run('lint').stdout, /Not linted: Makefile, docs\/patch.md/);
  });
});

const DISRUPTIVE = {
  'dns.sh': 'kubectl -n kube-system scale deployment coredns --replicas=0\n',
  'firewall.sh': 'for h in w-1 w-2; do ssh "$h" sudo iptables -F; done\n',
  'pods.sh': 'k() { kubectl "$@"; }\nk delete pods --all -n "$1"\n',
  'taint.yml': '- hosts: localhost\n  tasks:\n    - command: kubectl taint nodes --all a=b:NoExecute\n',
};

test('what changes a cluster and takes no node down is named, and so is a tracked runbook in a hidden folder', () => {
  const others = { ...DISRUPTIVE, '.ci/patch.sh': ALL_AT_ONCE };
  inFolder({ ...others, '.ci/build.sh': 'make\n', 'sound.sh': SOUND, 'cluster.yaml': CLUSTER }, (run, folder) => {
    repository(folder);
    put(folder, { '.cache/patch.sh': ALL_AT_ONCE });
    const { status, named } = reportOf(run);
    assert.equal([status, named.sort()], [0, Object.keys(others).sort()]);
  });
});

const OTHER = CLUSTER.replace('small', 'other');

for (const [title, clusters] of [
  ['above it', { 'cluster.yaml': CLUSTER }],
  ['of the nearest folder above it', { 'prod/cluster.yaml': CLUSTER, 'cluster.yaml': OTHER }],
  ['that is the only one, apart from examples', { 'clusters/a/state.yaml': CLUSTER, 'examples/cluster.yaml': OTHER }],
  ['that is the only one nearby', { 'prod/state/cluster.yaml': CLUSTER, 'staging/state/cluster.yaml': OTHER }],
] as const)
  longExcept(test, ['the cluster above'])(`a runbook gets the cluster ${title}, however it is selected`, () =>
    inFolder({ ...clusters, 'prod/ops/sound.sh': SOUND }, (run, folder) => {
      git(folder, 'init', '-q');
      const below = (...args: string[]) => premortem(args, { cwd: join(folder, 'prod/ops') });
      const reports = [
        reportOf(run),
        reportOf(run, 'prod/ops/sound.sh'),
        reportOf(run, join(folder, 'prod/ops')),
        reportOf(below, 'sound.sh'),
      ];
      for (const { plans } of reports) assert.equal(plans, ['sound on small']);
    }),
  );

test('of several clusters none is guessed, and a damaged snapshot above is not passed over', () => {
  inFolder({ 'a/cluster.yaml': CLUSTER, 'b/cluster.yaml': OTHER, 'ops/sound.sh': SOUND }, (run) => {
    const { status, stdout } = run('lint', 'ops/sound.sh', '-f', 'concise');
    assert.is(status, 2);
    assert.match(stdout, 'several clusters, such as a/cluster.yaml and b/cluster.yaml');
  });
  for (const damaged of ['', '{"apiVersion": "premortem.dev/v1alpha1", "kind'])
    inFolder({ 'snapshot.json': damaged, 'ops/sound.sh': SOUND }, (run) =>
      assert.is(run('lint', 'ops/sound.sh', '--assume-cluster').status, 2),
    );
});

long(test)('a list of hosts is no damaged snapshot, but the output of a failed command is', () => {
  const statusWith = (file: string, text: string): number =>
    onFiles({ 'sound.sh': SOUND, [file]: text }, 'lint', 'sound.sh', '--assume-cluster').status;
  const lists = [
    'w-1\nw-2\n',
    '# rack: 1\r\nW1.example.org # old\r\n',
    'root@10.0.0.1:22 w-1\n',
    '[workers]\nw-[1:3] ansible_user=root\n',
    'w-1,w-2',
  ];
  for (const list of lists) assert.is(statusWith('nodes.txt', list), 0, list);
  for (const file of ['worker-nodes.txt', 'clusters.txt', 'nodes.yaml']) assert.is(statusWith(file, 'w-1\nw-2\n'), 0, file);
  const failures = [
    '',
    'No resources found\n',
    'Unable to connect to the server: EOF\n',
    'bash: kubectl: command not found\n',
    '{"items": [',
  ];
  for (const text of failures) assert.is(statusWith('nodes.txt', text), 2, text);
  assert.is(statusWith('nodes.yaml', 'apiVers'), 2);
});

long(test)('plans says which runbooks count', () => {
  const files = { 'patch.sh': ALL_AT_ONCE, 'sound.sh': SOUND, 'steps.md': '1. Reboot w-1.\n', 'cluster.yaml': CLUSTER };
  inFolder({ ...files, 'premortem.yaml': 'plans: [sound.sh]' }, (run) =>
    assert.equal(reportOf(run), { status: 0, plans: ['sound on small'], named: [] }),
  );
  inFolder({ ...files, 'premortem.yaml': 'plans: []' }, (run) => assert.equal(reportOf(run), { status: 0, plans: [], named: [] }));
});

long(test)('a folder that supplies the cluster of a named plan is not searched', () =>
  inFolder({ 'sound.sh': SOUND, 'prod/patch.sh': ALL_AT_ONCE, 'prod/cluster.yaml': CLUSTER }, (run) => {
    assert.equal(reportOf(run, 'sound.sh', 'prod').plans, ['sound on small']);
    assert.equal(reportOf(run, 'prod').plans, ['patch on small']);
  }),
);

long(test)('a script without a cluster is checked for mistakes, also by the hook', () =>
  inFolder({ 'patch.sh': ALL_AT_ONCE.replaceAll('cp-', 'node') }, (run) => {
    assert.is(run('lint').status, 1);
    assert.is(run('lint', '--only-runbooks', '--assume-cluster', 'patch.sh').status, 1);
  }),
);

long(test)('init writes no sample plan beside a runbook', () =>
  inFolder({ 'patch.sh': ALL_AT_ONCE }, (run, folder) => {
    assert.match(run('init').stdout, 'No sample plan was written, because this directory has patch.sh');
    assert.not(existsSync(join(folder, 'plan.yaml')));
    put(folder, { 'inventory.yaml': CLUSTER });
    assert.equal(reportOf(run), { status: 1, plans: ['patch on small'], named: [] });
  }),
);

const MANIFEST = { 'apps/web.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: web }\ndata: { a: b }\n' };

function afterChange(base: Record<string, string>, edits: Record<string, string>, ...flags: string[]) {
  let result;
  inFolder({ ...MANIFEST, ...base }, (run, folder) => {
    repository(folder);
    put(folder, edits);
    git(folder, 'add', '-A');
    result = run('diff', 'HEAD', ...flags);
  });
  return result;
}

long(test)('diff judges a runbook that the change adds, or whose role it edits', () => {
  const cluster = { 'clusters/prod/cluster.yaml': CLUSTER };
  assert.match(afterChange(cluster, { 'ops/patch.sh': IGNORED_DRAIN }).stdout, /drain\/failure-ignored[^]*THIS CHANGE FAILS/);
  assert.is(afterChange(cluster, { 'ops/patch.sh': SOUND }, '--fail-on', 'review-first').status, 0);
  const harmless = { 'site.yml': PLAY, 'roles/patch/tasks/main.yml': '- ansible.builtin.debug: { msg: hello }\n' };
  assert.is(afterChange({ ...cluster, ...harmless }, ROLE).status, 1);
});

long(test)('diff judges a runbook in a hidden folder, and lists those that it does not lint', () => {
  const cluster = { 'cluster.yaml': CLUSTER };
  assert.is(afterChange(cluster, { '.ci/patch.sh': ALL_AT_ONCE }).status, 1);
  assert.is(afterChange({ ...cluster, '.archive/patch.sh': ALL_AT_ONCE }, { 'build.sh': 'make\n' }).status, 0);
  const others = { ...DISRUPTIVE, '.ci/dns.sh': DISRUPTIVE['dns.sh'], '.docs/patch.md': '```\nkubectl drain w-1\n```\n' };
  const { unjudged } = JSON.parse(afterChange(cluster, others, '-f', 'json').stdout);
  assert.equal(unjudged.map(({ file }) => file).sort(), Object.keys(others).sort());
});

long(test)('a change cannot take its own runbook out of the check', () =>
  assert.is(afterChange({ 'cluster.yaml': CLUSTER }, { 'patch.sh': IGNORED_DRAIN, 'premortem.yaml': 'plans: []' }).status, 1),
);

long(test)('without a cluster, diff fails a mistake, and passes a sound runbook only on request', () => {
  assert.is(afterChange({}, { 'patch.sh': IGNORED_DRAIN }).status, 1);
  const { status, stdout } = afterChange({}, { 'patch.sh': SOUND });
  assert.is(status, 2);
  assert.match(stdout, 'NO VERDICT: there is no cluster for patch.sh');
  assert.is(afterChange({}, { 'patch.sh': SOUND }, '--assume-cluster').status, 0);
  assert.is(afterChange({ 'premortem.yaml': 'assumeCluster: true' }, { 'patch.sh': SOUND }).status, 0);
});

long(test)('a commit that changes no runbook passes, however wrong or invalid those are', () => {
  const runbooks = { 'patch.sh': ALL_AT_ONCE, 'broken.sh': 'for n in w-1; do\n  ssh "$n" sudo reboot\n' };
  const edit = { 'apps/web.yaml': MANIFEST['apps/web.yaml'].replace('a: b', 'a: c'), 'build.sh': 'make\n' };
  for (const cluster of [{}, { 'cluster.yaml': CLUSTER }]) assert.is(afterChange({ ...runbooks, ...cluster }, edit).status, 0);
});

for (const [title, invalid] of [
  ['a wrong type', CLUSTER.replace('replicas: 2', 'replicas: two')],
  ['a misspelled kind', CLUSTER.replace('ClusterInventory', 'ClusterInventry')],
  ['a syntax error', CLUSTER.replace('{ name: small }', '{ name: small')],
])
  test(`an inventory with ${title} is not replaced by another one nearby`, () => {
    const other = { 'plans/patch.sh': 'ssh w-1 sudo reboot\n', 'plans/old/staging.yaml': CLUSTER.replace('small', 'staging') };
    for (const [file, ...args] of [
      ['cluster.yaml', 'cluster.yaml'],
      ['cluster.yaml', '--inventory', 'cluster.yaml'],
      ['plans/cluster.yaml'],
    ])
      inFolder({ ...other, [file]: invalid }, (run) => {
        const { status, stdout } = run('lint', 'plans/patch.sh', ...args);
        assert.is(status, 2);
        assert.match(stdout, `NO VERDICT: ${file} is invalid`);
        assert.not.match(stdout, 'staging');
      });
  });

test.run();
