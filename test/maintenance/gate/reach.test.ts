/** Which new faults block. worker-1 is the node that is maintained, and the tenants run on worker-3 and worker-4. */
import { execFileSync } from 'node:child_process';
import { suite } from 'uvu';
import { verdictFields } from '../../../src/maintenance/gate/output/json.js';
import { gateText } from '../../../src/maintenance/gate/output/text.js';
import { blocks, isSetAside } from '../../../src/maintenance/gate/recovery/difference.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { loadConfiguration } from '../../../src/project/config/settings.js';
import { createGate } from '../../../src/maintenance/gate/gate.js';
import { at, cluster, find, type Item, pod, reboot, unready, workload } from './cluster.js';
import { type Change, named, remove, snapshotOf } from './compare.js';
import { created, item, set } from './states.js';
import { today } from '../../../src/project/system/today.js';
import * as assert from 'uvu/assert';
import { long } from '../../long.js';

const test = suite('gate: the reach of the maintenance');

const TENANTS = ['team-a', 'team-b', 'team-c'];
const serviceOf = (id: string, app: string) => item('v1', 'Service', id, { spec: { selector: { app }, ports: [{ port: 80 }] } });
const sliceOf = (namespace: string, name: string, pods: string[]) =>
  item('discovery.k8s.io/v1', 'EndpointSlice', `${namespace}/${name}-x`, {
    'metadata.labels': { 'kubernetes.io/service-name': name },
    endpoints: pods.map((one) => ({ addresses: ['10.0.0.1'], conditions: { ready: true }, targetRef: { kind: 'Pod', name: one } })),
  });
const withTenants = (): Item[] => [
  ...cluster('v1.34.0', 4),
  ...TENANTS.flatMap((team) => workload('Deployment', `${team}/${team.at(-1)}-api`, ['worker-3', 'worker-4'])),
  serviceOf('team-a/a-api', 'a-api'),
  sliceOf('team-a', 'a-api', ['a-api-0', 'a-api-1']),
];

interface Settings {
  earlier?: Change;
  /** Edits the two snapshots. */
  snapshots?: (before: Item, now: Item) => unknown;
  /** The node that is rebooted, if any. */
  node?: string | null;
  question?: object;
  tolerate?: string[];
}

function gateOver(before: Item, { question: more, tolerate }: Settings = {}) {
  const since = clusterStateOf('before.json', before);
  const question = { node: undefined, commands: [], since, ...more };
  const context = { question, options: { tolerate }, config: loadConfiguration(undefined, '.'), ruleset: { rules: [] }, today };
  const gate = createGate(context as Item, since);
  return (now: Item) => {
    const { verdict } = gate.compare(clusterStateOf('now.json', now));
    const distinct = (texts: unknown[]) => [...new Set(texts)].join('; ');
    return {
      reasons: distinct(verdict.differences.filter(blocks).map(({ reason }) => reason ?? 'evident')),
      excuses: distinct(verdict.differences.filter(isSetAside).map(({ outcome }) => outcome)),
      text: gateText(question, verdict, { columns: 300, colour: false } as Item).replaceAll(/\n {4}(?!Blocks|To go)/g, ' '),
      json: verdictFields(question, verdict) as Item,
    };
  };
}

function judge(change: Change, settings: Settings = {}) {
  const { earlier, snapshots, node = 'worker-1' } = settings;
  const items = withTenants();
  earlier?.(items);
  const before = snapshotOf(items, 0);
  if (node) reboot(items, node, 5);
  change(items);
  const now = snapshotOf(items, 10);
  snapshots?.(before, now);
  return gateOver(before, settings)(now);
}

function assertListed(excuse: string, ...args: Parameters<typeof judge>) {
  const { reasons, excuses, json } = judge(...args);
  assert.equal([reasons, excuses, json.passed], ['', excuse, true]);
}
const assertBlocks = (reason: string, ...args: Parameters<typeof judge>) => assert.is(judge(...args).reasons, reason);

const crash =
  (...pods: string[]): Change =>
  (items) => {
    for (const name of pods) unready(find(items, 'Pod', name), 'CrashLoopBackOff');
  };
