/** `gate --current`: both tests on snapshots, through the command line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../../cli/premortem.js';
import { closed } from '../../report/closed-schema.js';
import { at, budget, cluster, find, type Item, pod, reboot, snapshot, unready, workersOnly } from './cluster.js';
import { named, remove as removeItems, webPod } from './compare.js';
import { long } from '../../long.js';

const test = suite('gate: the command');

/** Whether the published schema describes every field of `gate`. */
function fitsSchema({ gate: verdict }: Item) {
  const { properties, $defs } = closed(JSON.parse(premortem(['schema', 'gate']).stdout)) as Item;
  return new Ajv2020({ strict: true, allowUnionTypes: true }).validate({ ...properties.gate, $defs }, verdict);
}

const cleanups: (() => void)[] = [];
test.after(() => cleanups.forEach((remove) => remove()));

function gate(args: string | string[], files: Record<string, string | object>) {
  const texts = Object.entries(files).map(([name, content]) => [
    name,
    typeof content === 'string' ? content : JSON.stringify(content, undefined, 1),
  ]);
  const { folder, remove } = folderWith(Object.fromEntries(texts));
  cleanups.push(remove);
  const words = typeof args === 'string' ? args.split(' ').filter(Boolean) : args;
  const since = 'before.json' in files ? ['--since', 'before.json'] : [];
  // Each further rule costs time, so only the founding incident applies all.
  const only = words.includes('--only') || 'inventory.yaml' in files ? [] : ['--only', 'outage/drain-blocked'];
  const result = premortem(['gate', ...words, ...only, ...since, '--current', 'now.json', '--today', '2026-11-24'], { cwd: folder });
  return { ...result, text: (result.stdout + result.stderr).replaceAll(/\s+/g, ' ') };
}

function states(change: (items: Item[]) => unknown = () => {}, minutes = 6, items = workersOnly()) {
  const health = { sources: {}, items: [] };
  const before = structuredClone({ ...snapshot(items, 0), health });
  change(items);
  return { 'before.json': before, 'now.json': { ...snapshot(items, minutes), health } };
}

const incident = (change: (items: Item[]) => unknown, minutes: number) => ({
  ...states(change, minutes, cluster('v1.18.6', 60)),
  'inventory.yaml': readFileSync(join(root, 'examples/master-reboot/inventory.yaml'), 'utf8'),
});
const rebootMaster3 = (items: Item[]) => reboot(items, 'master-3', 4);

long(test)('the founding incident: every pod is Ready, and CoreDNS must not move for half an hour', () => {
  const config = 'failOn: error\nignores: [{ rule: outage/node-not-ready, reason: we restart the kubelets }]';
  const { status, text } = gate('master-1', { ...incident(rebootMaster3, 6), 'premortem.yaml': config });
  assert.not.match(text, 'Waiting for the cluster');
  assert.match(text, /error\[outage\/dns-resolution\]: .*DNS lookups fail on ~21 of 63 nodes .* After: master-3 rebooted at 02:04:00 UTC/);
  assert.match(text, 'DO NOT CONTINUE: draining and rebooting master-1 is not safe until 02:33:30 UTC');
  assert.is(status, 1);
});

long(test)('the founding incident: a harm that waiting does not end hides no error, and is not tolerated wholesale', () => {
  const { text } = gate('master-1', incident(rebootMaster3, 6));
  assert.match(
    text,
    /not safe: error\[outage\/dns-resolution\].* warning\[outage\/node-not-ready\].* only an entry of ignores accepts this/,
  );
  assert.equal([text.includes('--tolerate any'), text.includes('is not safe now')], [false, true]);
});

test('the next node may have its resource type before its name', () => {
  const { status, stdout } = gate('node/worker-1 -f json', states());
  assert.equal([status, JSON.parse(stdout).gate.node], [0, 'worker-1']);
});

test('the founding incident: the gate opens when kube-proxy has restarted everywhere', () => {
  const restartKubeProxy = (items: Item[]) => {
    rebootMaster3(items);
    for (const { metadata, status } of items)
      if (metadata.labels?.['k8s-app'] === 'kube-proxy') status.containerStatuses = [{ state: { running: { startedAt: at(5) } } }];
  };
  assert.is(
    gate('master-1 --only outage/dns-resolution', { ...incident(restartKubeProxy, 6), 'premortem.yaml': 'failOn: error' }).status,
    0,
  );
});

