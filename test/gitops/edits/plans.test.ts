/** Edits of objects in a plan take effect at their step, and hold for the later ones. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, filesOf, json, run } from '../../engine/decision/cluster.js';
import { requires } from '../../requires.js';
import { hasRenderers } from '../pull-request.js';
import { collected } from './applies.js';
import { long } from '../../long.js';

const test = suite('edits/plans');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const metadata = { name: 'web', namespace: 'shop' };
const selector = { matchLabels: { app: 'web' } };
const container = { name: 'main', image: 'app:1', ports: [{ containerPort: 80 }] };
/** Its budget was created with `kubectl apply`. */
function web(workers = [1, 2], budget = { maxUnavailable: 1 }) {
  const items = app('shop/web', workers, { budget, spec: { containers: [{ ...container, readinessProbe: { httpGet: {} } }] } });
  const limit = items.at(-1);
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(limit) };
  return items.with(-1, collected({ ...limit, metadata: { ...metadata, annotations } }));
}

const budget = (limit) => JSON.stringify({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...limit } });
const STRICT = budget({ maxUnavailable: 0 });
const HALF = budget({ minAvailable: '50%' });

function deployment({ name = 'web', main = {}, pod = {}, ...spec } = {}) {
  const containers = [{ ...container, readinessProbe: { httpGet: { port: 80, path: '/ready' } }, ...main }];
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const own = { replicas: 2, selector: { matchLabels: labels }, template, ...spec };
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { ...metadata, name }, spec: own });
}

const DRAIN = `${drainCommand('worker-1')}\nkubectl uncordon worker-1`;
const WAIT = 'kubectl -n shop rollout status deploy/web';
const APPLY = 'kubectl apply -f m/a.yaml';
const script = (...lines) => ({ 'plan.sh': ['#!/bin/bash', 'set -e', ...lines, ''].join('\n') });
const playbook = (k8s) => ({
  'plan.yaml': `- hosts: localhost\n  tasks:\n  - kubernetes.core.k8s: ${k8s}\n${DRAIN.replaceAll(/^/gm, '  - command: ')}\n`,
  'inventory.ini': '[workers]\nworker-[1:4]\n',
});
const changePlan = (step) => {
  const steps = [step, ...DRAIN.split('\n').map((command) => ({ action: 'run', command }))];
  return {
    'plan.yaml': JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } }),
  };
};

/** The verdict and the findings. The first file is the plan. */
function judged(files, manifest?, apps = [web()]) {
  const all = { ...filesOf(apps), ...files, ...(manifest && { 'm/a.yaml': manifest }) };
  const { verdict, findings } = json(all, 'lint', Object.keys(files)[0], 'cluster.json');
  return [
    verdict.code,
    ...findings.filter(({ rule }) => rule !== 'input/unknown').map(({ severity, rule, message }) => `${severity} ${rule}: ${message}`),
  ].join('\n');
}
const expect = (text, pattern) => assert.match(text, pattern, text);
const PASSES = /^no-impact-predicted/;
const BLOCKS = /error outage\/drain-blocked/;
const DOUBT = /^incomplete|error input\/plan/;

const WAYS = {
  'a file': () => script(APPLY, DRAIN),
  'a folder': () => script('kubectl apply -f m/', DRAIN),
  'the folder of the script': () => script('cd "$(dirname "$0")/m"', 'sudo kubectl apply -f a.yaml', DRAIN),
  'a here-document': (text) => script(`cat <<EOF | kubectl apply -f -\n${text}\nEOF`, DRAIN),
  'a written file': (text) => script(`cat > /tmp/b.yaml <<EOF\n${text}\nEOF`, 'kubectl apply -f /tmp/b.yaml', DRAIN),
  replace: () => script('kubectl replace -f m/a.yaml', DRAIN),
  'a JSON patch': (text) =>
    script(
      `kubectl -n shop patch pdb/web --type=json -p '${JSON.stringify([{ op: 'replace', path: '/spec', value: JSON.parse(text).spec }])}'`,
      DRAIN,
    ),
  'the definition of a k8s task': (text) => playbook(`{ apply: true, definition: ${text} }`),
  'the file of a k8s task': () => playbook('{ apply: true, src: m/a.yaml }'),
  'an apply step': () => changePlan({ action: 'apply', manifest: 'm/a.yaml' }),
  'a run step': () => changePlan({ action: 'run', command: APPLY }),
  kustomize: () => ({ ...script('kubectl apply -k m', DRAIN), 'm/kustomization.yaml': 'resources: [a.yaml]\nnamespace: shop\n' }),
};
for (const [way, filesWith] of Object.entries(WAYS))
  (way === 'kustomize' ? rendering : test)(`a budget from ${way} decides the drain`, () => {
    expect(judged(filesWith(STRICT), STRICT), BLOCKS);
    expect(judged(filesWith(HALF), HALF), PASSES);
  });

