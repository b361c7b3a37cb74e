/** An edit of a Service's selector is judged against the labels that the pods have at its step. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../../cli/premortem.js';
import { app, drainCommand, type Files, json, snapshotOf, WORKERS } from '../../engine/decision/cluster.js';
import { longExcept } from '../../long.js';

const test = suite('edits/selectors');

const container = { name: 'main', image: 'app:1', ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 80 } } };
const APPS = [
  { name: 'web', kind: 'Deployment', workers: [1, 2] },
  { name: 'green', kind: 'Deployment', workers: [3, 4] },
  { name: 'idle', kind: 'Deployment', workers: [] },
  { name: 'db', kind: 'StatefulSet', workers: [3, 4] },
];

const INVENTORY = JSON.stringify({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'prod' },
  spec: {
    nodes: WORKERS.map((name) => ({ name, roles: ['worker'] })),
    workloads: APPS.map(({ name, kind, workers }) => ({
      name,
      namespace: 'shop',
      kind,
      replicas: workers.length,
      labels: { app: name },
      budget: { maxUnavailable: 1 },
      pods: workers.map((worker, index) => ({ name: `${name}-${index}`, node: `worker-${worker}` })),
    })),
    services: ['web', 'db'].map((name) => ({ name, namespace: 'shop', selector: { app: name } })),
  },
});
const SNAPSHOT = snapshotOf(
  APPS.map(({ name, kind, workers }) =>
    app(`shop/${name}`, workers, {
      kind,
      spec: { containers: [container] },
      ...(workers.length > 0 && { budget: { maxUnavailable: 1 } }),
      ...((name === 'green' || name === 'idle') && { service: false }),
    }),
  ),
);

const script = (...lines: string[]): Files => ({ 'plan.sh': ['#!/bin/bash', 'set -e', ...lines, ''].join('\n') });
const metadata = { name: 'web', namespace: 'shop' };
const service = (selector: object): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector, ports: [{ name: 'http', port: 80 }] } });
const template = { metadata: { labels: { app: 'web', tier: 'front' } }, spec: { containers: [container] } };
const MANIFESTS = {
  'm/service.json': service({ tier: 'front' }),
  'm/web.json': JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { replicas: 2, selector: { matchLabels: { app: 'web' } }, template },
  }),
};

const patchLabels = (workload: string): string =>
  `kubectl -n shop patch ${workload} -p '{"spec":{"template":{"metadata":{"labels":{"tier":"front"}}}}}'`;
const LABEL = patchLabels('deploy/web');
const WAIT = 'kubectl -n shop rollout status deploy/web';
const SELECT = 'kubectl -n shop set selector service web tier=front';
const LABEL_PODS = 'kubectl -n shop label pod -l app=web tier=front';
const OUTAGE = 'outage/service-unreachable';
const WITHOUT_PODS = 'manifest/service-without-pods';

const SPELLINGS = [
  SELECT,
  'kubectl set selector -n shop svc/web "app==web, tier=front"',
  `kubectl -n shop patch svc web -p '{"spec":{"selector":{"tier":"front"}}}'`,
  `kubectl -n shop patch svc web --type=merge -p '{"spec":{"selector":{"app":null,"tier":"front"}}}'`,
  `kubectl -n shop patch svc web --type=json -p '[{"op":"add","path":"/spec/selector/tier","value":"front"}]'`,
  `kubectl -n shop patch svc web -p '{"metadata":{"annotations":{"a":"b"}},"spec":{"selector":{"tier":"front"}}}'`,
  'kubectl apply -f m/service.json',
  'kubectl replace -f m/service.json',
];

for (const [form, cluster] of Object.entries({ 'an inventory': INVENTORY, 'a snapshot': SNAPSHOT })) {
  const findingsOf = (plan: Files) =>
    json({ 'cluster.json': cluster, ...MANIFESTS, ...plan }, 'lint', Object.keys(plan)[0]!, 'cluster.json').findings.filter(
      ({ severity }) => severity !== 'info',
    );
  const harmsOf = (plan: Files): string[] =>
    findingsOf(plan)
      .map(({ rule }) => rule)
      .filter((rule) => !rule.startsWith('input/'))
      .sort();
  const harms = (...lines: string[]): string[] => harmsOf(script(...lines));
  const questions = (...lines: string[]): string =>
    findingsOf(script(...lines))
      .flatMap(({ rule, message }) => (rule === 'input/plan' ? message : []))
      .join('\n');

  for (const select of SPELLINGS)
    longExcept(test, ['inventory, this needs Ready pods with the label: kubectl set'])(
      `with ${form}, this needs Ready pods with the label: ${select}`,
      () => {
        assert.equal(harms(LABEL, WAIT, select), []);
        assert.equal(harms(LABEL, select, WAIT), [OUTAGE]);
        assert.equal(harms(select, LABEL, WAIT), [WITHOUT_PODS, OUTAGE]);
      },
    );

  for (const task of [
    `k8s: { definition: ${service({ tier: 'front' })} }`,
    'k8s: { apply: true, src: m/service.json }',
    'k8s_json_patch: { kind: Service, namespace: shop, name: web, patch: [{ op: add, path: /spec/selector/tier, value: front }] }',
  ])
    test(`with ${form}, so does the task ${task}`, () => {
      const playbook = (...tasks: string[]): Files => ({
        'plan.yaml': `- hosts: localhost\n  tasks:\n${tasks.map((one) => `  - ${one}\n`).join('')}`,
        'inventory.ini': '[workers]\nworker-[1:4]\n',
      });
      const [label, wait] = [LABEL, WAIT].map((command) => `command: ${JSON.stringify(command)}`);
      assert.equal(harmsOf(playbook(label!, wait!, `kubernetes.core.${task}`)), []);
      assert.equal(harmsOf(playbook(label!, `kubernetes.core.${task}`)), [OUTAGE]);
    });

  test(`with ${form}, labels from a manifest need their rollout too`, () => {
    assert.equal(harms('kubectl apply -f m/web.json', WAIT, SELECT), []);
    assert.equal(harms('kubectl apply -f m/web.json', SELECT), [OUTAGE]);
    assert.equal(harms('kubectl apply -f m', WAIT), [OUTAGE]);
  });

  test(`with ${form}, a wait for the old pods or for another workload protects nothing`, () => {
    assert.equal(harms(LABEL, 'kubectl -n shop wait --for=condition=Available deploy/web --timeout=5m', SELECT), [OUTAGE]);
    assert.equal(harms(LABEL, WAIT.replace('web', 'green'), SELECT), [OUTAGE]);
  });

  test(`with ${form}, the pods of a StatefulSet get the label as they are replaced`, () => {
    const select = SELECT.replace('web', 'db');
    assert.equal(harms(patchLabels('sts/db'), 'kubectl -n shop rollout status sts/db', select), []);
    assert.equal(harms(patchLabels('sts/db'), select), [OUTAGE]);
  });

  longExcept(test, ['a snapshot'])(`with ${form}, kubectl label protects until the pods are replaced`, () => {
    assert.equal(harms(LABEL_PODS, SELECT, LABEL, WAIT), []);
    assert.equal(harms('kubectl -n shop label pod web-0 web-1 tier=front', SELECT, LABEL, WAIT), []);
    assert.equal(harms(LABEL_PODS, SELECT), [WITHOUT_PODS]);
    assert.equal(harms(LABEL_PODS, 'kubectl -n shop rollout restart deploy/web', WAIT, SELECT, LABEL, WAIT), [OUTAGE]);
    assert.equal(
      harms(
        'kubectl -n shop label pod web-0 tier=front',
        SELECT,
        drainCommand('worker-1'),
        'kubectl uncordon worker-1',
        LABEL,
        WAIT,
      ).includes(OUTAGE),
      true,
    );
    assert.equal(harms(LABEL_PODS.replace('front', 'back'), LABEL_PODS, SELECT), [WITHOUT_PODS, OUTAGE]);
    assert.equal(harms(LABEL_PODS.replace('front', 'back'), `${LABEL_PODS} --overwrite`, SELECT, LABEL, WAIT), []);
  });

  test(`with ${form}, later steps reach the Service through its new pods`, () => {
    const toGreen = 'kubectl -n shop set selector svc web app=green';
    assert.equal(harms(toGreen, 'kubectl -n shop scale deploy/web --replicas=0').includes(OUTAGE), false);
    assert.equal(harms(toGreen, 'kubectl -n shop scale deploy/green --replicas=0').includes(OUTAGE), true);
  });

  test(`with ${form}, a workload without replicas needs a scale-up and a wait`, () => {
    const toIdle = 'kubectl -n shop set selector svc web app=idle';
    const scale = 'kubectl -n shop scale deploy/idle --replicas=2';
    assert.equal(harms(toIdle).includes(OUTAGE), true);
    assert.equal(harms(scale, toIdle), [OUTAGE]);
    assert.equal(harms(scale, WAIT.replace('web', 'idle'), toIdle), []);
  });

  test(`with ${form}, a selector that matches is no question`, () => {
    assert.not.match(questions(LABEL, WAIT, SELECT), 'selector');
    for (const flags of ['--dry-run=client', '--dry-run=server']) assert.equal(findingsOf(script(`${SELECT} ${flags}`)), []);
    assert.equal(findingsOf(script('kubectl set selector --local -f m/service.json a=b -o yaml')), []);
  });

  for (const command of [
    `${SELECT} --resource-version=7`,
    'kubectl -n shop set selector service --all app=web',
    'kubectl set selector -f m/service.json app=web',
    'kubectl -n shop set selector service web app!=db',
    'kubectl -n shop set selector service web app=web tier=front',
    'kubectl -n shop set selector service web "app=$(cat /run/app)"',
    'kubectl -n shop set selector deployment web app=web',
    'kubectl -n shop set selector service missing app=web',
    'kubectl set selector service web app=web',
  ])
    test(`with ${form}, this stays a question: ${command}`, () => {
      assert.not.equal(questions(command), '');
      assert.equal(harms(command), []);
    });

  test(`with ${form}, a patch of the selector of a workload does not pass`, () => {
    assert.not.equal(findingsOf(script(`kubectl -n shop patch deploy web -p '{"spec":{"selector":{"matchLabels":{"a":"b"}}}}'`)), []);
  });

  test(`with ${form}, a selector that only an unread step can make match is a question`, () => {
    const unread = 'kubectl apply -f https://example.com/green.yaml';
    assert.match(questions(unread, SELECT), /gives pods the labels tier=front/);
    assert.equal(harms(unread, SELECT), []);
    assert.equal(harms(SELECT, unread), [WITHOUT_PODS, OUTAGE]);
  });
}

test('the endpoints of cluster DNS are not followed, so a selector that needs new pods is a question', () => {
  const cluster = readFileSync(join(root, 'examples/shop/cluster.yaml'), 'utf8');
  const plan = script(patchLabels('deploy/coredns'), SELECT.replace('web', 'kube-dns'));
  const files = { 'cluster.yaml': cluster, 'plan.sh': plan['plan.sh']!.replaceAll('-n shop', '-n kube-system') };
  const { verdict, findings } = json(files, 'lint', 'plan.sh', 'cluster.yaml');
  assert.is(verdict.code, 'incomplete');
  assert.match(JSON.stringify(findings), 'whether pods with the labels tier=front are Ready');
});

test.run();
