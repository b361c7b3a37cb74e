import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lintSteps } from '../../input/runbooks/helpers.js';

const test = suite('rules about add-ons: versions and modes');

const daemonSet = (name, image = 'example/app:1') => ({ name, namespace: 'kube-system', kind: 'DaemonSet', images: [image] });
const cilium = (tag, ...others) => ({
  networking: { cni: 'cilium' },
  workloads: [daemonSet('cilium', `quay.io/cilium/cilium:${tag}`), ...others],
});
const rollout = (name) => ({ action: 'rollout', workload: `kube-system/DaemonSet/${name}` });
const remotely = (command) => ({ action: 'run', command: `ssh worker-1 sudo ${command}` });

function finding(rule, step, facts = {}, node = {}) {
  const shared = { kubeletVersion: 'v1.31.0', kubeProxyVersion: 'v1.31.0', manageForeignRoutingPolicyRules: true, ...node };
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'], ...shared },
    { name: 'worker', count: 2, ...shared },
  ];
  const spec = { kubernetesVersion: 'v1.31.0', nodes, ...facts };
  const base = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'case' }, spec });
  const { findings, timelines } = lintSteps([step], { base });
  assert.is(timelines.length, 1);
  return findings.find((one) => one.rule === rule);
}

test('networkd removes the rules of old and unknown versions of Cilium', () => {
  const severity = (tag) => finding('node/networkd-flushes-rules', remotely('apt-get -y upgrade'), cilium(tag))?.severity;
  const expected = { 'v1.13.0': 'error', 'v1.14.5': undefined, 'v1.15.1': 'warning', 'v1.18.2': undefined, latest: 'error' };
  for (const [tag, value] of Object.entries(expected)) assert.is(severity(tag), value, tag);
});

test('a separate Envoy keeps its connections while only the agents restart', () => {
  const separate = cilium('v1.18.2', daemonSet('cilium-envoy'));
  const message = (step, facts) => finding('network/proxied-connections-cut', step, facts).message;
  assert.match(message(rollout('cilium'), cilium('v1.18.2')), 'connections are reset and pods with DNS policies');
  assert.match(message(rollout('cilium'), separate), 'agents: pods with DNS policies');
  assert.match(message(rollout('cilium-envoy'), separate), /Envoy: proxied connections are reset$/);
  assert.match(message({ action: 'upgrade', component: 'cilium', to: '1.18.3' }, separate), 'connections are reset');
});

test('the DNS cache has no fallback in IPVS mode', () => {
  for (const name of ['node-local-dns', 'nodelocaldns']) {
    const inMode = (kubeProxyMode) =>
      finding('dns/node-cache-restarted', rollout(name), { workloads: [daemonSet(name)] }, { kubeProxyMode });
    assert.equal([inMode('ipvs').severity, inMode('iptables').severity], ['warning', 'info']);
    assert.match(inMode('iptables').remediation, 'fallback');
    assert.not.match(inMode('ipvs').remediation, 'fallback');
  }
});

test('in nftables mode, only a flush of the ruleset removes the rules of kube-proxy', () => {
  const isFlushed = (command, kubeProxyMode) => Boolean(finding('service/rules-flushed', remotely(command), {}, { kubeProxyMode }));
  assert.ok(isFlushed('firewall-cmd --reload', 'iptables'));
  assert.ok(isFlushed('firewall-cmd --reload', undefined));
  assert.not.ok(isFlushed('firewall-cmd --reload', 'nftables'));
  assert.ok(isFlushed('nft flush ruleset', 'nftables'));
});

const dnsOf = (version) => ({
  dns: { provider: 'coredns', version, pods: [{ name: 'coredns-a', node: 'worker-1' }], corefile: '.:53 {\n  kubernetes\n}\n' },
});

test('the ready plugin is advised only for a CoreDNS that has it', () => {
  const isAdvised = (version) => Boolean(finding('dns/no-ready-plugin', { action: 'drain', node: 'worker-1' }, dnsOf(version)));
  assert.equal(['1.3.1', '1.5.0', undefined].map(isAdvised), [false, true, true]);
});

test('other software with dns in its name is not the cluster DNS', () => {
  const isReported = (workload) => Boolean(finding('dns/flows-outlive-pods', { action: 'rollout', workload }, dnsOf('1.11.1')));
  assert.equal(['coredns', 'external-dns', 'node-local-dns'].map(isReported), [true, false, false]);
});

test.run();
