/** Generated scripts, run against stubs: in full, with an abort at each line, and with each wait timing out. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { apiServerStop } from '../../../src/kubernetes/procedure/api-server.js';
import { wordsFor } from '../../../src/kubernetes/procedure/shell.js';
import { siteOf } from '../../../src/kubernetes/procedure/site.js';
import { commandsOfAction } from '../../../src/kubernetes/procedure/steps.js';
import { actionsOf } from '../../../src/model/plan.js';
import { scriptInsertion } from '../../../src/advice/repair/runbook/shell-insertion.js';
import { fix } from '../../advice/repair/fix-project.js';
import { sampleOf } from '../../long.js';
import { requires } from '../../requires.js';
import { clusterOf, F5, generated, pairOf, rollingReboot } from './sites.js';
import { locate, stubs } from './stubs.js';

const all = suite('generated scripts against stubs');
const test = requires(all, 'bash', locate('bash') !== undefined);
let lab: ReturnType<typeof stubs>;
all.before(() => void (lab = locate('bash') ? stubs() : lab));
all.after(() => lab?.remove());

const cluster = clusterOf('kubeadm', { loadBalancers: [F5] });
const stop = apiServerStop(pairOf([], cluster).inventory)!;

const { script } = generated(
  [
    { action: 'scale', workload: 'web', replicas: 0 },
    { action: 'restart', component: 'etcd', node: 'cp-3' },
    { action: 'drain', node: 'cp-1' },
    { action: 'lb-member', member: 'cp-1', operation: 'force-offline' },
    { action: 'run', node: 'cp-1', ...stop, affects: { components: ['kube-apiserver'] }, mode: 'graceful' },
    { action: 'reboot', node: 'cp-1', gate: ['apiserver-ready', 'etcd-healthy'] },
    { action: 'lb-member', member: 'cp-1', operation: 'enable' },
    { action: 'uncordon', node: 'cp-1' },
    { action: 'scale', workload: 'web', replicas: 2 },
    { each: { nodes: ['w-1', 'w-2'], batch: 2 }, steps: [{ action: 'drain' }, { action: 'uncordon' }] },
  ],
  cluster,
);

/** The script with a signal before each of its statements from `first` on. */
function interruptions(text: string, first: RegExp): string[] {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => first.test(line));
  return lines.flatMap((line, index) =>
    index >= start && /^ *(?!esac|else|fi$|done)[a-z[]/.test(line) ? [lines.toSpliced(index, 0, 'kill -TERM $$').join('\n')] : [],
  );
}

test('a complete run performs every step in order and leaves no temporary state', () => {
  const { status, stderr, calls, left, files } = lab.run(script);
  assert.equal([status, stderr, left, files], [0, '', [], []]);
  assert.equal(
    calls.filter((call) => call.startsWith('ok cp-1')),
    [
      'ok cp-1 systemctl stop kubelet',
      'ok cp-1 pkill -x kube-apiserver',
      'ok cp-1 cat /proc/sys/kernel/random/boot_id',
      'ok cp-1 systemctl reboot',
      'ok cp-1 curl -fsk --max-time 10 https://localhost:6443/readyz',
    ],
  );
  assert.ok(calls.includes('ok f5 tmsh modify ltm pool api-pool members modify { cp-1:6443 { session user-disabled state user-down } }'));
  assert.is(calls.filter((call) => call.includes('kubectl uncordon')).length, 3, 'no rollback runs');
});

test('the test harness detects the leftover state of a script without its traps', () => {
  const { left } = lab.run(script.replace(/^ *trap .*/gm, ':'), { FAIL_ON: 'pkill' });
  assert.is(left.length, 5);
});

