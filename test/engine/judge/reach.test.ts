/** Rules see only the objects that a step affects, counted across all its batches. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import type { Finding } from '../../../src/model/finding.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { parseYaml } from '../../../src/source/yaml/parse.js';
import { catalogueRules as rules, folder } from './rules.js';
import { long } from '../../long.js';

interface Documents {
  readonly inventory: { spec: { nodes: Record<string, unknown>[] } };
  readonly plan: { spec: { steps: Record<string, unknown>[] } };
}

function findingsOf(applied: typeof rules, ...documents: readonly unknown[]): readonly Finding[] {
  const text = documents.map((one) => JSON.stringify(one)).join('\n---\n');
  return check([parseInput({ file: 'case.yaml', text })], applied, { changes: false, runs: 6 }).report.findings;
}
const findings = (...documents: readonly unknown[]) => findingsOf(rules, ...documents);

const joined = rules.filter(({ for: bindings }) => bindings.some(({ relation }) => relation.name.startsWith('reached')));

const reach = suite('scope of a step');

long(reach)('rules ignore the nodes, components and workloads that a step does not affect', () => {
  assert.ok(joined.length >= 16, `only ${joined.length} rules join`);
  for (const rule of joined) {
    const { id } = rule;
    for (const name of readdirSync(join(folder, id)).filter((file) => /^bad.*\.yaml$/.test(file))) {
      const { documents } = parseYaml(name, readFileSync(join(folder, id, name), 'utf8'));
      const [inventory, plan] = structuredClone(documents) as [Documents['inventory'], Documents['plan']];
      const reported = () => findingsOf([rule], inventory, plan).filter((finding) => finding.rule === id).length;
      assert.ok(reported() > 0, `${id}/${name} is reported as written`);
      inventory.spec.nodes.push({ name: 'elsewhere', kubeProxyMode: 'none' });
      // Pods without a known node may be anywhere.
      const { workloads = [] } = inventory.spec as { workloads?: { pods?: unknown }[] };
      for (const workload of workloads) workload.pods ??= [{ name: 'p', node: inventory.spec.nodes[0]!.name }];
      for (const step of plan.spec.steps) {
        for (const field of ['node', 'nodes', 'affects']) delete step[field];
        step.node = 'elsewhere';
      }
      assert.is(reported(), 0, `${id}/${name} is reported for a step on another node`);
    }
  }
});

const inventory = (nodes: readonly object[], kubernetesVersion = 'v1.35.1') => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ClusterInventory',
  metadata: { name: 'c' },
  spec: { kubernetesVersion, nodes: [{ name: 'cp', roles: ['control-plane'], kubeletVersion: 'v1.34.1' }, ...nodes] },
});
const plan = (steps: readonly object[]) => ({
  apiVersion: 'premortem.dev/v1alpha1',
  kind: 'ChangePlan',
  metadata: { name: 'p' },
  spec: { steps },
});
const refused = (found: readonly Finding[]) =>
  found.filter(({ rule }) => rule === 'kubelet/cgroup-v1-refused').map(({ message }) => message);
const cgroupMessage = (count: string) => `kubelet v1.35.1 fails to start on ${count} with cgroup v1`;
const old = { kubeletVersion: 'v1.34.1', cgroupVersion: 'v1' };

reach('a roll of one pool ignores the other, and counts the nodes of all batches', () => {
  const nodes = [
    { name: 'old', count: 4, labels: { pool: 'old' }, ...old },
    { name: 'new', count: 3, labels: { pool: 'new' }, kubeletVersion: 'v1.34.1', cgroupVersion: 'v2' },
  ];
  const roll = (pool: string) => [
    { each: { labels: { pool }, batch: 1 }, steps: [{ action: 'drain' }, { action: 'upgrade', component: 'kubelet', to: 'v1.35.1' }] },
  ];
  assert.equal(refused(findings(inventory(nodes), plan(roll('new')))), []);
  assert.equal(refused(findings(inventory(nodes), plan(roll('old')))), [cgroupMessage('4 nodes')]);
});

reach('only the members of a node group that a step names count', () => {
  const step = { action: 'upgrade', component: 'kubelet', to: 'v1.35.1', nodes: ['old-2', 'old-3'] };
  assert.equal(refused(findings(inventory([{ name: 'old', count: 4, ...old }]), plan([step]))), [cgroupMessage('2 nodes')]);
});

reach('a kubelet that already runs the release that removes a feature is not reported again', () => {
  const nodes = [
    { name: 'a', ...old },
    { name: 'b', ...old, kubeletVersion: 'v1.35.0' },
  ];
  const step = { action: 'upgrade', component: 'kubelet', to: 'v1.35.1', nodes: ['a', 'b'] };
  assert.equal(refused(findings(inventory(nodes), plan([step]))), [cgroupMessage('1 node')]);
});

reach('a cluster upgrade includes kubelets unless other steps upgrade them', () => {
  const nodes = [
    { name: 'a', ...old },
    { name: 'b', ...old, cgroupVersion: 'v2' },
  ];
  const cluster = { id: 'all', action: 'upgrade', to: 'v1.35.1' };
  assert.equal(refused(findings(inventory(nodes, 'v1.34.1'), plan([cluster]))), [cgroupMessage('1 node')]);
  const kubelet = { action: 'upgrade', component: 'kubelet', to: 'v1.35.1', node: 'b' };
  assert.equal(refused(findings(inventory(nodes, 'v1.34.1'), plan([cluster, kubelet]))), []);
});

reach('rules see the value that an earlier configure step has set', () => {
  const configure = { action: 'configure', set: { 'nodes/a/cgroupVersion': 'v2' } };
  const kubelet = { action: 'upgrade', component: 'kubelet', to: 'v1.35.1', node: 'a' };
  assert.equal(refused(findings(inventory([{ name: 'a', ...old }]), plan([configure, kubelet]))), []);
});

reach('a command without affects leaves it unknown whether a node is affected', () => {
  const nodes = [{ name: 'a', ...old, manageForeignRoutingPolicyRules: true }];
  const given = inventory(nodes);
  const spec = { ...given.spec, networking: { cni: 'cilium' } };
  const run = { id: 'patch', action: 'run', command: 'apt-get upgrade' };
  const of = (step: object) =>
    findings({ ...given, spec }, plan([step])).filter(
      ({ rule, message }) => rule === 'node/networkd-flushes-rules' || /affects\/nodes/.test(message),
    );
  assert.equal(
    of({ ...run, affects: { nodes: ['a'] } }).map(({ rule }) => rule),
    ['node/networkd-flushes-rules'],
  );
  assert.equal(of({ ...run, affects: { nodes: ['cp'] } }), []);
  assert.equal(
    of(run).map(({ rule }) => rule),
    ['input/unknown'],
  );
});

reach('a finding about a roll counts the nodes of all batches once', () => {
  const nodes = [
    { name: 'a', count: 2, kubeletVersion: 'v1.34.1', swapAtBoot: true },
    { name: 'b', count: 2, kubeletVersion: 'v1.34.1' },
  ];
  const roll = {
    each: { role: 'worker', batch: 1 },
    steps: [
      { id: 'c', action: 'cordon' },
      { id: 'r', action: 'reboot', gate: 'node-ready' },
    ],
  };
  const found = findings(inventory(nodes), plan([roll]));
  const of = (id: string) => found.filter(({ rule }) => rule === id).map(({ message }) => message);
  assert.equal(of('plan/left-cordoned'), ['step c cordons 4 nodes, and no later step uncordons them']);
  assert.equal(of('node/swap-at-boot'), ['the kubelet fails to start on 2 nodes (including a-1) because swap is enabled at boot']);
});

reach('nodes that differ only in fields that a rule does not mention give one message with their total', () => {
  const nodes = ['a', 'b', 'c'].map((name, i) => ({ name, count: 2, kubeletVersion: `v1.34.${i}`, unattendedUpgrades: true }));
  const roll = { each: { role: 'worker', batch: 1 }, steps: [{ id: 'r', action: 'reboot', gate: 'node-ready' }] };
  const found = findings(inventory(nodes), plan([roll])).filter(({ rule }) => rule === 'plan/unattended-upgrades');
  assert.is(found.length, 1);
  assert.match(found[0]!.message, /^unattended upgrades may change or reboot 6 nodes during step r/);
});

reach.run();
