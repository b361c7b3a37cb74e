/** A precaution counts only if it reaches the cluster, and lasts until the drain. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, filesOf, json } from '../engine/decision/cluster.js';
import { long } from '../long.js';

const test = suite('protection must arrive and last');

const metadata = { name: 'web', namespace: 'shop' };
const containers = [{ name: 'main', image: 'app:1', readinessProbe: { httpGet: {} }, lifecycle: { preStop: { sleep: { seconds: 5 } } } }];
const web = (workers = [1], options = {}) => app('shop/web', workers, { spec: { containers }, ...options });

function lint(plan, apps = [web()], more = {}) {
  const files = { ...filesOf(apps), ...more, ...plan };
  const { status, findings } = json(files, 'lint', Object.keys(plan)[0], '--no-mitigations', '--fail-on', 'review-first');
  return { status, text: findings.flatMap(({ rule, message }) => (rule === 'input/unknown' ? [] : `${rule}: ${message}`)).join('\n') };
}
function passes({ status, text }) {
  assert.is(status, 0, text);
}
function fails({ status, text }, reason) {
  assert.match(text, reason, text);
  assert.is(status, 1, text);
}

const script = (...lines) => ({ 'plan.sh': ['#!/bin/bash', 'set -e', ...lines, ''].join('\n') });
const CORDON = 'kubectl cordon worker-1';
const SCALE = 'kubectl -n shop scale deploy/web --replicas=2';
const WAIT = 'kubectl -n shop rollout status deploy/web';
const DRAIN = drainCommand('worker-1');
const UNCORDON = 'kubectl uncordon worker-1';
const CAREFUL = [CORDON, SCALE, WAIT, DRAIN, UNCORDON];
const OUTAGE = /outage\/service-unreachable/;

const budgetSpec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } };
const BUDGET = JSON.stringify({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: budgetSpec });

test('a manifest beside a snapshot protects only if a step applies it', () => {
  const beside = [[web([1, 1])], { 'pdb.yaml': BUDGET }] as const;
  const unapplied = lint(script(DRAIN, UNCORDON), ...beside);
  fails(unapplied, OUTAGE);
  assert.match(unapplied.text, /PodDisruptionBudget shop\/web in pdb.yaml is not used/);
  passes(lint(script('kubectl apply -f pdb.yaml', DRAIN, UNCORDON), ...beside));
});

long(test)('a drain behind a confirmation is a doubt only if other work may rely on it', () => {
  const confirmed = (...later) =>
    lint(script('read -p "Continue? " -r', `if [[ $REPLY = y ]]; then ${DRAIN}; fi`, ...later), [web([1, 2, 3])]);
  passes(confirmed(UNCORDON));
  for (const work of ['ssh worker-1 reboot', 'ssh worker-1 apt-get upgrade', `${UNCORDON} || ssh worker-1 /opt/repair.sh`])
    fails(confirmed(work, UNCORDON), /known only at run time/);
});

test('an unused manifest does not fail a safe plan', () => {
  const deployment = web([1, 2, 3])[0];
  const manifest = JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: deployment.spec });
  passes(lint(script(...CAREFUL), [web()], { 'web.yaml': `${manifest}\n---\n${BUDGET.replace('minAvailable', 'maxUnavailable')}` }));
});

test('the dump of a single object is no manifest', () => {
  const dumped = JSON.stringify({ ...JSON.parse(BUDGET), metadata: { ...metadata, uid: 'a1' } });
  passes(lint(script(DRAIN, UNCORDON), [web([1, 1])], { 'pdb.yaml': dumped }));
});

const OTHER_CLUSTER = /simulated on the same cluster/;
const inContext = (name) => (line) => line.replace('kubectl', `kubectl --context ${name}`);
const changePlan = (steps) => ({
  'plan.yaml': JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } }),
});
const runSteps = (lines) => changePlan(lines.map((command) => ({ action: 'run', command })));
const playbook = (...tasks) => ({
  'plan.yaml': `- hosts: localhost\n  tasks:\n${tasks.map((task) => `  - ${JSON.stringify(task)}\n`).join('')}`,
  'inventory.ini': '[workers]\nworker-[1:4]\n',
});
const commandTasks = (lines) => lines.map((command) => ({ command }));

long(test)('a command for another context or kubeconfig is a doubt, wherever it stands', () => {
  const staging = inContext('staging');
  for (const lines of [
    [CORDON, staging(SCALE), WAIT],
    [staging(SCALE), CORDON, WAIT],
    [CORDON, SCALE, staging(WAIT)],
    [CORDON, `${SCALE} --kubeconfig staging.yaml`, WAIT],
    [CORDON, `${SCALE} --server https://staging:6443`, WAIT],
  ])
    fails(lint(script(...lines, DRAIN, UNCORDON)), OTHER_CLUSTER);
  passes(lint(script(...CAREFUL.map(staging))));
  passes(lint(script('kubectl config use-context staging', CORDON, staging(SCALE), WAIT, DRAIN, UNCORDON)));
});

long(test)('the contexts of a ChangePlan and of a playbook are compared too', () => {
  fails(lint(runSteps(CAREFUL.with(1, inContext('staging')(SCALE)))), OTHER_CLUSTER);
  passes(lint(runSteps(CAREFUL.map(inContext('staging')))));
  const scale = (more) => ({ 'kubernetes.core.k8s_scale': { kind: 'Deployment', ...metadata, replicas: 2, ...more } });
  const withScale = (more) => playbook(...commandTasks(CAREFUL).with(1, scale(more)));
  fails(lint(withScale({ context: 'staging' })), OTHER_CLUSTER);
  passes(lint(withScale({})));
});

const CONDITIONAL = /later steps may rely on its changes/;
const RESTART = 'kubectl -n shop rollout restart deploy/web';

test('a precaution under an unknown condition is a doubt', () => {
  const maybe = (line) => `if [ -f /tmp/careful ]; then ${line}; fi`;
  fails(lint(script(CORDON, maybe(RESTART), WAIT, DRAIN, UNCORDON)), CONDITIONAL);
  fails(lint(script(maybe(CORDON), RESTART, WAIT, DRAIN, UNCORDON)), CONDITIONAL);
  passes(lint(script(CORDON, RESTART, WAIT, DRAIN, UNCORDON, maybe(RESTART))));
});

test('a Deployment that is left paused is a harm', () => {
  const pause = 'kubectl -n shop rollout pause deploy/web';
  fails(lint(script(pause)), /plan\/left-degraded: the plan leaves the rollouts of shop\/web paused/);
  passes(lint(script(pause, pause.replace('pause', 'resume'))));
});

const TRACKED = { 'argocd.argoproj.io/tracking-id': 'shop:apps/Deployment:shop/web' };
function application(spec, status?) {
  const source = { repoURL: 'https://git.example.com/shop.git' };
  return [
    {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: { name: 'shop', namespace: 'argocd' },
      spec: { source, ...spec },
      status,
    },
  ];
}
const HEALS = { syncPolicy: { automated: { selfHeal: true } } };
const tracked = () => web([1], { annotations: TRACKED });
const REVERTED = /may set this change back[^]*outage\/|outage\/[^]*may set this change back/;

test('Argo CD sets a scale back, unless its settings rule that out', () => {
  const plan = script(...CAREFUL);
  fails(lint(plan, [tracked(), application(HEALS)]), REVERTED);
  fails(lint(plan, [tracked()]), REVERTED);
  fails(lint(plan, [web(), application(HEALS, { resources: [{ group: 'apps', kind: 'Deployment', ...metadata }] })]), REVERTED);
  passes(lint(plan, [tracked(), application({ syncPolicy: { automated: {} } })]));
  const ignoreDifferences = [{ group: 'apps', kind: 'Deployment', jsonPointers: ['/spec/replicas'] }];
  passes(lint(plan, [tracked(), application({ ...HEALS, ignoreDifferences })]));
});

test('a change that nothing relies on may be set back', () => {
  const redundant = web([1, 2], { annotations: TRACKED, budget: { maxUnavailable: 1 } });
  passes(lint(script(CORDON, SCALE.replace('=2', '=3'), WAIT, DRAIN, UNCORDON), [redundant, application(HEALS)]));
});

function labelled(items, kind, labels) {
  const object = items.find((item) => item.kind === kind);
  object.metadata = { ...object.metadata, labels };
  return items;
}
const FLUX = { 'kustomize.toolkit.fluxcd.io/name': 'apps', 'kustomize.toolkit.fluxcd.io/namespace': 'flux-system' };
const SUSPEND = 'flux suspend kustomization apps';
const RESUME = 'flux resume kustomization apps';

test('a pause protects from before the change until after the drain', () => {
  const apps = [labelled(web(), 'Deployment', FLUX)];
  fails(lint(script(...CAREFUL), apps), REVERTED);
  fails(lint(script(CORDON, SCALE, WAIT, SUSPEND, DRAIN, UNCORDON, RESUME), apps), REVERTED);
  fails(lint(script(SUSPEND, CORDON, SCALE, WAIT, RESUME, DRAIN, UNCORDON), apps), REVERTED);
  passes(lint(script(SUSPEND, ...CAREFUL, RESUME), apps));
  const paused = ['argocd app set shop --self-heal=false', ...CAREFUL, 'argocd app set shop --self-heal'];
  passes(lint(script(...paused), [tracked(), application(HEALS)]));
});

test('a HelmRelease sets a change back only with drift detection', () => {
  const apps = (spec) => [
    labelled(web(), 'Deployment', { 'helm.toolkit.fluxcd.io/name': 'web', 'helm.toolkit.fluxcd.io/namespace': 'shop' }),
    [{ apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata, spec }],
  ];
  fails(lint(script(...CAREFUL), apps({ interval: '5m', driftDetection: { mode: 'enabled' } })), REVERTED);
  fails(lint(script(...CAREFUL), apps({})), REVERTED);
  passes(lint(script(...CAREFUL), apps({ interval: '5m' })));
});

test('an edit of a budget may be set back', () => {
  const strict = () => web([1, 2], { budget: { maxUnavailable: 0 } });
  const plan = script(`kubectl -n shop patch pdb web -p '{"spec":{"maxUnavailable":1}}'`, DRAIN, UNCORDON);
  fails(lint(plan, [labelled(strict(), 'PodDisruptionBudget', FLUX)]), REVERTED);
  passes(lint(plan, [strict()]));
});

test('an autoscaler sets a scale back, unless its minimum is raised first', () => {
  const spec = { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, minReplicas: 1, maxReplicas: 5 };
  const apps = [web(), [{ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata, spec }]];
  fails(lint(script(...CAREFUL), apps), REVERTED);
  passes(lint(script(`kubectl -n shop patch hpa web -p '{"spec":{"minReplicas":2}}'`, ...CAREFUL), apps));
});

test('a proportional autoscaler sets a scale of its target back, unless it is stopped', () => {
  const args = (name) => ['--configmap=scaler', '--namespace=shop', `--target=Deployment/${name}`];
  const scaler = (name) =>
    app('shop/scaler', [3], { service: false, spec: { containers: [{ name: 'main', image: 'cpa:1', args: args(name) }] } });
  fails(lint(script(...CAREFUL), [web(), scaler('web')]), REVERTED);
  passes(lint(script(...CAREFUL), [web(), scaler('other')]));
  const scale = (replicas) => `kubectl -n shop scale deploy/scaler --replicas=${replicas}`;
  assert.not.match(lint(script(scale(0), ...CAREFUL, scale(1)), [web(), scaler('web')]).text, REVERTED);
});

test.run();