test('a signal at any line of a generated script rolls back all temporary changes', () => {
  const variants = interruptions(script, /^# Step/);
  assert.ok(variants.length > 35);
  for (const variant of sampleOf(variants, 12)) {
    const { status, left } = lab.run(variant);
    assert.equal([status, left], [null, []], variant);
  }
});

test('a failure of any command of a generated script rolls back all temporary changes', () => {
  const { calls } = lab.run(script);
  for (const [index, call] of sampleOf([...calls.entries()], 12)) {
    const { status, left } = lab.run(script, { FAIL_AT: String(index + 1) });
    assert.equal(left, [], call);
    // Pods are listed both once and in a loop that retries.
    if (!call.includes('get pods')) assert.is(status, /bootID|kubectl wait|endpoint health|readyz/.test(call) ? 0 : 1, call);
  }
});

test('every wait times out on every platform, and no further node is touched', () => {
  const waits = {
    kubeadm: ['bootID', 'node/cp-1', 'endpoint health', 'readyz', 'pod --all'],
    k3s: ['readyz/etcd'],
    talos: ['service etcd'],
  };
  for (const [platform, checks] of Object.entries(waits)) {
    const rolling = generated(rollingReboot(), clusterOf(platform as keyof typeof waits)).script;
    for (const check of checks) {
      const { status, stderr, calls, left } = lab.run(rolling, { FAIL_ON: check });
      assert.equal([status, left, calls.filter((call) => call.includes('cp-2'))], [1, [], []], check);
      assert.match(stderr, /^Timed out: Wait until /);
    }
  }
});

const workers = (...first: object[]) =>
  generated(
    [...first, { id: 'roll', each: { nodes: ['w-1', 'w-2', 'w-3'] }, steps: rollingReboot()[0].steps.map(({ action }) => ({ action })) }],
    cluster,
  ).script;
const nodesOf = (calls: string[], verb: string) =>
  calls.flatMap((call) => new RegExp(`^ok \\S+ kubectl ${verb} (\\S+)`).exec(call)?.[1] ?? []);

test('an abort uncordons a node only if it is Ready and not about to go down', () => {
  const cordonedAfter = (failing: string) => lab.run(workers(), { FAIL_ON: failing }).cordoned;
  assert.equal([cordonedAfter('drain w-2'), cordonedAfter('node/w-2'), cordonedAfter('w-2 systemctl')], [[], ['w-2'], ['w-2']]);
  const { calls, stderr } = lab.run(workers(), { FAIL_ON: 'node/w-2' });
  assert.equal(nodesOf(calls, 'uncordon'), ['w-1']);
  assert.match(stderr, 'w-2 is left cordoned. When it is Ready, run: kubectl uncordon w-2');
});

test('a second run skips the nodes that are done, and a run after a complete one skips none', () => {
  lab.run(workers(), { FAIL_ON: 'drain w-2' });
  const { status, calls, stderr } = lab.run(workers(), { RESUMES: 'yes' });
  assert.equal([status, nodesOf(calls, 'drain')], [0, ['w-2', 'w-3']]);
  assert.match(stderr, 'Skipping roll for w-1');
  assert.equal(nodesOf(lab.run(workers(), { RESUMES: 'yes' }).calls, 'drain'), ['w-1', 'w-2', 'w-3']);
});

test('a node that is skipped is still uncordoned if an earlier step cordons all nodes again', () => {
  const cordoning = workers({ action: 'cordon', nodes: ['w-1', 'w-2', 'w-3'] });
  lab.run(cordoning, { FAIL_ON: 'drain w-2' });
  const { status, calls, left } = lab.run(cordoning, { RESUMES: 'yes' });
  assert.equal([status, left, nodesOf(calls, 'drain')], [0, [], ['w-2', 'w-3']]);
});

test('steps without a loop are skipped only together with the step that restores what they hold', () => {
  const cycle = (node: string) => ['drain', 'reboot', 'uncordon'].map((action) => ({ action, node }));
  const flat = generated([...cycle('w-1'), ...cycle('w-2')], cluster).script;
  lab.run(flat, { FAIL_ON: 'uncordon w-2' });
  const { status, calls, left } = lab.run(flat, { RESUMES: 'yes' });
  assert.equal([status, left, nodesOf(calls, 'drain')], [0, [], ['w-2']]);
});

const PAIR = ['w-1', 'w-2'];
const inTurn = (...steps: object[]) => ({ each: { nodes: PAIR }, steps });
const [CORDON, REBOOT, UNCORDON] = ['cordon', 'reboot', 'uncordon'].map((action) => ({ action, nodes: PAIR }));

/** The nodes that were rebooted without a removal of their pods since their last uncordon. */
function rebootedWithPods(calls: string[]) {
  const emptied = new Set<string>();
  return calls.flatMap((call) => {
    const [, removed, uncordoned, rebooted] =
      /^ok (?:.*(?:drain |delete pod .*nodeName=)(\S+)|.*uncordon (\S+)|(\S+) systemctl reboot)/.exec(call) ?? [];
    if (removed) emptied.add(removed);
    emptied.delete(uncordoned);
    return rebooted && !emptied.has(rebooted) ? rebooted : [];
  });
}

for (const [name, steps] of Object.entries({
  'drains in turn and a common reboot': [CORDON, inTurn({ action: 'drain' }), REBOOT, UNCORDON],
  'drains in turn and reboots in turn': [CORDON, inTurn({ action: 'drain' }), inTurn({ action: 'reboot' }, { action: 'uncordon' })],
  'deletions in turn and a common reboot': [CORDON, { action: 'delete', pods: 'web', nodes: PAIR, batch: 1 }, REBOOT, UNCORDON],
  'a drain and a reboot in turn': [CORDON, inTurn({ action: 'drain' }, { action: 'reboot' }), UNCORDON],
}))
  test(`after a signal at any line, a second run reboots no node with pods: ${name}`, () => {
    const { script: text } = generated(steps, cluster);
    for (const variant of sampleOf(interruptions(text, /^# Step/), 5)) {
      const [first, second] = [lab.run(variant), lab.run(text, { RESUMES: 'yes' })];
      const calls = [...first.calls, ...second.calls];
      const isRebooted = (node: string) => calls.includes(`ok ${node} systemctl reboot`);
      assert.equal([second.status, rebootedWithPods(calls), PAIR.filter(isRebooted)], [0, [], PAIR], variant);
    }
  });

test('a second run of a playbook repeats the drains that a rollback has undone', () => {
  const isSkipped = (...steps: object[]) => generated(steps, cluster).playbook.includes('drains {{ inventory_hostname }}');
  assert.not.ok(isSkipped(CORDON, { id: 'drains', ...inTurn({ action: 'drain' }) }, REBOOT, UNCORDON));
  assert.ok(isSkipped(CORDON, { id: 'drains', ...inTurn({ action: 'drain' }, { action: 'reboot' }) }, UNCORDON));
});

test('a command that has its own sudo gets no second one', () => {
  const textOf = (command: string) => generated([{ action: 'run', node: 'w-1', command }], cluster).script;
  assert.match(textOf('sudo apt-get -y upgrade'), 'remote w-1 sudo apt-get -y upgrade\n');
  assert.match(textOf('sudo -u postgres pg_ctl reload'), 'remote w-1 sudo -u postgres pg_ctl reload\n');
  assert.match(textOf('apt-get -y upgrade'), 'remote w-1 sudo apt-get -y upgrade\n');
});

test('the next node waits for the owners of evicted pods, but not for pods that were unready before or elsewhere', () => {
  const drained = (before: string, after: string) => {
    const PODS = `if grep -q drain "$STATE/log"; then printf '%s\\n' ${after}; else printf '%s\\n' ${before}; fi`;
    return nodesOf(lab.run(workers(), { PODS }).calls, 'drain');
  };
  const [ready, pending, other] = ['shop/web,ReplicaSet,w-1,True', 'shop/web,ReplicaSet,,', 'ci/x,ReplicaSet,w-4,False'];
  assert.equal(drained(ready, pending), ['w-1']);
  assert.equal(drained(`${ready} ${pending}`, `${pending} ${pending}`), ['w-1']);
  assert.equal(drained(`${ready} ${pending}`, `${pending} ${other}`), ['w-1', 'w-2', 'w-3']);
});

test('an installed premortem collects once, and its gate decides after each node', () => {
  const installed = `premortem() { logged premortem "$@" && : >change-kubeadm.progress.json; }\n${workers()}`;
  const verbs = (variables = {}) =>
    lab.run(installed, variables).calls.flatMap((call) => /premortem (\w+)|kubectl (drain)/.exec(call)?.slice(1).join('') ?? []);
  assert.equal(verbs(), ['collect', 'drain', 'gate', 'drain', 'gate', 'drain', 'gate']);
  assert.equal(verbs({ FAIL_ON: 'premortem gate' }), ['collect', 'drain', 'gate']);
});

test('the marked place for the work runs on each drained node before its reboot', () => {
  const { calls } = lab.run(workers().replace(/(# YOUR WORK.*\nwork\(\) \{\n) *:/, (_, head) => `${head}remote "$1" cp a b`));
  const own = calls.flatMap((call) => /drain w-2|w-2 (?:cp|systemctl)/.exec(call) ?? []);
  assert.equal(own, ['drain w-2', 'w-2 cp', 'w-2 systemctl']);
});

const evicting = (version: string) =>
  generated([{ action: 'evict', pods: 'web', node: 'w-1' }], clusterOf('kubeadm', { kubernetesVersion: version })).script;

test('pods are evicted through the API, so a budget that refuses stops the script', () => {
  const { status, calls, left } = lab.run(evicting('v1.33.2'));
  assert.equal([status, left], [0, []]);
  assert.match(calls[1]!, '-l app=web --field-selector spec.nodeName=w-1');
  assert.match(calls[3]!, '--raw /api/v1/namespaces/shop/pods/web-1/eviction');
  assert.equal(JSON.parse(calls[4]!.slice('body '.length)), { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'web-1' } });
  assert.match(evicting('v1.21.9'), 'policy/v1beta1');
  for (const failing of ['/eviction', '-o name']) {
    const refused = lab.run(evicting('v1.33.2'), { FAIL_ON: failing });
    assert.equal([refused.status, refused.left, refused.calls.filter((call) => /delete|rollout/.test(call))], [1, [], []]);
  }
});

requires(
  all,
  'ansible-playbook',
  locate('ansible-playbook') !== undefined,
)('a playbook restores the whole batch if one host is unreachable, and goes no further', () => {
  const steps = [{ action: 'cordon' }, { action: 'restart', component: 'kubelet' }, { action: 'uncordon' }];
  const { playbook } = generated([{ each: { nodes: ['w-1', 'w-2', 'w-3'], batch: 2 }, steps }], cluster);
  const { status, stdout, stderr, calls, left } = lab.runPlaybook(playbook, 'w-2');
  assert.equal(
    [status, left, nodesOf(calls, 'uncordon').sort(), calls.filter((call) => call.includes('w-3'))],
    [2, [], ['w-1', 'w-2'], []],
    stdout + stderr,
  );
  assert.match(stdout, 'The host is unreachable');
  assert.match(playbook, '# If you interrupt this play, run:\n#   for node in w-1 w-2 w-3; do kubectl uncordon "$node"; done\n');
});

test('the generated graceful stop command restarts the kubelet if it fails partway', () => {
  assert.is(lab.run(stop.command).left.length, 2);
  for (const check of ['systemctl stop', 'pkill']) assert.equal(lab.run(stop.command, { FAIL_ON: check }).left, []);
  assert.equal(lab.run(`${stop.command}\n${stop.rollback}`).left, []);
});

test('the lines that fix suggests for a script without set -e stop it at the first node that fails, which stays cordoned', () => {
  const text = '#!/bin/sh\nfor n in w-1 w-2; do ssh "ops@$n" sudo systemctl reboot; done\n';
  const { after } = fix(text, clusterOf('kubeadm'), 'roll.sh').proposed[0]!;
  assert.equal(nodesOf(lab.run(after, {}, 'sh').calls, 'uncordon'), ['w-1', 'w-2']);
  for (const failing of ['drain', 'boot_id', 'systemctl reboot', 'bootID', 'node/w-1']) {
    const { status, calls } = lab.run(after, { FAIL_ON: failing }, 'sh');
    assert.equal([status, calls.filter((call) => /w-2|uncordon/.test(call))], [1, []], failing);
  }
});

/** A script with the lines for one step on cp-1 before its last command. */
function withInserted(step: object, head: string) {
  const { plan, inventory } = pairOf([{ ...step, node: 'cp-1' }], cluster);
  const nodes = ['cp-1'];
  const tasks = commandsOfAction(actionsOf(plan.steps)[0]!, siteOf(inventory, plan), 'cp-1').map((command) => ({ command, nodes }));
  const { before, after } = scriptInsertion({ nodes, before: tasks, pauses: [], after: [] }, wordsFor('cp-1'), head);
  return [head, ...before, 'ssh cp-1 sudo systemctl reboot || true', ...after].join('\n');
}

test('the lines that fix adds start a service that they have stopped, whether or not the script has its own trap', () => {
  const step = { action: 'run', ...stop, affects: { components: ['kube-apiserver'] }, mode: 'graceful' };
  for (const variant of interruptions(withInserted(step, '#!/bin/sh'), /^trap/)) assert.equal(lab.run(variant, {}, 'sh').left, [], variant);
  const { status, calls, left } = lab.run(withInserted(step, "#!/bin/bash\ntrap 'kubectl version' EXIT"), { FAIL_ON: 'pkill' });
  assert.equal([status, left, calls.at(-1)], [1, [], 'ok local kubectl version']);
});

test('an eviction that fix adds on several lines stops the script if it is refused', () => {
  const text = withInserted({ action: 'evict', pods: 'web' }, '#!/bin/bash');
  assert.equal([lab.run(text).status, lab.run(text, { FAIL_ON: '/eviction' }).status], [0, 1]);
});

all.run();