long(test)('what a finished reboot did to its own pods is not simulated again', () => {
  const { status, stdout } = gate(
    'master-2 -f json --only outage/dns-resolution',
    states((items) => [reboot(items, 'master-1', 5), reboot(items, 'worker-1', 6)], 6, cluster()),
  );
  const { gate: verdict, timelines } = JSON.parse(stdout);
  assert.equal(verdict, {
    passed: true,
    node: 'master-2',
    checkedAt: at(6),
    since: at(0),
    recovered: true,
    safe: true,
    decision: { result: 'safe', possible: false, harms: [] },
    waitingFor: [],
    notBlocking: [],
    changes: [],
    excused: {},
    compared: {
      Namespace: 1,
      Node: 6,
      Pod: 16,
      'DaemonSet.apps': 1,
      'Deployment.apps': 2,
      Service: 2,
      'EndpointSlice.discovery.k8s.io': 2,
    },
    notCompared: [],
    returned: ['master-1', 'worker-1'].map((node) => ({ node, proven: false, pods: 0, withVolumes: 0 })),
    warnings: [],
    settleRestarts: [],
    restarts: [
      { what: 'reboot', node: 'master-1', at: at(5) },
      { what: 'reboot', node: 'worker-1', at: at(6) },
    ],
  });
  assert.ok(fitsSchema(JSON.parse(stdout)));
  assert.equal(
    timelines[0].steps.map(({ id }: Item) => id),
    ['drain', 'reboot', 'uncordon'],
  );
  assert.is(status, 0);
});

test('a Kafka broker that has just restarted may still be catching up', () => {
  const brokers = [1, 2, 3].map((index) =>
    pod(`db/events-kafka-${index}`, `worker-${index}`, 'StrimziPodSet/events-kafka', { 'strimzi.io/name': 'events-kafka' }),
  );
  const config = { 'default.replication.factor': 3, 'min.insync.replicas': 2 };
  const kafka = {
    apiVersion: 'kafka.strimzi.io/v1',
    kind: 'Kafka',
    metadata: { name: 'events', namespace: 'db' },
    spec: { kafka: { config } },
  };
  const files = states((items) => reboot(items, 'worker-1', 4), 4.5, [...workersOnly(), ...brokers, kafka]);
  const { status, text } = gate('worker-3 --only outage/data-unavailable', files);
  assert.match(
    text,
    /outage\/data-unavailable.* After: pod db\/events-kafka-1 started on worker-1 at 02:04:00 UTC .* not safe until 02:3[34]/,
  );
  assert.is(status, 1);
});