const edit =
  (kind: string, name: string, ...fields: object[]): Change =>
  (items) =>
    Object.assign(find(items, kind, name), set(find(items, kind, name), ...fields));
const all =
  (...changes: Change[]): Change =>
  (items) => {
    for (const change of changes) change(items);
  };
const add =
  (...objects: Item[]): Change =>
  (items) =>
    items.push(...structuredClone(objects));
const image = (name: string) => ({ 'spec.template.spec.containers[0].image': name });
const upgrade = (_before: Item, now: Item) => (now.serverVersion.gitVersion = 'v1.35.0');

const newImage = all(
  edit('Deployment', 'a-api', image('api:typo')),
  add(
    unready(set(pod('team-a/a-api-new', 'worker-4', 'ReplicaSet/a-api-7f9', { 'pod-template-hash': '7f9' }), created(6)), 'ErrImagePull'),
  ),
);
const scaledToZero = all(edit('Deployment', 'a-api', { 'spec.replicas': 0, 'status.readyReplicas': 0 }), (items) =>
  remove(items, named('a-api-0', 'a-api-1', 'a-api-x')),
);
const cronJob = add(item('batch/v1', 'CronJob', 'ci/nightly', { 'spec.schedule': '0 * * * *' }));
const failedJob = add(
  item('batch/v1', 'Job', 'ci/nightly-29700002', created(6), {
    'metadata.ownerReferences': [{ kind: 'CronJob', name: 'nightly' }],
    'status.conditions': [{ type: 'Failed', status: 'True', lastTransitionTime: at(7) }],
  }),
);
const jobPod = (node: string) =>
  add(set(pod('ci/nightly-29700002-x', node, 'Job/nightly-29700002'), created(6), { 'status.phase': 'Failed' }));
const widget = (id: string, ...fields: object[]) =>
  add(item('example.com/v1', 'Widget', id, { 'status.conditions': [{ type: 'Ready', status: 'True' }] }, ...fields));
const NOT_READY = edit('Widget', 'w', { 'status.conditions[0]': { type: 'Ready', status: 'False', lastTransitionTime: at(7) } });
const UNKNOWN_MEANING = edit('Widget', 'w', { 'status.conditions[1]': { type: 'Frobnicated', status: 'True' } });
const warning = (name: string, reason: string, message: string) =>
  add(
    item('v1', 'Event', `team-a/${name}.1`, {
      type: 'Warning',
      reason,
      message,
      lastTimestamp: at(9),
      involvedObject: { kind: 'Pod', namespace: 'team-a', name },
    }),
  );

const UNCHANGED = 'the fault is new since the maintenance began, and no change by an owner explains it';
const NO_STEP = { node: null };

test('what worked and was not changed blocks wherever it runs, from the first step on', () => {
  assertBlocks(UNCHANGED, crash('a-api-0'));
  assertBlocks(UNCHANGED, all(failedJob, jobPod('worker-3')), { earlier: cronJob });
  assertListed('out-of-reach', crash('a-api-0'), NO_STEP);
  assertListed('out-of-reach', all(failedJob, jobPod('worker-3')), { earlier: cronJob, ...NO_STEP });
  assertBlocks('evident', crash('a-api-0'), { question: { strict: true }, ...NO_STEP });
});

long(test)("a fault that its owner's change explains is listed on any node, also after an upgrade", () => {
  const newDeployment = all(add(...workload('Deployment', 'dev/scratch', ['worker-3'])), crash('scratch-0'));
  for (const change of [newImage, scaledToZero, newDeployment]) {
    for (const node of ['worker-1', 'worker-3', 'worker-4', null]) assertListed('owner-change', change, { node });
    assertListed('owner-change', change, { snapshots: upgrade });
  }
});

test('a change does not explain the failure of a revision that worked', () => {
  assertBlocks('the revision of Pod team-a/a-api-0 has worked', all(newImage, crash('a-api-0')));
});

