/** `waves --next --current`: one decision on two snapshots, through the command line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { chooseWave } from '../../src/maintenance/waves/choose-wave.js';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { at, budget, cluster, find, type Item, node, reboot, snapshot, unready, workersOnly, workload } from './gate/cluster.js';
import { randomOf } from '../lab/differential/generate.js';
import { closed } from '../report/closed-schema.js';
import { inventoryText } from './clusters.js';
import { long } from '../long.js';

const test = suite('waves --next');

type Change = (items: Item[]) => unknown;

/** worker-1 and worker-2 run shop/web. The others run nothing. */
const workers = () => [...workersOnly(), node('worker-4'), node('worker-5')];

function next(args: string, change: Change = () => {}, items = workers(), more: Record<string, string> = {}, minutes = 6) {
  const health = { sources: {}, items: [] };
  const before = JSON.stringify({ ...snapshot(items, 0), health });
  change(items);
  const { folder, remove } = folderWith({
    'before.json': before,
    'now.json': JSON.stringify({ ...snapshot(items, minutes), health }),
    ...more,
  });
  const run = (words: string) => premortem(['waves', ...words.split(' ').filter(Boolean), '--today', '2026-11-24'], { cwd: folder });
  try {
    if (args.includes('forecast.json') && !more['forecast.json']) run('--current before.json -f json -o forecast.json');
    const result = run(`--next --since before.json --current now.json ${args}`);
    return { ...result, text: result.stderr.replaceAll(/\s+/g, ' ') };
  } finally {
    remove();
  }
}

const rebooted =
  (...numbers: number[]): Change =>
  (items) =>
    numbers.map((number) => reboot(items, `worker-${number}`, 2));
const all =
  (...changes: Change[]): Change =>
  (items) =>
    changes.map((change) => change(items));
const cordoned =
  (name: string): Change =>
  (items) =>
    (find(items, 'Node', name).spec.unschedulable = true);
const marked =
  (name: string, mark: string): Change =>
  (items) =>
    (find(items, 'Node', name).metadata.annotations = { 'premortem.dev/maintenance': mark });
const answerOf = ({ status, stdout }: { status: number | null; stdout: string }) => [status, stdout];

/** A single replica with a Service. */
function solo(nodeName: string): Item[] {
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'solo', namespace: 'shop' } };
  return [...workload('Deployment', 'shop/solo', [nodeName]), { ...service, spec: { selector: { app: 'solo' }, ports: [{ port: 80 }] } }];
}

test('the first wave is one node that runs pods', () => {
  const result = next('');
  assert.equal(answerOf(result), [0, 'worker-1\n']);
  assert.match(result.text, 'NEXT: worker-1; 0 of 5 nodes done');
});

test('a node that died is not chosen again, and --skip goes on without it', () => {
  const died = all(cordoned('worker-4'), marked('worker-4', 'started'), (items) => unready(find(items, 'Node', 'worker-4')));
  const blocked = next('--marked', died);
  assert.equal([blocked.status, blocked.text.includes('--skip worker-4')], [3, true]);
  for (const option of ['--skip worker-4', '--accept *worker-4*'])
    assert.equal(answerOf(next(`--marked ${option}`, died)), [0, 'worker-1\n']);
});

test('a fault that is only listed is printed with the next wave', () => {
  const [deployment, pod] = workload('Deployment', 'dev/scratch', ['worker-5']);
  const { status, text } = next('', (items) => items.push(deployment, unready(pod, 'CrashLoopBackOff')));
  assert.is(status, 0);
  assert.match(text, /only with --strict: Deployment dev\/scratch .*\[owner-change\].*NEXT: /);
});

long(test)('waves grow with the nodes that are done, to a third of the workers or to --max-wave', () => {
  assert.equal(answerOf(next('', rebooted(2, 3))), [0, 'worker-1\n']);
  assert.equal(answerOf(next('--max-wave 5', rebooted(3))), [0, 'worker-1 worker-4\n']);
  assert.equal(answerOf(next('--max-wave 5', rebooted(2, 3))), [0, 'worker-1 worker-4 worker-5\n']);
  assert.equal(answerOf(next('worker-3 worker-5', rebooted(3))), [0, 'worker-5\n']);
});