test('a k8s task merges by default, so a second limit is rejected', () => {
  expect(judged(playbook(`{ definition: ${HALF} }`)), /error manifest\/rejected/);
});

long(test)('an edit protects only the steps after it, and a restored state is not reported', () => {
  const blocked = [web([1, 2], { maxUnavailable: 0 })];
  expect(judged(script(DRAIN, APPLY), HALF, blocked), BLOCKS);
  expect(judged(script('kubectl delete -f m/a.yaml', DRAIN, WAIT, APPLY), STRICT, blocked), PASSES);
  expect(judged(script('kubectl -n shop delete pdb web', DRAIN), STRICT, blocked), /^review-first[^]*manifest\/budget-removed/);
});

long(test)('a manifest beside the snapshot is not taken for the state before the plan', () => {
  const files = { ...filesOf([web([1, 2], { maxUnavailable: 0 })]), 'm/a.yaml': HALF };
  const verdictOf = (...lines) => json({ ...files, ...script(...lines) }, 'lint', 'plan.sh').verdict.code;
  assert.is(verdictOf(DRAIN, APPLY), 'do-not-start');
  assert.is(verdictOf(APPLY, DRAIN), 'no-impact-predicted');
});

test('each execution of a here-document has its own content', () => {
  const limit = `limit() {\nkubectl apply -f - <<EOF\n${STRICT.replace(':0', ':$1')}\nEOF\n}`;
  expect(judged(script(limit, 'limit 0', 'limit 1', DRAIN)), PASSES);
  expect(judged(script(limit, 'limit 1', 'limit 0', DRAIN)), BLOCKS);
});

for (const command of [
  `sed -i s/50/100/ m/a.yaml\n${APPLY}`,
  `git pull\n${APPLY}`,
  `curl -o m/a.yaml https://example.com/b\n${APPLY}`,
  'cp /tmp/other.yaml m/b.yaml\nkubectl apply -f m',
  `${APPLY} --prune --all`,
  `ssh worker-2 ${APPLY}`,
  `${APPLY} -f missing.yaml`,
  'kubectl create -f m/a.yaml',
])
  test(`the repository does not show the result of: ${command}`, () => expect(judged(script(command, DRAIN), HALF), DOUBT));

long(test)('a new pod template decides where the pods of a later drain can go', () => {
  const pinned = (node) => deployment({ pod: { nodeSelector: { 'kubernetes.io/hostname': node } } });
  expect(judged(script(APPLY, WAIT, DRAIN), pinned('worker-1')), BLOCKS);
  expect(judged(script(APPLY, WAIT, DRAIN), pinned('worker-3')), PASSES);
  expect(judged(script(APPLY), pinned('nowhere')), /error manifest\/pods-unschedulable/);
});

long(test)('a field that the snapshot has dropped may start a rollout, and its value stays out of the report', () => {
  const main = { args: ['--fast'], env: [{ name: 'MODE', value: 'zebra-4711' }] };
  const strategy = { type: 'Recreate' };
  expect(judged(script(APPLY, WAIT), deployment({ main, strategy })), /outage\/service-unreachable/);
  expect(judged(script(APPLY, WAIT), deployment({ main })), PASSES);
  const changed = deployment({ main: { ...main, image: 'app:2' }, strategy });
  expect(judged(script(APPLY, WAIT), changed), /outage\/service-unreachable/);
  const files = { ...filesOf([web()]), ...script(APPLY), 'm/a.yaml': changed };
  for (const format of ['json', 'html']) assert.not.match(run(files, 'lint', 'plan.sh', 'cluster.json', '-f', format).stdout, 'zebra-4711');
});