test('something new blocks if it works elsewhere, and fails only on maintained nodes', () => {
  const scratch = (...nodes) => add(...workload('Deployment', 'dev/scratch', nodes));
  const reason = 'its images have worked, and fail only on maintained nodes such as worker-1';
  assertBlocks(reason, all(scratch('worker-1', 'worker-3'), crash('scratch-0')));
  assertListed('owner-change', all(scratch('worker-1', 'worker-1'), crash('scratch-0')));
  assertListed('owner-change', all(scratch('worker-1', 'worker-3', 'worker-4'), crash('scratch-0', 'scratch-1')));
  const run = (job, node, phase, tag) =>
    set(pod(`ci/${job}-x`, node, `Job/${job}`, {}, tag), created(6), { 'spec.restartPolicy': 'Never', 'status.phase': phase });
  const red = item('batch/v1', 'Job', 'ci/red', created(6), { 'status.conditions': [{ type: 'Failed', status: 'True' }] });
  const besideSuccessOf = (tag) => add(red, run('red', 'worker-1', 'Failed', 'ci:1'), run('green', 'worker-3', 'Succeeded', tag));
  assertBlocks(reason, besideSuccessOf('ci:1'));
  assertListed('owner-change', besideSuccessOf('ci:2'));
});

test('something new blocks if it fails for a reason of a maintained node', () => {
  const pull = (message) => all(newImage, warning('a-api-new', 'Failed', `Failed to pull image "api:typo": ${message}`));
  assertBlocks('worker-4 cannot pull or start its container', pull('no space left on device'), { node: 'worker-4' });
  assertListed('owner-change', pull('not found'), { node: 'worker-4' });
  const stuck = all(newImage, (items) => delete unready(find(items, 'Pod', 'a-api-new'), 'ContainerCreating').status.podIP);
  assertBlocks('worker-4 has not started its pod', stuck, { node: 'worker-4' });
});

test('a new upgrade Plan whose Job has failed blocks', () => {
  const status = { 'status.conditions': [{ type: 'Complete', status: 'False', reason: 'JobFailed' }] };
  assertBlocks('evident', add(item('upgrade.cattle.io/v1', 'Plan', 'system-upgrade/agents', created(1), status)));
});

test('a pod on a maintained node explains a fault', () => {
  assertBlocks('it has a pod on worker-1', crash('web-1'));
  assertBlocks('it had a pod on worker-1', all(edit('Pod', 'web-0', { 'spec.nodeName': 'worker-3' }), crash('web-0')));
  assertBlocks('it has a pod on worker-1', all(failedJob, jobPod('worker-1')), { earlier: cronJob });
});

test('a node is maintained once it was cordoned, upgraded, drained or removed, without a reboot too', () => {
  const move = edit('Pod', 'web-0', { 'spec.nodeName': 'worker-3' });
  for (const change of [
    edit('Node', 'worker-1', { 'spec.unschedulable': true }),
    edit('Node', 'worker-1', { 'status.nodeInfo.kernelVersion': '6.9.0' }),
    move,
    (items) => remove(items, named('worker-1')),
  ])
    assert.match(judge(all(change, crash('web-1')), { node: null }).reasons, /a pod on worker-1/);
  assertListed('out-of-reach', crash('web-1'), { node: null });
});

function stateAfter(change: Change, minutes: number) {
  const items = withTenants();
  change(items);
  return snapshotOf(items, minutes);
}

test('a Job that has failed before the first step stays listed when its node is maintained later, unlike a pod that keeps crashing', () => {
  const poll = gateOver(stateAfter(cronJob, 0));
  const faults = all(cronJob, failedJob, jobPod('worker-3'), crash('a-api-0'));
  assert.is(poll(stateAfter(faults, 8)).reasons, '');
  const { json } = poll(
    stateAfter(
      all((items) => reboot(items, 'worker-3', 9), faults),
      10,
    ),
  );
  assert.equal(
    json.waitingFor.map(({ object }) => object),
    ['Deployment team-a/a-api'],
  );
});

test('a node stays maintained in later polls', () => {
  const poll = gateOver(snapshotOf(withTenants(), 0));
  poll(stateAfter(edit('Node', 'worker-3', { 'spec.unschedulable': true }), 5));
  assert.is(poll(stateAfter(crash('a-api-1'), 10)).reasons, 'it has a pod on worker-3');
});

