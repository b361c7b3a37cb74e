/** Each kind of mistake is found at its line, and its repair gives a plan without it. */
import { applyPatch } from 'diff';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withSuggestion } from '../repair/suggestion.js';
import { clusterWith, DRAIN, loop, mistakesOf, PAUSE, READY, REBOOT, run, SERVERS, UNCORDON, WORKERS } from './cluster.js';
import { long, longExcept } from '../../long.js';

const test = suite('the kinds of mistake');

const WORK = [REBOOT, PAUSE, READY];
const script = (...body: string[]) => ({ 'plan.sh': loop(WORKERS, ...body) });

const TASKS = {
  drain: '    - command: kubectl drain {{ inventory_hostname }} --ignore-daemonsets --timeout=10m\n      delegate_to: localhost\n',
  reboot: '    - reboot:\n',
  ready: '    - command: kubectl wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=20m\n      delegate_to: localhost\n',
  uncordon: '    - command: kubectl uncordon {{ inventory_hostname }}\n      delegate_to: localhost\n',
};
const { drain, reboot, ready, uncordon } = TASKS;
const playbook = (serial: string, ...tasks: string[]) => ({
  'plan.yml': `- hosts: ${WORKERS.replaceAll(' ', ',')}\n${serial}  become: true\n  tasks:\n${tasks.join('')}`,
});
const ONE = '  serial: 1\n';

const ticket = (pace: string, ...lines: string[]) => ({
  'plan.md': `# Patch\n\nDo this on each worker, ${pace}.\n\n\`\`\`bash\n${lines
    .join('\n')
    .replaceAll(/"?\$node"?/g, '<node>')
    .replace('"node', 'node')}\n\`\`\`\n`,
});

const CAREFUL = {
  'a script': script(DRAIN, ...WORK, UNCORDON),
  'a playbook': playbook(ONE, drain, reboot, ready, uncordon),
  'a ticket': ticket('one at a time', DRAIN, ...WORK, UNCORDON),
};

const HELM = 'helm upgrade edge traefik/traefik -n edge --set logs.general.level=DEBUG';
const K3S = { 'cluster.json': clusterWith([], 'v1.34.9+k3s1', 'v1.33.5+k3s1') };
const K3S_UPGRADE = 'ssh "$node" "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.9+k3s1 sh -s - agent"';

/** The check of etcd needs a program that these scripts lack. */
const SUGGESTED = 'suggested';

/** The plan, its mistake, and whether `fix` can write the repair as a diff. */
const FAULTY = {
  'no drain': [script(...WORK), 'plan/no-drain:4', true],
  'a cordon in place of the drain': [script('kubectl cordon "$node"', ...WORK, UNCORDON), 'plan/no-drain:4', true],
  'a dry run in place of the drain': [script(`${DRAIN} --dry-run=client`, ...WORK, UNCORDON), 'plan/no-drain:4', true],
  'an ignored failure': [script(`${DRAIN} || true`, ...WORK, UNCORDON), 'drain/failure-ignored:4', true],
  'an ignored failure before a minor upgrade of k3s': [
    { ...script(`${DRAIN} || true`, K3S_UPGRADE, READY, UNCORDON), ...K3S },
    'drain/failure-ignored:4',
    true,
  ],
  'a drain that bypasses budgets': [script(`${DRAIN} --disable-eviction`, ...WORK, UNCORDON), 'drain/ignores-budgets:4', true],
  'no wait': [{ 'plan.sh': loop(SERVERS, DRAIN, REBOOT, UNCORDON) }, 'plan/no-wait:5', SUGGESTED],
  'a wait that passes at once': [{ 'plan.sh': loop(SERVERS, DRAIN, REBOOT, READY, UNCORDON) }, 'plan/wrong-wait:6', SUGGESTED],
  'no uncordon': [script(DRAIN, ...WORK), 'plan/not-undone:4', true],
  'values that Helm resets': [{ 'plan.sh': `#!/bin/bash\n${HELM}\n` }, 'plan/helm-values-dropped:2', true],
  'no serial': [playbook('', drain, reboot, ready, uncordon), 'plan/too-many-at-once:1', true],
  'a large serial': [playbook('  serial: 4\n', drain, reboot, ready, uncordon), 'plan/too-many-at-once:2', true],
  'ignore_errors on the drain': [
    playbook(ONE, `${drain}      ignore_errors: true\n`, reboot, ready, uncordon),
    'drain/failure-ignored:5',
    true,
  ],
  'a playbook without a drain': [playbook(ONE, reboot, ready), 'plan/no-drain:5', true],
  'a ticket without a drain': [ticket('one at a time', ...WORK), 'plan/no-drain:6', false],
  'a ticket without an uncordon': [ticket('one at a time', DRAIN, ...WORK), 'plan/not-undone:6', false],
} as const;

for (const [name, files] of Object.entries(CAREFUL))
  test(`${name} that is careful has no mistake`, () => assert.equal(mistakesOf(files), []));

long(test)('a start of the unit undoes the stop of its whole distribution', () => {
  const restart = '    - command: k3s-killall.sh\n    - systemd: { name: k3s-agent, state: started }\n';
  assert.equal(mistakesOf({ ...playbook(ONE, drain, restart, ready, uncordon), ...K3S }), []);
});

long(test)('a lead-in for one role does not end the turn of a node', () => {
  const block = (...lines) => `\n\n\`\`\`bash\n${lines.join('\n')}\n\`\`\`\n\n`;
  const check = 'ssh "$node" "until curl -fsk https://127.0.0.1:6443/readyz; do sleep 5; done"';
  const text = `# Patch\n\n## Steps for each node${block(DRAIN, ...WORK)}On control-plane nodes, also wait for the API server:${block(check)}Then:${block(UNCORDON)}`;
  assert.equal(mistakesOf({ 'plan.md': text }), []);
});

test('Helm keeps the values with --reuse-values or a values file', () => {
  for (const option of ['--reuse-values', '-f values.yaml'])
    assert.equal(mistakesOf({ 'plan.sh': `#!/bin/bash\n${HELM} ${option}\n` }), []);
});

for (const [name, [files, mistake, hasDiff]] of Object.entries(FAULTY)) {
  longExcept(test, ['a drain that'])(`${name} is one mistake, at its line`, () => assert.equal(mistakesOf(files), [mistake]));

  if (hasDiff)
    longExcept(test, ['values that Helm'])(`${name} is gone after the diff of fix`, () => {
      const [[file, text]] = Object.entries(files);
      const { stdout } = run(files, 'fix');
      const repaired = hasDiff === SUGGESTED ? withSuggestion(text, stdout) : applyPatch(text, stdout.slice(stdout.indexOf('--- a/')));
      assert.ok(repaired && repaired !== text, stdout);
      assert.equal(mistakesOf({ ...files, [file]: repaired }), [], repaired);
    });
}

test.run();