long(test)('kubectl set changes the template', () => {
  expect(judged(script('kubectl -n shop set resources deploy/web --requests=cpu=900')), /error manifest\/pods-unschedulable/);
  expect(judged(script('kubectl -n shop set image deploy/web main=app:2', WAIT)), PASSES);
  expect(judged(script('kubectl -n shop set env deploy/web MODE=fast', WAIT)), PASSES);
  expect(judged(script('kubectl -n kube-system set env deploy/keeper MODE=fast')), DOUBT);
});

test('an apply returns before its new replica is Ready', () => {
  const single = [app('shop/web', [1], { spec: web()[0].spec.template.spec })];
  const rest = 'kubectl -n shop delete pod web-0';
  expect(judged(script(APPLY, rest), deployment(), single), /outage\/service-unreachable/);
  expect(judged(script(APPLY, WAIT, rest), deployment(), single), PASSES);
});

test('an apply undoes an earlier scale', () => {
  const text = judged(script('kubectl -n shop scale deploy/web --replicas=0', APPLY, WAIT), deployment());
  expect(text, /outage\/service-unreachable/);
  assert.not.match(text, /indefinitely|never/, text);
});

test('a new workload is scheduled, and a deleted one stops', () => {
  const created = (node) => deployment({ name: 'api', pod: { nodeSelector: { 'kubernetes.io/hostname': node } } });
  const steps = [APPLY, WAIT.replace('web', 'api'), drainCommand('worker-1')];
  expect(judged(script(...steps), created('worker-1')), /outage\/pods-pending: .*shop\/api/);
  expect(judged(script(...steps), created('worker-3')), PASSES);
  expect(judged(script('kubectl delete -f m/a.yaml'), deployment()), /error outage\/service-unreachable/);
});

test('what breaks a Service or is rejected is an error at its step', () => {
  expect(judged(script(`kubectl -n shop patch svc web -p '{"spec":{"selector":{"app":"wbe"}}}'`)), /error manifest\/service-without-pods/);
  expect(judged(script(`kubectl -n shop patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":"nope"}]}}'`)), /error manifest\//);
  expect(judged(script(APPLY), deployment().replaceAll('"app":"web"', '"app":"web","tier":"a"')), /error manifest\/rejected/);
});

test('a Corefile in an applied folder is judged', () => {
  const corefile = (text) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns', namespace: 'kube-system' },
    data: { Corefile: text },
  });
  const old = '.:53 {\n  kubernetes cluster.local\n  forward . /etc/resolv.conf\n  cache 30\n}\n';
  const after = (text) => judged(script('kubectl apply -f m'), JSON.stringify(corefile(text)), [web(), [corefile(old)]]);
  expect(after(old.replace('30', '60')), PASSES);
  expect(after(old.replace('cache', 'cahce')), /^do-not-start/);
});

test('a new webhook without a known backend, a Job and a deleted Service are doubts', () => {
  const webhook = (name) => {
    const webhooks = [
      {
        name: 'a.example.com',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        clientConfig: { service: { ...metadata, name, port: 80 } },
      },
    ];
    return JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'a' },
      webhooks,
    });
  };
  expect(judged(script(APPLY), webhook('web')), PASSES);
  expect(judged(script(APPLY), webhook('missing')), DOUBT);
  const template = { spec: { restartPolicy: 'Never', containers: [container] } };
  expect(judged(script(APPLY), JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template } })), DOUBT);
  expect(judged(script('kubectl delete -f m/a.yaml'), JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata })), DOUBT);
});

const strict = () => [web([1, 2], { maxUnavailable: 0 })];