test('a dependency explains a fault, and never excuses one', () => {
  const reliesOn = (id: string) => edit('Deployment', 'a-api', { 'metadata.annotations': { 'premortem.dev/depends-on': id } });
  assertBlocks('it relies on Deployment shop/web, which had a pod on worker-1', crash('a-api-0'), {
    earlier: reliesOn('service/shop/web'),
  });
  assertBlocks(UNCHANGED, crash('a-api-0'), { earlier: reliesOn('deployment/team-b/b-api') });
});

test('a fault blocks in a part that everything relies on', () => {
  const webhook = item('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'policy', {
    webhooks: [{ name: 'policy.example.com', clientConfig: { service: { namespace: 'team-a', name: 'a-api' } } }],
  });
  const critical = edit('Pod', 'a-api-0', { 'spec.priorityClassName': 'system-cluster-critical' });
  assertBlocks('the whole cluster relies on it', crash('coredns-0'), { node: null });
  for (const earlier of [add(webhook), critical]) assertBlocks('the whole cluster relies on it', crash('a-api-0'), { earlier, node: null });
  assertBlocks('it belongs to the whole cluster', NOT_READY, { earlier: widget('w'), node: null });
});

test('before any step, a pod that gets no network blocks, but not one that names a missing ConfigMap', () => {
  const stuck: Change = (items) => unready(find(items, 'Pod', 'a-api-0'), 'ContainerCreating');
  assert.match(judge(all(stuck, warning('a-api-0', 'FailedCreatePodSandBox', 'no IP addresses')), NO_STEP).reasons, /^the network/);
  assertListed('out-of-reach', all(stuck, warning('a-api-0', 'FailedMount', 'configmap "settings" not found')), NO_STEP);
});

test('faults in many unrelated workloads block together, although no step shows', () => {
  assertListed('out-of-reach', crash('a-api-0', 'b-api-0'), NO_STEP);
  const { reasons, text } = judge(crash('a-api-0', 'b-api-0', 'c-api-0'), NO_STEP);
  assert.is(reasons, '3 unrelated workloads fail at once, which points to a common cause');
  assert.is(text.match(/To go on anyway/g)!.length, 1);
});

test('a fault blocks anywhere after a change of the control plane or of the version of a shared part', () => {
  assertBlocks('the API server went from v1.34.0 to v1.35.0', crash('a-api-0'), { snapshots: upgrade });
  assertBlocks('master-3 rebooted', crash('a-api-0'), { node: 'master-3' });
  const proxy = edit('DaemonSet', 'kube-proxy', image('registry.k8s.io/kube-proxy:v1.34.1'));
  assertBlocks('DaemonSet kube-system/kube-proxy has changed its version', all(proxy, crash('a-api-0')));
  assertListed('out-of-reach', all(edit('Deployment', 'b-api', image('app:2')), crash('a-api-0')), NO_STEP);
});

long(test)('a fault blocks if the snapshots do not show its cause', () => {
  const blocksWith = (reason: string, snapshots: Settings['snapshots']) => assertBlocks(reason, crash('a-api-0'), { snapshots });
  blocksWith('it has a pod on worker-3', (before) => before.items.forEach(({ status }) => delete status?.nodeInfo?.bootID));
  blocksWith(UNCHANGED, (before) => delete before.sources['jobs.batch']);
  blocksWith('it is unknown whether the version of the API server has changed', (before) => delete before.serverVersion);
  assertBlocks(UNCHANGED, NOT_READY, { earlier: widget('team-a/w') });
  assertBlocks(UNCHANGED, failedJob, { earlier: cronJob });
  assertBlocks(UNCHANGED, (items) => remove(items, named('b-api-0')));
  const pending = all(edit('Pod', 'b-api-0', { 'spec.nodeName': undefined }), (items) => unready(find(items, 'Pod', 'b-api-0')));
  assertBlocks(UNCHANGED, pending);
  assertListed('out-of-reach', NOT_READY, { earlier: widget('team-a/w'), node: null });
});

