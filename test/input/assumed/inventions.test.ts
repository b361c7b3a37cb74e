/** No mistake rests on an invented node or a guessed role, and no guess hides one. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Files, lint, loop } from './helpers.js';

const test = suite('invented nodes and guessed roles');

const script = (...lines: string[]) => ({ 'plan.sh': `set -e\n${lines.join('\n')}\n` });
const document = (...lines: string[]) => ({ 'plan.md': `# Upgrade\n\n\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n` });
const playbook = (header: string, hosts: string, ...tasks: string[]) => ({
  'plan.yml': `- hosts: ${header}\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`,
  'hosts.ini': hosts,
});
const rulesOf = (files: Files): string[] => lint(files, '--assume-cluster').open.map(({ rule }) => rule);

const ALL_NODES = "$(kubectl get nodes -o jsonpath='{.items[*].metadata.name}')";
const installer = (settings: string, args = '') =>
  `curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 ${settings} sh -s - ${args}`;
const ready = (node: string) => `kubectl wait --for=condition=Ready node/${node} --timeout=5m`;

test('a host on which the file installs a server is a server, unless its name says otherwise', () => {
  const on = (host: string) => [`ssh ${host} '${installer('')}'`, ready(host)];
  assert.equal(rulesOf(script(...on('oak'))), []);
  assert.equal(rulesOf(document(...on('oak'))), []);
  assert.equal(rulesOf(script(...on('"$1"'))), []);
  assert.equal(rulesOf(playbook('lab', '[lab]\noak\n', `shell: ${installer('')}`, `command: ${ready('oak')}`)), []);
  assert.ok(rulesOf(script(...on('agent-1'))).includes('plan/invalid-command'));
});

test('an installation of servers on all nodes is a question, since the workers are invented', () => {
  const { open } = lint({ 'plan.sh': loop(ALL_NODES, `ssh "$node" '${installer('')}'`) });
  assert.not.ok(open.some(({ rule }) => rule === 'plan/invalid-command'));
  assert.ok(open.some(({ message }) => message.includes('if the cluster has workers')));
});

test('a loop over all nodes is not late for invented servers, but the first server must precede it', () => {
  const work = 'sudo kubeadm upgrade node && sudo apt-get install -y kubelet=1.34.3-1.1 && sudo systemctl restart kubelet';
  const others = `for n in ${ALL_NODES}; do kubectl drain $n --ignore-daemonsets; ssh $n '${work}'; kubectl uncordon $n; done`;
  const first = 'sudo kubeadm upgrade apply -y v1.34.3';
  assert.not.ok(rulesOf(script(first, others)).includes('plan/wrong-order'));
  assert.ok(rulesOf(script(others, first)).includes('plan/wrong-order'));
});

test('a runbook that restarts the distribution on all hosts of a role also runs on the existing cluster', () => {
  const install = installer('INSTALL_K3S_SKIP_START=true K3S_TOKEN=abc', 'server');
  const on = (group: string, state: string) =>
    playbook(group, '[servers]\na\nb\nc\n[added]\nb\nc\n', `shell: ${install}`, `systemd: { name: k3s, state: ${state} }`);
  assert.ok(rulesOf(on('servers', 'restarted')).includes('plan/too-many-at-once'));
  assert.not.ok(rulesOf(on('servers', 'started')).includes('plan/too-many-at-once'));
  assert.not.ok(rulesOf(on('added', 'restarted')).includes('plan/too-many-at-once'));
  const together = `for h in oak elm ash; do ssh $h '${install} && systemctl restart k3s' & done; wait`;
  assert.ok(rulesOf(script(together)).includes('plan/too-many-at-once'));
});

test('a script that works on its own host while one node is drained runs on that node', () => {
  const KUBELET = ['apt-get install -y kubeadm=1.34.3-1.1 kubelet=1.34.3-1.1', 'systemctl restart kubelet'];
  const around = (node: string, ...work: string[]) => [`kubectl drain ${node} --ignore-daemonsets`, ...work, `kubectl uncordon ${node}`];
  assert.equal(rulesOf(script(...around('"$NAME"', ...KUBELET))), ['plan/wrong-order']);
  assert.equal(rulesOf(script(...around('"$NAME"', 'kubeadm upgrade node', ...KUBELET))), []);
  for (const node of ['"$1"', 'oak', 'cp-2'])
    assert.equal(rulesOf(script(...around(node, 'kubeadm upgrade apply -y v1.34.3', ...KUBELET))), [], node);
  const tasks = around('{{ node }}', ...KUBELET).map((line) => `command: ${line}`);
  assert.equal(rulesOf(playbook('localhost', '', ...tasks)), ['plan/wrong-order']);
  assert.equal(rulesOf(document(...around('<node>', ...KUBELET))), ['plan/wrong-order']);
});

test('a script that connects to the drained node runs elsewhere', () => {
  const files = script('kubectl drain "$1" --ignore-daemonsets', 'ssh "$1" uptime', 'systemctl restart kubelet', 'kubectl uncordon "$1"');
  assert.equal(lint(files).items, ['input/plan:4']);
});

test('the timeout of a drain is not asked for, since no mistake depends on it', () => {
  const drain = 'kubectl drain "$1" --ignore-daemonsets --timeout="$LIMIT"';
  const work = ['ssh "$1" sudo systemctl restart containerd', 'kubectl uncordon "$1"'];
  assert.equal(rulesOf(script(drain, ...work)), []);
  assert.equal(rulesOf(script(`${drain} || true`, 'ssh "$1" sudo reboot')).slice(0, 1), ['drain/failure-ignored']);
});

const onController = (words: string) => `{ command: 'kubectl ${words}', delegate_to: localhost }`;
const DRAIN = onController('drain {{ inventory_hostname }} --ignore-daemonsets');
const READY = onController('wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=5m');
const UNCORDON = onController('uncordon {{ inventory_hostname }}');
const HOSTS = '[masters]\noak\n[workers]\nelm\nash\nyew\n';
const rolling = (...tasks: string[]) => playbook('workers\n  serial: 1', HOSTS, ...tasks);

test('a switch gets no node, so a script that is dry by default does not pass by accident', () => {
  const run = 'run() { if [ "$DRY_RUN" = true ]; then echo "$@"; else "$@"; fi; }';
  const steps = ['run kubectl drain worker-1 --ignore-daemonsets', 'run ssh worker-1 reboot', 'sleep 90', ready('worker-1')];
  const { status, cluster } = lint(script('DRY_RUN=${DRY_RUN:-true}', run, ...steps, 'run kubectl uncordon worker-1'), '--assume-cluster');
  assert.is(status, 1);
  assert.not.match(JSON.stringify(cluster ?? ''), 'DRY_RUN');
});

test('a name that each host of a play reads is not filled in with one node', () => {
  const own = [DRAIN, 'reboot: {}', READY, UNCORDON].map((task) => task.replace('inventory_hostname', 'node_name'));
  const lookup = ['{ command: cat /etc/node-name, register: own }', "set_fact: { node_name: '{{ own.stdout | trim }}' }"];
  assert.not.ok(rulesOf(rolling(...lookup, ...own)).includes('plan/no-drain'));
  assert.ok(rulesOf(rolling(...lookup, ...own.slice(0, -1))).includes('plan/not-undone'));
});

test('a missing uncordon is a mistake beside unknown work on the host, and a question beside a task that may be the uncordon', () => {
  const isNamed = (last: string) =>
    lint(rolling(DRAIN, 'reboot: {}', READY, last)).open.some(({ rule, mistake }) => rule === 'plan/not-undone' && !mistake.question);
  assert.ok(isNamed('command: /opt/acme/report'));
  assert.not.ok(isNamed('{ acme_node: { schedulable: true }, delegate_to: localhost }'));
  assert.not.ok(isNamed('{ acme_node: { schedulable: true }, delegate_to: localhost, when: earlier | changed }'));
});

test('a play does not maintain the host to which it delegates', () => {
  const tasks = [DRAIN, 'reboot: {}', READY, UNCORDON, '{ command: /opt/acme/note, delegate_to: localhost }'];
  const text = tasks.map((task) => `- ${task.replace('localhost', 'oak')}\n`).join('');
  const playOf = (hosts: string, file: string) => `- { hosts: '${hosts}', serial: 1, tasks: [import_tasks: ${file}] }\n`;
  const files = (hosts: string, file: string) => ({
    'plan.yml': playOf('masters', 'node.yml') + playOf(hosts, file),
    'node.yml': text,
    'copy.yml': text,
    'hosts.ini': HOSTS,
  });
  assert.not.ok(rulesOf(files('workers', 'node.yml')).includes('plan/wrong-order'));
  assert.ok(rulesOf(files('masters:workers', 'copy.yml')).includes('plan/wrong-order'));
});

test('a mistake in a file that only another path includes has its line', () => {
  const files = {
    ...playbook('absent\n  serial: 1', HOSTS, 'include_tasks: node.yml'),
    'node.yml': ['debug: {}', DRAIN, 'reboot: {}', READY].map((task) => `- ${task}\n`).join(''),
  };
  assert.ok(lint(files).items.includes('plan/not-undone:2'));
});

test.run();
