/** Mistakes in the order of hosts and steps, and the plans that `fix` makes of them. */
import { applyPatch } from 'diff';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import {
  clusterWith,
  deployment,
  DRAIN,
  lint,
  loop,
  mistakesOf,
  PAUSE,
  READY,
  REBOOT,
  run,
  SERVERS,
  UNCORDON,
  WORKERS,
} from './cluster.js';
import { long } from '../../long.js';

const test = suite('repairs of the order');

const yaml = (...steps: object[]) => ({
  'plan.yaml': `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec:\n  steps:\n${steps.map((step) => `    - ${JSON.stringify(step)}\n`).join('')}`,
});
const OLD = { 'cluster.json': clusterWith([], 'v1.33.5') };
const OLD_K3S = { 'cluster.json': clusterWith([], 'v1.33.5+k3s1') };
const K3S = '# premortem: { action: upgrade, component: k3s, to: v1.34.9+k3s1, nodes: ["$node"] }\n  ./upgrade.sh "$node"';
const workers = { nodes: WORKERS.split(' '), batch: 1 };
const servers = {
  action: 'upgrade',
  component: 'control-plane',
  to: 'v1.34.3',
  nodes: SERVERS.split(' '),
  batch: 1,
  gate: 'apiserver-ready',
};
const kubelets = { action: 'upgrade', component: 'kubelet', to: 'v1.34.3', ...workers };
const backup = { action: 'backup' };

/** The plan after the diff of `fix`. */
function repaired(files) {
  const { stdout } = run(files, 'fix');
  return applyPatch(Object.values(files)[0], stdout.slice(stdout.indexOf('--- a/'))) || assert.unreachable(stdout);
}

long(test)('kubelets before the control plane move behind it, and the backup stays first', () => {
  const files = { ...yaml(kubelets, backup, servers), ...OLD };
  assert.equal(mistakesOf(files), ['plan/wrong-order:6', 'plan/no-drain:6']);
  const text = repaired(files);
  assert.match(text, /"backup"[^]*"control-plane"[^]*action: drain[^]*"kubelet"[^]*action: uncordon/);
  assert.equal(mistakesOf({ ...files, 'plan.yaml': text }), []);
});

test('an upgrade of the control plane that leaves out a node names it', () => {
  const { findings } = lint({ ...yaml(backup, { ...servers, nodes: ['cp-1', 'cp-2'] }, kubelets), ...OLD }, '--no-mitigations');
  const { location, message } = findings.find(({ rule }) => rule === 'plan/wrong-order');
  assert.equal([location.line, message], [7, "this leaves cp-3 out of the control plane's upgrade"]);
});

long(test)('one loop over all nodes gets the control-plane nodes first', () => {
  const files = { 'plan.sh': loop(`${WORKERS} ${SERVERS}`, DRAIN, K3S, PAUSE, READY, UNCORDON), ...OLD_K3S };
  assert.equal(mistakesOf(files), ['plan/wrong-order:3']);
  assert.match(repaired(files), `for node in ${SERVERS} ${WORKERS}; do`);
});

long(test)('the loop for the workers loses the control-plane nodes that an earlier loop maintains', () => {
  const first = loop(SERVERS, DRAIN, REBOOT, PAUSE, READY, 'sleep 120', UNCORDON);
  const files = { 'plan.sh': `${first}for node in ${SERVERS} ${WORKERS}; do\n${[DRAIN, REBOOT, UNCORDON].join('\n')}\ndone\n` };
  assert.equal(mistakesOf(files), ['plan/wrong-order:11', 'plan/no-wait:13']);
  const text = repaired(files);
  assert.match(text, `for node in ${WORKERS}; do`);
  assert.equal(mistakesOf({ 'plan.sh': text }), []);
});

long(test)('an early uncordon moves behind the waits for the reboot', () => {
  const files = { 'plan.sh': loop(WORKERS, DRAIN, UNCORDON, REBOOT, PAUSE, READY, 'ssh "$node" sudo apt-get update') };
  assert.equal(mistakesOf(files), ['plan/uncordoned-too-early:5']);
  assert.is(repaired(files), loop(WORKERS, DRAIN, REBOOT, PAUSE, READY, UNCORDON, 'ssh "$node" sudo apt-get update'));
});

long(test)('a drain that would delete the data of a store is added without --delete-emptydir-data', () => {
  const store = deployment('store', [3], { losesData: true, mounts: [{ volume: 'data', type: 'emptyDir', paths: ['/data'] }] });
  const { stdout } = run({ 'plan.sh': loop(WORKERS, REBOOT, PAUSE, READY), 'cluster.json': clusterWith([store]) }, 'lint');
  assert.match(stdout.replaceAll(/\s+/g, ' '), 'With --delete-emptydir-data, which kubectl will ask for,');
  assert.match(stdout, /kubectl drain "\$node" --ignore-daemonsets --timeout/);
});

long(test)('fix adds --delete-emptydir-data for a store only with the toleration that it names', () => {
  const volumes = [{ type: 'emptyDir', name: 'data' }];
  const store = deployment('store', [3], { losesData: true, volumes, mounts: [{ volume: 'data', type: 'emptyDir', paths: ['/data'] }] });
  const files = { 'plan.sh': loop(WORKERS, DRAIN, UNCORDON), 'cluster.json': clusterWith([store]) };
  const edit = /^\+.*kubectl drain .*--delete-emptydir-data/m;
  const { stdout } = run(files, 'fix');
  assert.not.match(stdout, edit);
  assert.match(stdout, /Not edited, because data would be lost:\n.*\n +Then shop\/store loses its data/);
  const [, toleration] = /run fix again with:\n +--tolerate (\S+)/.exec(stdout);
  assert.match(run(files, 'fix', '--tolerate', toleration).stdout, edit);
});

long(test)('a drain is added without --delete-emptydir-data if the workloads are unknown', () => {
  const cluster = JSON.parse(clusterWith());
  Object.assign(cluster.spec, { workloads: undefined, services: undefined });
  const plan = loop(WORKERS, 'kubectl cordon "$node"', REBOOT, PAUSE, READY, UNCORDON);
  const { stdout } = run({ 'plan.sh': plan, 'cluster.json': JSON.stringify(cluster) }, 'lint');
  assert.match(stdout, /\+ +kubectl drain "\$node" --ignore-daemonsets --timeout/);
});

test('workers that are drained together need no wait between them, but each needs one before its uncordon', () => {
  const batch = (nodes: string, awaited = nodes) => {
    const reboots = nodes.split(' ').map((node) => `ssh ${node} sudo reboot`);
    const waits = awaited.split(' ').map((node) => `kubectl wait --for=condition=Ready node/${node} --timeout=20m`);
    const lines = ['set -e', `kubectl drain ${nodes} --ignore-daemonsets`, ...reboots, PAUSE, ...waits, `kubectl uncordon ${nodes}`];
    return mistakesOf({ 'plan.sh': `${lines.join('\n')}\n` });
  };
  assert.equal(batch('w-3 w-4'), []);
  assert.match(batch('w-3 w-4', 'w-4').join(), /plan\/(?:wrong|no)-wait/);
  assert.match(batch('cp-1 cp-2').join(), /plan\/(?:no-wait|too-many-at-once)/);
});

test.run();