long(test)('a preparation under an unknown condition protects only the steps of its own branch', () => {
  const scale = (replicas) => `kubectl -n shop scale deploy/web --replicas=${replicas}`;
  const verdictOf = (...lines) => judged(script(...lines), HALF, strict());
  const RELIED_ON = /^incomplete[^]*later steps may rely/;
  for (const line of [APPLY, 'kubectl -n shop delete pdb web', `kubectl -n shop patch pdb web -p '{"spec":{"maxUnavailable":1}}'`]) {
    expect(verdictOf(`if [ -f /run/x ]; then ${line}; fi`, DRAIN), RELIED_ON);
    expect(verdictOf(`[ -f /run/x ] || ${line}`, DRAIN), RELIED_ON);
  }
  const needsThree = [web([1, 2], { minAvailable: 2 })];
  expect(
    judged(script(`if [ -f /run/x ]; then ${scale(3)}; else ${scale(2)}; fi`, WAIT, DRAIN), HALF, needsThree),
    /^do-not-start[^]*drain-blocked/,
  );
  expect(verdictOf(`if [ -f /run/x ]; then ${APPLY}; else exit 1; fi`, DRAIN), PASSES);
  expect(verdictOf(`if [ -f /run/x ]; then ${APPLY}; else ${APPLY}; fi`, DRAIN), PASSES);
  expect(judged(script(DRAIN, `if [ -f /run/x ]; then ${APPLY}; fi`), HALF), PASSES);

  const task = playbook('{ src: m/a.yaml }\n    when: relax | bool');
  expect(judged(task, HALF, strict()), RELIED_ON);
  const all = task['plan.yaml'].replaceAll(/command: .*/g, '$&\n    when: relax | bool');
  expect(judged({ ...task, 'plan.yaml': all }, HALF, strict()), PASSES);
});

const UNKNOWN = 'if [ -f /run/x ]; then';
const REBOOT = 'ssh worker-1 sudo reboot || true; sleep 300; kubectl wait --for=condition=Ready node/worker-1 --timeout=20m';
const PAIRS = [
  [APPLY, DRAIN, strict],
  [drainCommand('worker-1'), `${REBOOT}; kubectl uncordon worker-1`, () => [web()]],
] as const;
for (const form of [
  `f() { ${UNKNOWN} return 0; fi; STEPS; }; f`,
  `f() { ${UNKNOWN} STEPS; else return 0; fi; }; f`,
  `for a in 1; do ${UNKNOWN} break; fi; STEPS; done`,
  `for a in 1; do for b in 1; do ${UNKNOWN} continue 2; fi; done; STEPS; done`,
  `( ${UNKNOWN} exit 0; fi; STEPS )`,
])
  test(`a jump may skip a preparation only together with its disruption: ${form}`, () => {
    for (const [preparation, disruption, apps] of PAIRS) {
      expect(judged(script(form.replace('STEPS', preparation), disruption), HALF, apps()), /^incomplete[^]*later steps may rely/);
      expect(judged(script(form.replace('STEPS', `${preparation}; ${disruption}`)), HALF, apps()), PASSES);
    }
  });

long(test)('a jump after the preparation, or one that ends the script, is no doubt', () => {
  for (const body of [`${APPLY}; ${UNKNOWN} return 0; fi`, `${UNKNOWN} return 1; fi; ${APPLY}`, `${UNKNOWN} exit 0; fi; ${APPLY}`])
    expect(judged(script(`f() { ${body}; }; f`, DRAIN), HALF, strict()), PASSES);
});

long(test)('a second copy of a budget that the plan does not apply never protects a drain', () => {
  const verdictWith = (apps, manifest, file: string) => {
    const files = filesOf(apps);
    const dump = JSON.parse(files['cluster.json']);
    for (const item of dump.items) if (item.kind === 'PodDisruptionBudget') item.metadata.uid = item.metadata.name;
    return json(
      { ...files, ...script(DRAIN), 'cluster.json': JSON.stringify(dump), [file]: manifest },
      'lint',
      'plan.sh',
      ...[file, 'cluster.json'].sort(),
    ).verdict.code;
  };
  for (const file of ['a.yaml', 'z.yaml']) {
    assert.is(verdictWith(strict(), HALF, file), 'do-not-start');
    assert.is(verdictWith([web()], STRICT, file), 'do-not-start');
    assert.is(verdictWith([web()], budget({ maxUnavailable: 1 }), file), 'no-impact-predicted');
  }
});

test.run();