test('the health of an Argo CD Application blocks, unless only changed workloads fail in its destination namespace', () => {
  const earlier = add(
    item('argoproj.io/v1alpha1', 'Application', 'argocd/app', { 'spec.destination.namespace': 'team-a' }),
    ...workload('Deployment', 'team-a/other', ['worker-3']),
  );
  const degraded = edit('Application', 'app', { 'status.health.status': 'Degraded' });
  const error = edit('Application', 'app', { 'status.conditions': [{ type: 'ComparisonError', lastTransitionTime: at(7) }] });
  for (const fault of [degraded, error]) assertBlocks(UNCHANGED, fault, { earlier });
  assertListed('owner-change', all(degraded, newImage), { earlier });
});

test('a new revision blocks if its rollout had completed before the failing pod was created', () => {
  const revision = (minutes: number) =>
    add(
      item('apps/v1', 'ReplicaSet', 'team-a/a-api-7f9', created(minutes), {
        'metadata.ownerReferences': [{ kind: 'Deployment', name: 'a-api' }],
      }),
    );
  const complete = edit('Deployment', 'a-api', {
    'status.conditions': [{ type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' }],
  });
  assertBlocks('the revision of Pod team-a/a-api-new has worked', all(newImage, revision(1), complete));
  assertListed('owner-change', all(newImage, revision(1)));
  assertListed('owner-change', all(newImage, revision(6), complete));
});

test('a condition whose meaning is unknown blocks only within reach', () => {
  for (const id of ['w', 'team-a/w']) {
    assertListed('out-of-reach', UNKNOWN_MEANING, { earlier: widget(id) });
    assertBlocks('evident', UNKNOWN_MEANING, { earlier: widget(id, { 'metadata.ownerReferences': [{ kind: 'Node', name: 'worker-1' }] }) });
  }
  const onNode = (name: string) => edit('Node', name, { 'status.conditions[1]': { type: 'Frobnicated', status: 'True' } });
  assertListed('out-of-reach', onNode('worker-3'));
  assertBlocks('evident', onNode('worker-1'));
});

test('a fault of a node blocks on any node', () => {
  assertBlocks('evident', edit('Node', 'worker-3', { 'status.conditions[1]': { type: 'DiskPressure', status: 'True' } }));
});

test('a fault is listed if any downtime of its workload is tolerated', () => {
  const annotated = edit('Deployment', 'web', { 'metadata.annotations': { 'premortem.dev/tolerate': 'any' } });
  assertListed('tolerated', crash('web-1'), { tolerate: ['shop=any'] });
  assertListed('tolerated', crash('web-1'), { earlier: annotated });
  for (const option of ['shop=5m', 'team-a=any', 'any']) assertBlocks('it has a pod on worker-1', crash('web-1'), { tolerate: [option] });
});

test('no toleration hides a fault of a shared part, or of a node that no pod has proven', () => {
  assertBlocks('the whole cluster relies on it', crash('coredns-0'), { tolerate: ['*=any'] });
  assertBlocks('it has a pod on worker-1', crash('web-0'), { tolerate: ['shop=any'] });
});

const serviceDown = all(crash('web-0'), edit('EndpointSlice', 'web-x', { 'endpoints[0].conditions.ready': false }));

test('what blocks comes first, with one entry for each cause, and the rest is listed', () => {
  const { text, json } = judge(all(serviceDown, newImage));
  assert.equal(text.split('\n').slice(0, 7), [
    'Waiting for the cluster:',
    '  - Deployment shop/web has 1 of 2 pods ready: web-0 on worker-1 is in CrashLoopBackOff; also affected: Service shop/web',
    '    Blocks because it has a pod on worker-1',
    "    To go on anyway: --accept 'Deployment shop/web' --accept 'Service shop/web'",
    '',
    'New faults that block only with --strict:',
    '  - pod a-api-new of Deployment team-a/a-api on worker-4 is in ErrImagePull [owner-change]',
  ]);
  assert.equal(
    json.waitingFor.map(({ cause, accept }) => `${cause}: ${accept}`),
    ['Node worker-1: Deployment shop/web', 'Node worker-1: Service shop/web'],
  );
  assert.match(judge(newImage).text, 'PASSED: 1 new fault does not block, and nothing else that was compared is worse');
});

test('the faults of a node that is down are one entry', () => {
  const { text } = judge(edit('Node', 'worker-1', { 'status.conditions[0].status': 'Unknown' }));
  assert.match(
    text,
    /^Waiting for the cluster:\n {2}- Node worker-1 is not Ready; also affected: .*Deployment shop\/web.*\n.*anyway.*\n\n/,
  );
});

test('the printed options lift what blocks when they are pasted into a shell', () => {
  const hostile = edit('Node', 'worker-1', { 'status.conditions[1]': { type: "It's $(exit 1) `x`\u001b Broken", status: 'True' } });
  const change = all(serviceDown, hostile);
  const options = [...judge(change).text.matchAll(/To go on anyway: (.*)/g)].map(([, line]) => line).join(' ');
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${options}`], { encoding: 'utf8' }).split('\n');
  const accept = words.filter((_word, index) => index % 2 === 1);
  assert.equal([accept.length, judge(change, { question: { accept } }).json.passed], [3, true]);
});

test('a commit that does not build is a change by the owner of a Kustomization', () => {
  const statusOf = (lastAttemptedRevision, status) => ({ status: { lastAttemptedRevision, conditions: [{ type: 'Ready', status }] } });
  const earlier = add(item('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'team-a/apps', statusOf('main@sha1:aaa', 'True')));
  assertListed('owner-change', edit('Kustomization', 'apps', statusOf('main@sha1:bbb', 'False')), { earlier });
});

test('a new revision is an edit by its owner, unless a restart or an earlier edit can explain that revision', () => {
  const revised = (...fields: object[]) =>
    all(
      edit('Deployment', 'a-api', { 'metadata.generation': 9, 'status.observedGeneration': 9 }, ...fields),
      add(
        unready(
          set(
            pod('team-a/a-api-new', 'worker-4', 'ReplicaSet/a-api-7f9', {
              'pod-template-hash': '7f9',
            }),
            created(6),
          ),
          'CrashLoopBackOff',
        ),
      ),
    );
  const annotated = (value: string) =>
    revised({
      'spec.template.metadata.annotations': { 'example.com/mark': value },
    });
  const variable = {
    'spec.template.spec.containers[0].env': [{ name: 'THEME', value: 'missing' }],
  };
  assertListed('owner-change', revised(variable));
  assertListed('owner-change', annotated('9f86d081884c7d65'));
  for (const time of [at(6), 'Tue Dec 29 21:11:07 UTC 2026', '1798578469', '1798578469392'])
    assert.not(judge(annotated(time)).json.passed, time);
  assert.not(judge(revised({ 'spec.updateStrategy.type': 'OnDelete' })).json.passed);
  const snapshots = (...both: Item[]) => both.map(({ items }) => delete find(items, 'Deployment', 'a-api')['premortem.dev/restartMark']);
  assert.not(judge(revised(variable), { snapshots }).json.passed, 'snapshots of an earlier version');
});

test('a field that only the later collect keeps is no edit by an owner', () => {
  const template = (snapshot) => find(snapshot.items, 'Deployment', 'b-api').spec.template.spec;
  const broken: Change = (items) => {
    remove(items, named('b-api-0'));
    const restarted = pod('team-b/b-api-2', 'worker-3', 'ReplicaSet/b-api-7f9', { app: 'b-api', 'pod-template-hash': '7f9' });
    items.push(unready(set(restarted, created(8)), 'CrashLoopBackOff'));
    find(items, 'Deployment', 'b-api').status.readyReplicas = 1;
  };
  const keptLater = (_before, now) => {
    now.features = ['published-changes', 'pod-admission'];
    template(now).securityContext = { runAsNonRoot: true };
  };
  const { reasons, excuses } = judge(broken, { snapshots: keptLater });
  assert.equal({ reasons, excuses }, { reasons: judge(broken).reasons, excuses: '' });
  assert.ok(reasons);
  const edited = (before, now) => {
    keptLater(before, now);
    before.features = now.features;
  };
  assert.is(judge(broken, { snapshots: edited }).reasons, '');
});

test.run();
