/** Hosts that a plan joins, machines that are no nodes, and placeholders within a name. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith, imported, lint } from '../../advice/mistakes/cluster.js';
import { lint as lintAlone } from '../assumed/helpers.js';

const test = suite('the names of hosts');

const script = (...lines: string[]) => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
const itemsOf = (files) =>
  lint(files, '--no-mitigations').findings.flatMap(({ rule, severity, location }) =>
    severity === 'info' ? [] : `${severity} ${rule}:${location.line}`,
  );

const JOIN = ['line=$(ssh cp-1 sudo kubeadm token create --print-join-command)', 'ssh w-9 "sudo $line"'];
const LABEL = 'kubectl label node w-9 pool=batch';

test('the printed join command adds a node, whose host may be prepared first', () => {
  assert.equal(itemsOf(script(...JOIN, LABEL)), []);
  assert.equal(itemsOf(script('ssh w-9 sudo reboot', ...JOIN, LABEL)), []);
  assert.equal(lintAlone(script('ssh w-9 sudo reboot', ...JOIN, LABEL)).items, []);
});

test('a playbook joins the hosts of its play', () => {
  const playbook = {
    'plan.yml': '- hosts: w-9\n  tasks:\n    - reboot:\n    - command: kubeadm join 10.0.0.1:6443 --token a\n',
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': '[masters]\ncp-[1:3]\n[workers]\nw-[1:4]\nw-9\n',
  };
  assert.equal([itemsOf(playbook), lintAlone(playbook).items], [[], []]);
});

test('a drain before the join, or another name, stays an error', () => {
  assert.ok(itemsOf(script('kubectl drain w-9 --ignore-daemonsets', ...JOIN)).includes('error input/reference:2'));
  assert.ok(itemsOf(script('ssh w-8 sudo reboot', ...JOIN)).includes('error input/reference:2'));
});

test('a reset before the join is a question, because the host may be a node under another name', () => {
  const files = script('ssh w-9 sudo kubeadm reset -f', ...JOIN);
  assert.equal([itemsOf(files), lintAlone(files).items], [['warning input/plan:2'], []]);
});

test('after an unread command on a host, its name is a question', () => {
  const { findings, verdict } = lint(script('ssh w-9 ./join.sh', LABEL));
  assert.is(verdict.code, 'incomplete');
  assert.ok(findings.some(({ message }) => message.startsWith('w-9 is no node unless an earlier command')));
});

const block = (leadIn: string, command: string) => `${leadIn}\n\n\`\`\`sh\n${command}\n\`\`\`\n`;

test('a placeholder is the part that completes the name of a node', () => {
  const cluster = clusterWith().replaceAll(/"w-(\d)"/g, '"k8s-w-$1.lab.example"');
  for (const name of ['<worker>', '<worker>.lab.example', 'k8s-<worker>.lab.example']) {
    const files = { 'plan.md': block('On each worker, one at a time:', `kubectl cordon ${name}`), 'cluster.json': cluster };
    const nodes = lint(files).timelines[0].steps.flatMap((step) => step.nodes);
    assert.equal(
      nodes,
      [1, 2, 3, 4].map((number) => `k8s-w-${number}.lab.example`),
      name,
    );
  }
});

test('a lead-in may name the host of a load balancer or of etcd', () => {
  const document = JSON.parse(clusterWith());
  const balancer = { name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', hosts: ['front-a', 'front-b'], members: ['cp-1'] };
  const etcd = { topology: 'external', members: ['store-1', 'store-2', 'store-3'].map((name) => ({ name })) };
  const cluster = JSON.stringify({ ...document, spec: { ...document.spec, etcd, loadBalancers: [balancer] } });
  const leadIns = { 'On front-a:': 'front-a', 'On the load balancer front-b, run:': 'front-b', '## store-2': 'store-2' };
  for (const [leadIn, host] of Object.entries(leadIns)) {
    const plan = imported({ 'plan.md': block(leadIn, 'sudo reboot'), 'cluster.json': cluster });
    assert.match(plan, new RegExp(`nodes?: \\[?${host}\\b`), leadIn);
    assert.not.match(plan, 'is not a node', leadIn);
  }
});

test.run();