const crashing = states((items) => unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff'));

test('a fault blocks by default once a node of its workload has been maintained', () => {
  const untouched = gate('', crashing);
  assert.match(untouched.text, /only with --strict: - Deployment shop\/web .* \[out-of-reach\] .*PASSED: 1 new fault does not block/);
  const files = states((items) => [reboot(items, 'worker-2', 4), unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff')]);
  const [touched, tolerated] = [gate('-f json', files), gate('--tolerate shop=any', files)];
  assert.equal([untouched.status, touched.status, tolerated.status], [0, 1, 0]);
  assert.ok(fitsSchema(JSON.parse(touched.stdout)));
});

test('without NODE only recovery decides, and without --since only the next step', () => {
  const last = gate('--strict', crashing);
  assert.match(
    last.text,
    /web-0 on worker-1 is in CrashLoopBackOff .*--accept 'Deployment shop\/web' Compared 9 objects of 6 kinds. DO NOT CONTINUE: the cluster has not recovered/,
  );
  const first = gate('worker-3', { 'now.json': crashing['now.json'] });
  assert.match(first.text, /Not blocking .*CrashLoopBackOff PASSED/);
  assert.equal([last.status, first.status, gate('', states()).status], [1, 0, 0]);
});

const blocked = states((items) => items.push(budget(2)));

long(test)('the next step is judged on the current state, with the configuration', () => {
  const { status, stdout } = gate('worker-1 -f json', { ...blocked, 'premortem.yaml': 'failOn: never\n' });
  const { gate: verdict, findings } = JSON.parse(stdout);
  assert.equal([status, verdict.waitingFor[0].rule, findings[0].rule], [1, 'outage/drain-blocked', 'outage/drain-blocked']);
  assert.ok(fitsSchema({ gate: verdict }));
  const accepted = { ...blocked, 'premortem.yaml': 'ignores:\n  - { rule: outage/drain-blocked, reason: scaled up by hand }\n' };
  assert.match(gate('worker-1', accepted).text, /PASSED.*1 suppressed/);
  assert.is(gate('worker-1 --no-ignores', accepted).status, 1);
  assert.is(gate('worker-3', blocked).status, 0);
  assert.is(gate(['worker-1', '--run', 'kubectl drain "$NODE" --ignore-daemonsets'], blocked).status, 1);
  assert.is(gate(['--run', 'kubectl cordon worker-1'], blocked).status, 0);
});

test('a budget that only waits for starting pods does not block, and one that they cannot satisfy does', () => {
  const scaledUp = (minAvailable: number, reason = 'ContainerCreating') =>
    states((items) => {
      const added = unready(webPod('web-2', 'worker-3'), reason);
      added.metadata.creationTimestamp = at(5.9);
      find(items, 'Deployment', 'web').spec.replicas = 3;
      items.push(added, budget(minAvailable));
    });
  const waiting = gate('worker-1', scaledUp(2));
  assert.match(waiting.text, /The drain will wait for pods that are starting: - Pod shop\/web-2 .*PASSED/);
  assert.not.match(waiting.text, 'indefinitely');
  assert.match(gate('worker-1', scaledUp(3)).text, /drain-blocked.*DO NOT CONTINUE/);
  assert.match(gate('worker-1', scaledUp(2, 'ErrImagePull')).text, /drain-blocked.*DO NOT CONTINUE/);
});

test('with --fail-on error, the verdict names the warnings about the next step', () => {
  const files = states((items) => [
    removeItems(items, named('web-1')),
    find(items, 'EndpointSlice', 'web-x').endpoints.pop(),
    (find(items, 'Deployment', 'web').spec.replicas = 1),
  ]);
  const { text, status } = gate('worker-1 --only outage/service-unreachable --fail-on error', files);
  assert.match(text, /Warnings about the next step: warning\[outage\/service-unreachable\]: .*shop\/web.* PASSED.*1 warning/);
  assert.is(status, 0);
});

test('the verdict says what is proven, what has changed and what was not compared', () => {
  const files = states((items) => {
    for (const name of ['worker-1', 'worker-3']) reboot(items, name, 4);
    find(items, 'Pod', 'web-0').metadata.creationTimestamp = at(4);
    find(items, 'Node', 'worker-1').status.nodeInfo.kernelVersion = '6.12.1';
  });
  Object.assign(files['now.json'].health, { sources: { events: 'forbidden' } });
  const expected = `Changed since before.json: - Node worker-1 has kernel 6.12.1 instead of 6.8.0 Returned nodes:
    - worker-3 is unproven: no new pod has started there on the pod network - worker-1 is proven by 1 pod
    Not compared: - events could not be listed (forbidden): update the role from docs/reference/snapshots.md Compared 9 objects of 6 kinds.
    PASSED: nothing that was compared is worse than in before.json (worker-3 is unproven; not everything could be compared) `;
  assert.is(gate('', files).text, expected.replaceAll(/\s+/g, ' '));
});

test('--accept excuses an object or a message, and says so', () => {
  const files = states((items) => delete find(items, 'Node', 'worker-1').metadata.labels['kubernetes.io/hostname']);
  const statuses = ['Node worker-1', '* lost the label kubernetes.io/*', 'Node worker-2', 'worker-1'].map(
    (pattern) => gate(['--accept', pattern], files).status,
  );
  assert.equal(statuses, [0, 0, 1, 1]);
  assert.match(gate(['--accept', 'Node *'], files).text, 'Accepted with --accept: - Node worker-1 lost the label');
});

long(test)('--check must exit with 0, and gets the node', () => {
  const files = states();
  const failed = gate(
    ['worker-3', '--check', 'true', '--check', 'echo one; echo "$NODE password=hunter22" >&2; exit 3', '--accept', '*'],
    files,
  );
  assert.match(failed.text, /exited with status 3: worker-3 password=\*+ .*DO NOT CONTINUE: your own checks do not pass/);
  assert.not.match(failed.text, 'hunter22');
  const passed = gate(['--check', 'true'], files);
  assert.match(passed.text, /Also checked --check 'true'. PASSED: .*your own checks pass/);
  assert.equal([failed.status, passed.status], [1, 0]);
});

test('a credential of a check is masked where the output of the check repeats it alone', () => {
  const check = ['--check', 'API_TOKEN=Zx81kq0aa72; echo "$API_TOKEN was refused"; exit 1'];
  assert.match(gate(check, states()).text, /exited with status 1: \*+ was refused/);
  assert.not.match(gate([...check, '-f', 'json'], states()).text, 'Zx81kq0aa72');
});

test('a configuration file cannot name a check', () => {
  const { text, status } = gate('worker-3', { ...states(), 'premortem.yaml': 'check: [touch ran]\n' });
  assert.match(text, /premortem.yaml:1:1.*check/);
  assert.is(status, 2);
});

test('options that contradict each other are refused', () => {
  for (const [args, message] of [
    ['gate --watch worker-1', 'takes no NODE'],
    ['gate --watch --current now.json', 'takes no --current'],
    ['gate worker-1 -l pool=a', '--selector needs --watch'],
    ['gate --watch -l =a', 'takes a label selector'],
    ['gate --alerts localhost:9090', 'takes the URL'],
    ['gate --accept x', 'nothing to check'],
  ] as const) {
    const { status, stderr } = premortem(args.split(' '));
    assert.match(stderr, message);
    assert.is(status, 2);
  }
});

test('other snapshots and dumps in the folder are not mixed in', () => {
  const files = { ...states(), 'old.json': blocked['now.json'], 'budget.json': budget(2) };
  assert.is(gate('worker-1', files).status, 0);
});

test('a list that is needed and missing never passes', () => {
  for (const [source, status] of [
    ['pods', 'forbidden'],
    ['poddisruptionbudgets.policy', 'forbidden'],
    ['volumes.longhorn.io', 'forbidden'],
    ['apiservices.apiregistration.k8s.io', 'failed'],
    ['endpointslices.discovery.k8s.io', 'not-served'],
  ] as const) {
    const result = gate('worker-3', { ...states(), 'now.json': snapshot(workersOnly(), 6, { [source]: status }) });
    assert.match(result.text, `cannot list ${source} (${status})`);
    assert.is(result.status, 1);
  }
});

test('a question that cannot be answered is an error', () => {
  const healthy = states();
  const other = states((items) => (find(items, 'Namespace', 'kube-system').metadata.uid = 'prod-b'));
  const ignoring = { ...healthy, 'premortem.yaml': 'disable: [plan/*, outage/*]\n' };
  const cases: [string | string[], Record<string, string | object>, string][] = [
    ['worker-9', healthy, 'the cluster has no node "worker-9"'],
    ['worker-1', other, 'are of different clusters'],
    ['', { 'now.json': healthy['now.json'] }, 'nothing to check'],
    ['', { ...healthy, 'before.json': snapshot(cluster(), 7) }, 'was collected after'],
    ['', { ...healthy, 'before.json': snapshot(cluster(), 0, { pods: 'forbidden' }) }, 'before.json lacks pods'],
    ['', { ...healthy, 'before.json': { kind: 'List', items: cluster() } }, 'before.json is not a snapshot'],
    ['', { ...healthy, 'before.json': '{\n"items": [' }, 'before.json:2:'],
    ['worker-1 --wait 15', healthy, '--wait takes a duration'],
    ['worker-1 missing.cfg', healthy, 'cannot read missing.cfg'],
    ['worker-1 -o before.json', healthy, 'would overwrite'],
    ['worker-1', { ...healthy, 'premortem.yaml': 'failon: error\n' }, 'premortem.yaml:1:1'],
    ...['./patch.sh', 'kubectl drain worker-9', 'kubectl drain worker-1 --frob', 'kubectl drain $OTHER'].map(
      (command): (typeof cases)[number] => [['worker-1', '--run', command], ignoring, '--run was not understood'],
    ),
  ];
  for (const [args, files, expected] of cases) {
    const { status, text } = gate(args, files);
    assert.match(text, expected);
    assert.is(status, 2, expected);
  }
});

test.run();
