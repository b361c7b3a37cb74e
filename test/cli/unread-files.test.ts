/** A file beside a plan that was meant as input is read or reported. Skipping it would hide the outage that it causes. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from './premortem.js';

const test = suite('unread files beside a plan');

const MEMBERS = [1, 2, 3];
const document = (kind: string, spec: object) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: a }\nspec: ${JSON.stringify(spec)}\n`;
const INVENTORY = document('ClusterInventory', {
  kubernetesVersion: 'v1.33.4',
  nodes: [...MEMBERS.map((i) => ({ name: `cp-${i}`, roles: ['control-plane'], internalIP: `192.0.2.${i}` })), { name: 'w-1' }],
});
const PLAN = document('ChangePlan', {
  steps: MEMBERS.map((i) => ({
    action: 'restart',
    component: 'kube-apiserver',
    node: `cp-${i}`,
    duration: '15s',
    gate: 'apiserver-ready',
  })),
});
/** Restarted servers stay out of rotation for two minutes, so the plan takes the API down. */
const HAPROXY = `listen api\n  mode tcp\n  bind :6443\n${MEMBERS.map((i) => `  server s${i} 192.0.2.${i}:6443 check inter 1s downinter 120s\n`).join('')}`;

function lint(files: Record<string, string>) {
  const { folder, remove } = folderWith({ 'inventory.yaml': INVENTORY, 'plan.yaml': PLAN, ...files });
  try {
    const { status, stdout } = premortem(['lint', '-f', 'json'], { cwd: folder });
    const findings: { rule: string; severity: string; message: string }[] = JSON.parse(stdout).findings;
    const problems = findings.filter(({ rule, severity }) => rule.startsWith('input/') && severity !== 'info');
    return { status, problems: problems.map(({ severity, message }) => `${severity} ${message}`).join('\n') };
  } finally {
    remove();
  }
}

for (const [name, text] of Object.entries({
  prompts: `root@lb-1:~# cat haproxy.cfg\n${HAPROXY}root@lb-1:~# \n`,
  'a warning of ssh': `Warning: Permanently added lb-1 to the list of known hosts.\n${HAPROXY}`,
  'a code fence': `\`\`\`\n${HAPROXY}\`\`\`\n`,
  colours: HAPROXY.replaceAll('server', '\x1b[32mserver\x1b[0m'),
  'CR line ends': HAPROXY.replaceAll('\n', '\r'),
}))
  test(`a balancer configuration with ${name} is read`, () => assert.equal(lint({ 'haproxy.cfg': text }), { status: 1, problems: '' }));

for (const [file, text, status, expected] of [
  ['lb.cfg', `Configuration of lb-1\n${HAPROXY}`, 2, 'error lb.cfg contains load balancer configuration'],
  ['lb.conf', '1\tvrrp_instance api {\n2\t}\n', 2, 'error lb.conf contains load balancer configuration'],
  ['haproxy.cfg', '', 2, 'error haproxy.cfg is empty'],
  ['bigip.conf', 'cat: /config/bigip.conf: Permission denied\n', 2, 'error bigip.conf contains only an error message'],
  ['pods.txt', '', 1, 'warning pods.txt is empty'],
  ['pods.txt', 'error: You must be logged in to the server (Unauthorized)\n', 2, 'kubectl reported an error'],
  ['pods.json', 'Error from server (Forbidden): pods is forbidden\n', 2, 'kubectl reported an error'],
  ['haproxy.cfg', HAPROXY.replaceAll('192.0.2.', '198.51.100.'), 1, 'warning cannot tell which load balancer fronts the API'],
] as const)
  test(`an unusable ${file} next to a plan is reported: ${expected}`, () => {
    const result = lint({ [file]: text });
    assert.is(result.status, status);
    assert.match(result.problems, expected);
  });

test('unrelated files are still skipped', () => {
  const files = {
    'ansible.cfg': '[defaults]\nforks = 5\n',
    'nginx.conf': 'events {}\nhttp { server { listen 80; } }\n',
    'notes.txt': '',
    'en.yaml': 'error: Something failed\ntitle: Shop\n',
  };
  assert.equal(lint(files), { status: 0, problems: '' });
});

test.run();