test('finished, not yet and failed have their own statuses, and print no node', () => {
  const finished = next('', rebooted(1, 2, 3, 4, 5));
  const notYet = next(
    '',
    all(rebooted(1), (items) => unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff')),
  );
  const failed = next('', rebooted(3, 4, 5), [...workers(), budget(2)]);
  assert.equal([finished, notYet, failed].map(answerOf), [
    [0, ''],
    [3, ''],
    [1, ''],
  ]);
  assert.match(finished.text, 'FINISHED: 5 of 5 nodes done');
  assert.match(notYet.text, /CrashLoopBackOff.*NOT YET: 1 of 5 nodes done/);
  assert.match(failed.text, /Not now: worker-1, because .*PodDisruptionBudget.*FAILED/);
});

test('a lost label that nothing selects blocks only with --strict', () => {
  const ask = (args: string) => {
    const items = workers();
    const { labels } = find(items, 'Node', 'worker-3').metadata;
    labels['example.com/kernel-feature'] = 'true';
    return next(
      args,
      all(rebooted(3), () => delete labels['example.com/kernel-feature']),
      items,
    ).status;
  };
  assert.equal(['', '--strict'].map(ask), [0, 3]);
});

test('a fault after the last node is not "finished"', () => {
  const fault: Change = (items) => unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff');
  assert.is(next('', all(rebooted(1, 2, 3, 4, 5), fault)).status, 3);
});

test('a change that was made after the forecast keeps its node back, and the others go', () => {
  const result = next(
    '--forecast forecast.json --max-wave 5',
    all(rebooted(1, 2), (items) => items.push(...solo('worker-4'))),
  );
  assert.equal(answerOf(result), [0, 'worker-3 worker-5\n']);
});

test('the nodes go in the order of the forecast', () => {
  const waves = ['worker-2', 'worker-1'].map((name) => ({ nodes: [name], seconds: 60 }));
  const forecast = { 'forecast.json': JSON.stringify({ version: 1, cluster: 'cluster', waves }) };
  assert.equal(answerOf(next('--forecast forecast.json', undefined, undefined, forecast)), [0, 'worker-2\n']);
});

long(test)('only a forecast, a toleration or a preparation lets a harmful node go', () => {
  const ask = (args: string) => next(`worker-4 ${args}`, undefined, [...workers(), ...solo('worker-4')]);
  const [plain, foreseen, prepared] = ['', '--forecast forecast.json', '--prepare'].map(ask);
  assert.equal([plain, foreseen].map(answerOf), [
    [1, ''],
    [0, 'worker-4\n'],
  ]);
  assert.match(foreseen.text, /Expected: shop\/solo .*about \d+m left/);
  assert.is(ask(/--tolerate \S+/.exec(plain.text)![0]).stdout, 'worker-4\n');
  assert.equal(prepared.stdout.split('\n'), [
    'worker-4',
    'kubectl cordon worker-4',
    'kubectl -n shop rollout restart deployment/solo',
    'kubectl -n shop rollout status deployment/solo --timeout=10m',
    '',
  ]);
});

test('an interrupted node is drained again before any other, and its cordon is no fault', () => {
  assert.equal(answerOf(next('--continue', all(rebooted(3), cordoned('worker-4')))), [0, 'worker-4\n']);
  for (const mark of ['started', 'rebooting first'])
    for (const cordon of [[], [cordoned('worker-4')]])
      assert.equal(answerOf(next('--marked', all(marked('worker-4', mark), ...cordon))), [0, 'worker-4\n']);
});

test('without marks, a new cordon may be that of a colleague', () => {
  const held = next('', cordoned('worker-4'));
  assert.equal(answerOf(held), [3, '']);
  assert.match(held.text, 'If your own loop has left worker-4 cordoned, add --continue');
  assert.equal(answerOf(next('worker-4 worker-5 --accept Node*cordoned*', cordoned('worker-4'))), [0, 'worker-5\n']);
});

test('a node that has only crashed is not done, also if its crash is accepted', () => {
  const identified = (): Item[] => workers().map((item) => ({ ...item, metadata: { uid: item.metadata.name, ...item.metadata } }));
  const after = (args: string) => next(`worker-1 --accept Node*without*a*drain ${args}`, rebooted(1), identified());
  const crashed = after('');
  assert.equal(answerOf(crashed), [1, ''], crashed.text);
  assert.match(crashed.text, /worker-1, because it has rebooted without a drain.*0 of 1 node done/);
  assert.equal(answerOf(after('--skip worker-1')), [0, '']);
});

test('a node that has rebooted since its mark is only uncordoned', () => {
  const { stdout } = next('--marked', all(marked('worker-4', 'rebooting first'), cordoned('worker-4'), rebooted(4)));
  assert.match(stdout, /^\nkubectl uncordon worker-4\nkubectl annotate --overwrite node worker-4 'premortem.dev\/maintenance=done \S+'\n$/);
});

test('a drained node goes on although its pod is Pending, but not after a fault of another node', () => {
  const items = () => [...workers(), ...workload('StatefulSet', 'shop/db', ['worker-4'])];
  const pending: Change = (now) => {
    const pod = find(now, 'Pod', 'db-0');
    pod.spec.nodeName = undefined;
    unready(pod);
    find(now, 'StatefulSet', 'db').status.readyReplicas = 0;
  };
  const interrupted = all(marked('worker-4', 'started'), cordoned('worker-4'), pending);
  const dead: Change = (now) => (find(now, 'Node', 'worker-5').status.conditions[0].status = 'Unknown');
  assert.equal(answerOf(next('--marked', interrupted, items())), [0, 'worker-4\n']);
  assert.equal(answerOf(next('--marked', all(interrupted, dead), items())), [3, '']);
});

test('with marks, neither a crash nor an earlier maintenance counts as done, and a cordon without a mark blocks', () => {
  const earlier = workers();
  marked('worker-4', 'done yesterday')(earlier);
  assert.is(next('worker-4 --marked', rebooted(4), structuredClone(earlier)).stdout, 'worker-4\n');
  assert.equal(answerOf(next('worker-4 --marked', marked('worker-4', 'done today'), earlier)), [0, '']);
  assert.is(next('worker-4 --marked', all(marked('worker-4', 'started'), rebooted(4))).stdout, 'worker-4\n');
  assert.equal(answerOf(next('--marked', cordoned('worker-4'))), [3, '']);
});

test('a node that was cordoned before is left out, and the maintenance does not finish', () => {
  const items = workers();
  cordoned('worker-4')(items);
  const result = next('', rebooted(1, 2, 3, 5), items);
  assert.equal(answerOf(result), [1, '']);
  assert.match(result.text, 'worker-4, because it is cordoned already');
});

long(test)('the control plane goes last, one node at a time', () => {
  assert.is(next('', rebooted(1, 2), cluster()).stdout, 'worker-3\n');
  assert.match(next('', rebooted(1, 2, 3), cluster()).stdout, /^master-\d\n$/);
});

test('a control-plane node waits for the stale watches that the previous reboot may have left', () => {
  const inventory = { 'inventory.yaml': readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8') };
  const after = (minutes: number) =>
    next('master-1 master-3 --fail-on never', (items) => reboot(items, 'master-3', 4), cluster('v1.18.6', 60), inventory, minutes);
  const [soon, later] = [after(6), after(120)];
  assert.equal(
    [soon, later].map(answerOf),
    [
      [3, ''],
      [0, 'master-1\n'],
    ],
    soon.stderr + later.stderr,
  );
  assert.match(soon.text, 'DNS lookups may fail');
});

test('an upgrade is done by its version, and needs the control plane first', () => {
  const upgraded: Change = (items) => (find(items, 'Node', 'worker-1').status.nodeInfo.kubeletVersion = 'v1.34.2');
  assert.equal(answerOf(next('worker-1 --to 1.34.2', upgraded)), [0, '']);
  const early = next('--to 1.35.0', undefined, cluster());
  assert.equal(answerOf(early), [1, '']);
  assert.match(early.text, 'Upgrade the control plane first');
});

long(test)('the forecast and --next choose the same waves', () => {
  const items = () => [...workers(), ...[6, 7, 8, 9].map((number) => node(`worker-${number}`))];
  const { folder, remove } = folderWith({ 'before.json': JSON.stringify(snapshot(items(), 0)) });
  const forecast: string[][] = JSON.parse(premortem(['waves', '-f', 'json'], { cwd: folder }).stdout).waves.map(({ nodes }: Item) => nodes);
  remove();
  const after = (done: string[]) => next('', (now) => done.map((name) => reboot(now, name, 2)), items());
  const live = forecast.map((_, index) => after(forecast.slice(0, index).flat()).stdout.trim().split(' '));
  assert.equal([live, forecast.map(({ length }) => length)], [forecast, [1, 2, 3, 3]]);
});

test('marks that may belong to another maintenance stop a loop, unless it is told to continue', () => {
  const month = 30 * 24 * 60;
  const done = marked('worker-4', `done ${at(5)}`);
  const [stalled, continued] = ['', '--continue'].map((option) => next(`worker-4 --marked ${option}`, done, undefined, {}, month));
  assert.equal([stalled.status, continued.status], [2, 0]);
  assert.match(stalled.text, /no node for 29 days.*--continue.*again/);
  assert.is(next('worker-4 --marked', marked('worker-4', `done ${at(month - 60)}`), undefined, {}, month).status, 0);
  const midway = workers();
  marked('worker-4', 'started')(midway);
  assert.match(next('--marked', undefined, midway).text, 'was collected during a maintenance that has not finished worker-4');
});

const MAINTENANCE = '--maintenance m1 --steps-version 5 --forecast forecast.json';
const verbsOf = ({ stdout }: { stdout: string }) => stdout.match(/^\S+/gm)?.join(' ');

long(test)('only the marks of the named maintenance count', () => {
  const [own, other] = ['m1', 'm0'].map((id) => next(`worker-4 ${MAINTENANCE}`, marked('worker-4', `done today maintenance=${id}`)));
  assert.equal(
    [own.stdout, verbsOf(other)],
    [
      '',
      'wave identify mark cordon drain together check-boot check-cordoned drain identify mark reboot await-reboot mark gather together retry gather uncordon mark end',
    ],
  );
});

test('a script that knows the step waits for the pod statuses of a node, also of one that has returned between two runs', () => {
  const returned = all(marked('worker-4', 'rebooting first step=0 maintenance=m1'), (items) => reboot(items, 'worker-4', 2));
  for (const change of [undefined, returned]) {
    const { stdout, stderr } = next('worker-4 --maintenance m1 --steps-version 6 --forecast forecast.json', change);
    assert.match(stdout, /^await-pod-statuses worker-4 .*\ngather .*\nuncordon /m, stderr);
  }
  assert.not.match(next(`worker-4 ${MAINTENANCE}`, returned).stdout, 'await-pod-statuses');
});

test('a dry run gets its steps from a snapshot in another folder', () => {
  const { folder, remove } = folderWith({ 'state/before.json': JSON.stringify(snapshot(workers(), 0)) });
  const run = (words: string) => premortem(`waves worker-4 --current state/before.json ${words}`.split(' '), { cwd: folder });
  run('-f json -o forecast.json');
  const { stdout, stderr } = run(`--next --since state/before.json ${MAINTENANCE}`);
  remove();
  assert.match(stdout, /^drain worker-4/m, stderr);
});

long(test)('a resumed control-plane node waits for its API server and etcd, and a resumed mark has the present time', () => {
  const returned = all(marked('master-1', 'rebooting first step=0 maintenance=m1'), (items) => reboot(items, 'master-1', 2));
  assert.match(next(MAINTENANCE, returned, cluster()).stdout, /readyz[^]*etcd.*\n(?:gather.*\n)?uncordon master-1/);
  assert.match(next('--marked', returned, cluster()).stdout, `done ${at(6).slice(0, 19)}`);
});

test('the steps stop an API server gracefully where the forecast does, so the next node need not wait for stale watches', () => {
  const inventory = { 'inventory.yaml': readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8') };
  const first = all(marked('master-3', 'done today maintenance=m1'), (items) => reboot(items, 'master-3', 4));
  const { stdout, stderr } = next(`master-1 master-3 ${MAINTENANCE}`, first, cluster('v1.18.6', 60), inventory);
  assert.match(
    stdout,
    /on-abort master-1 - systemctl start kubelet\n.*stop kubelet\n.*pkill -x kube-apiserver\n.*\nreboot master-1/,
    stderr,
  );
});

test('what an abrupt shutdown may do holds a loop with a forecast that names no precautions, unless only errors fail', () => {
  const forecast = { 'forecast.json': JSON.stringify({ version: 1, cluster: 'cluster', waves: [] }) };
  const incident = readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8');
  const files = { ...forecast, 'inventory.yaml': incident.replace('prod-a', 'cluster') };
  const ask = (options: string) => next(`master-3 --marked --forecast forecast.json ${options}`, undefined, cluster('v1.18.6', 60), files);
  assert.equal(answerOf(ask('')), [1, '']);
  const result = ask('--fail-on error');
  assert.equal(answerOf(result), [0, 'master-3\n'], result.text);
  assert.match(result.text, 'Expected: nodes may be NotReady indefinitely');
});

test('a written inventory does not override where the pods are now', () => {
  const workloads = [{ name: 'solo', namespace: 'shop', kind: 'Deployment', replicas: 1, pods: [{ name: 'solo-old', node: 'worker-5' }] }];
  const ask = (name: string) =>
    next(name, undefined, [...workers(), ...solo('worker-4')], { 'written.json': inventoryText({ workloads }) });
  assert.equal([ask('worker-4').status, ask('worker-5').status], [1, 0]);
});

test('the JSON follows its schema', () => {
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(
    closed(JSON.parse(premortem(['schema', 'next-wave']).stdout)) as Item,
  );
  const answer = JSON.parse(
    next(
      '-f json --forecast forecast.json',
      all(rebooted(3), (items) => items.push(node('worker-9'))),
    ).stdout,
  );
  assert.ok(validate(answer), JSON.stringify(validate.errors));
  assert.equal([answer.status, answer.stages['worker-3'], answer.joined, answer.gate.passed], ['go', 'done', ['worker-9'], true]);
});

test('wrong usage and a file that is no forecast exit with 2', () => {
  const cases = {
    '--emit shell': 'exclude each other',
    '--run true': 'add --marked',
    'worker-7': 'neither a node',
    '--forecast now.json': 'now.json:1:1: this is not a forecast',
  };
  for (const [args, message] of Object.entries(cases)) {
    const { status, stdout, text } = next(args);
    assert.equal([status, stdout, text.includes(message)], [2, '', true], text);
  }
  assert.match(premortem(['waves', '--since', 'x.json']).stderr, '--since needs --next');
});

test('a chosen wave passes every check, and is empty only if no node passes alone', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const { pick, chance } = randomOf(seed);
    const candidates = Array.from({ length: pick([1, 3, 8, 40]) }, (_, index) => `n${index}`);
    const checks = [0, 1].map(() => {
      const [room, share] = [pick([1, 2, 5, 99]), pick([0, 0.2, 0.9])];
      const bad = candidates.filter(() => chance(share));
      return (nodes: readonly string[]) => (nodes.length > room || nodes.some((name) => bad.includes(name)) ? [{} as never] : []);
    });
    const passes = (nodes: readonly string[]) => checks.every((check) => check(nodes).length === 0);
    const { nodes, refused } = chooseWave({ candidates, members: new Map(), limit: { size: 6 }, checks });
    assert.equal(
      [passes(nodes), nodes.length <= 6, nodes.length > 0, [...refused.keys()].some((name) => passes([name]))],
      [true, true, candidates.some((name) => passes([name])), false],
      `seed ${seed}`,
    );
  }
});

test.run();
