import { chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { DRAIN, NODES, POD, SECRET, STATEFUL_SET } from './cluster.js';
import { KUBECTL } from './kubectl.js';
import { long } from '../../long.js';

const test = suite('collect: the command');

const FORBIDDEN = 'Error from server (Forbidden): no';
const list = (...items: object[]) => JSON.stringify({ items });
const metric = (group: string, resource: string) =>
  `apiserver_requested_deprecated_apis{group="${group}",removed_release="1.25",resource="${resource}",version="v1beta1"} 1\n`;
const RESPONSES = {
  kubectl: KUBECTL,
  version: '{"serverVersion":{"gitVersion":"v1.34.0"}}',
  config: 'https://proxy.invalid/k8s/clusters/c-1',
  nodes: list(...NODES),
  pods: list(POD),
  'statefulsets.apps': list(STATEFUL_SET),
  'plans.upgrade.cattle.io.error': `error: the server doesn't have a resource type "plans"`,
  metrics: metric('batch', 'cronjobs') + metric('policy', 'podsecuritypolicies'),
  'worker-1': JSON.stringify({ kubeletconfig: { cgroupDriver: 'systemd', staticPodURLHeader: SECRET } }),
  'worker-2': JSON.stringify({ kubeletconfig: { cgroupDriver: 'cgroupfs' } }),
};

const cleanups: (() => void)[] = [];
test.after(() => cleanups.forEach((remove) => remove()));

function setUp(responses: Record<string, string> = {}, files: Record<string, string> = {}) {
  const bin = folderWith({ ...RESPONSES, ...responses });
  const { folder, remove } = folderWith(files);
  cleanups.push(bin.remove, remove);
  chmodSync(join(bin.folder, 'kubectl'), 0o755);
  const options = { cwd: folder, env: { PATH: `${bin.folder}:/usr/bin:/bin` } };
  const text = () => readFileSync(join(folder, 'snapshot.json'), 'utf8');
  return {
    folder,
    text,
    collect: (...args: string[]) => premortem(['collect', ...args], { ...options, alone: true }),
    lint: (...args: string[]) => premortem(['lint', '--run', DRAIN, '--format', 'json', ...args], options),
    calls: () => readFileSync(join(bin.folder, 'calls'), 'utf8').trim().split('\n'),
    inventory: () => read([parseInput({ file: 'snapshot.json', text: text() })]).inventories[0]!,
  };
}

long(test)('collects with read-only calls, and lint makes none', () => {
  const { collect, calls, text, inventory, lint } = setUp();
  const { status, stderr } = collect('--context', 'prod', '--kubeconfig', 'file');
  assert.is(status, 0, stderr);
  const made = calls();
  for (const call of made) assert.match(call, /^(get (?!secret)|version|config view).* --context prod --kubeconfig file$/);
  assert.match(made.join(), '--raw /k8s/clusters/c-1/metrics');
  assert.not.match(text(), SECRET);
  const { nodes, requestedApis, unsaid, kubernetesVersion } = inventory();
  assert.equal(
    nodes.map(({ name, kubelet }) => `${name} ${kubelet?.cgroupDriver}`),
    ['worker-1 systemd', 'worker-2 cgroupfs'],
  );
  assert.equal([kubernetesVersion, requestedApis, unsaid?.has('webhooks')], ['v1.34.0', ['batch/v1beta1/cronjobs'], false]);
  const { stdout } = lint('--today', '2099-01-01');
  assert.match(stdout, /the snapshot was collected \d+ days ago/);
  assert.not.match(stdout, 'the input has no PodDisruptionBudgets');
  assert.equal(calls(), made);
});

long(test)('no command advises a collect after a collect', () => {
  const unplaced = { ...STATEFUL_SET, metadata: { ...STATEFUL_SET.metadata, name: 'unplaced' } };
  const { collect, folder, text } = setUp({ 'statefulsets.apps': list(STATEFUL_SET, unplaced) });
  collect();
  const commands = [['lint', '--run', 'ssh worker-1 sudo reboot'], ['drainable'], ['waves'], ['upgradable']];
  const advising = () =>
    commands.filter((args) => /Run `?premortem collect/.test(premortem(args, { cwd: folder }).stdout.replace(/\s+/g, ' ')));
  assert.equal(advising(), []);
  writeFileSync(join(folder, 'snapshot.json'), JSON.stringify({ ...JSON.parse(text()), features: [] }));
  assert.equal(advising(), commands, 'a snapshot of an earlier version can be improved');
});

test('if the role forbids the workloads, the advice is not the same collect again', () => {
  const { collect, folder } = setUp({ 'pods.error': FORBIDDEN, 'statefulsets.apps.error': FORBIDDEN });
  collect();
  const { stdout } = premortem(
    ['lint', '-f', 'json', '--run', 'kubectl -n shop rollout restart deployment/web; ssh worker-1 sudo reboot'],
    { cwd: folder },
  );
  const remedies = JSON.parse(stdout).findings.flatMap(({ remediation }) => remediation ?? []);
  assert.ok(remedies.some((text) => text.includes('or add the workloads and their pods to a ClusterInventory')));
  assert.equal(
    remedies.filter((text) => /premortem collect(?! --host-script)/.test(text) && !text.startsWith('grant the role')),
    [],
  );
});

long(test)('a snapshot without pods asks to check the context', () => {
  const { collect, folder } = setUp({ pods: list() });
  collect();
  assert.match(premortem(['drainable'], { cwd: folder }).stderr, 'check the context, and that kubectl get pods -A lists some');
});

long(test)('the order of objects in a response does not change the snapshot', () => {
  const printed = (nodes: object[]) =>
    setUp({ nodes: list(...nodes) })
      .collect('-o', '-', '--no-kubelets')
      .stdout.replace(/"collectedAt.*/, '');
  const snapshot = printed(NODES);
  assert.match(snapshot, '"kubelets": "skipped"');
  assert.is(printed([...NODES].reverse()), snapshot);
});

test('forbidden and unreachable resources are recorded as unknown', () => {
  const { collect, inventory, lint } = setUp({
    'mutatingwebhookconfigurations.admissionregistration.k8s.io.error': FORBIDDEN,
    'poddisruptionbudgets.policy.error': FORBIDDEN,
    'metrics.error': FORBIDDEN,
    'worker-2.error': 'timeout',
  });
  assert.match(collect().stderr, /forbidden, recorded as unknown: poddisruptionbudgets.*metrics\n.*partial.*kubelets/);
  const { unsaid, requestedApis, nodes } = inventory();
  assert.equal([unsaid?.has('webhooks'), requestedApis, nodes[1]!.kubelet], [true, undefined, undefined]);
  const { stdout, status } = lint('--only', 'drain/ignores-budgets', '--fail-on-unknown');
  assert.match(stdout, 'the snapshot is missing 2 sources');
  assert.match(stdout, 'the input has no PodDisruptionBudgets');
  assert.is(status, 1);
});

long(test)('a failure to list a kind that only the dependency graph uses does not fail collect, and is a note in lint', () => {
  const { collect, lint } = setUp({
    'jobs.batch.error': FORBIDDEN,
    'helmreleases.helm.toolkit.fluxcd.io.error': 'conversion webhook failed',
  });
  const { status, stderr } = collect();
  assert.is(status, 0, stderr);
  assert.match(stderr, /the role lacks jobs\.batch;.*\n.*failed, recorded as unknown: helmreleases/);
  const missing = JSON.parse(lint().stdout).findings.filter(({ message }: { message: string }) => message.includes('snapshot is missing'));
  assert.equal(
    missing.map(({ severity }: { severity: string }) => severity),
    ['info', 'info'],
  );
});

const OLD = '{"kind": "ClusterSnapshot"}';
for (const [responses, old, message] of [
  [{ 'version.error': 'connection refused' }, OLD, 'cannot collect the server version: connection refused'],
  [{ 'pods.error': 'etcd timed out' }, OLD, 'cannot collect pods: etcd timed out'],
  [{ pods: list(POD).slice(0, -1) }, OLD, 'incomplete or invalid JSON'],
  [{}, 'notes', 'exists and is not a snapshot'],
] as const)
  test(`the old snapshot is intact after the error: ${message}`, () => {
    const { collect, text, folder } = setUp(responses, { 'snapshot.json': old });
    const { status, stderr } = collect();
    assert.match(stderr, message);
    assert.equal([status, text(), readdirSync(folder)], [2, old, ['snapshot.json']]);
  });

long(test)('the path of the server is not doubled if kubectl adds it', () => {
  const { collect, calls } = setUp({ kubectl: KUBECTL.replace('case ', 'case "$3" in /k8s/*) exit 1 ;; esac\ncase ') });
  assert.not.match(collect().stderr, 'failed');
  assert.ok(calls().includes('get --raw /metrics'));
});

long(test)('a missing kubectl is reported', () => {
  const { folder } = setUp();
  const { status, stderr } = premortem(['collect'], { cwd: folder, env: { PATH: folder }, alone: true });
  assert.match(stderr, 'cannot run kubectl');
  assert.is(status, 2);
});

long(test)('a damaged snapshot is an input error', () => {
  const { collect, text, folder, lint } = setUp();
  collect();
  writeFileSync(join(folder, 'snapshot.json'), text().replace('"empty"', '"emty"'));
  const { status, stdout, stderr } = lint();
  assert.match(stdout + stderr, 'invalid snapshot');
  assert.is(status, 2);
});

test.run();
