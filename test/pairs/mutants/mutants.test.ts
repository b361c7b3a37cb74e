import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { LABELS } from '../public-mistakes.js';
import { mutantsOf } from './plant.js';
import { listedProcedures, ownerOf } from './procedures.js';
import { isNamed, outcomeOf } from './score.js';

/** The edited text of each mutant. The first file is the entry. */
function plant(files: Record<string, string>): Record<string, string> {
  const mutants = mutantsOf(Object.keys(files)[0], (file) => files[file]);
  return Object.fromEntries(mutants.map((mutant) => [mutant.mutation, Object.values(mutant.files).join('')]));
}

const SCRIPT = `set -e
patch() {
  kubectl drain "$1"
  ssh "$1" 'sudo reboot'
  until ssh "$1" uptime; do sleep 5; done
  kubectl uncordon "$1"
}
for node in $NODES; do patch "$node"; done
`;

test('a script gets four mistakes, also in a function', () => {
  const withoutUncordon = SCRIPT.replace('kubectl uncordon "$1"', 'true');
  assert.equal(plant({ 'a.sh': SCRIPT }), {
    'drain ignored': SCRIPT.replace('drain "$1"', '$& || true'),
    'uncordon removed': withoutUncordon,
    'uncordon moved': withoutUncordon.replace('drain "$1"', '$&\n  kubectl uncordon "$$1"'),
    'wait removed': SCRIPT.replace(/until.*/, 'true'),
  });
});

test('a handler that exits is removed with the failure', () => {
  const script = SCRIPT.replace('set -e', '').replace('kubectl drain "$1"', 'if ! $&; then exit 1; fi');
  assert.match(plant({ 'a.sh': script })['drain ignored'], '\n  kubectl drain "$1" || true\n');
});

for (const [reason, mutation, find, replacement] of [
  ['the failure stopped nothing', 'drain ignored', 'set -e', ''],
  ['the caller turns set -e off', 'drain ignored', 'patch "$node"', '$& || echo failed'],
  ['the pods are checked', 'drain ignored', '  ssh', '  kubectl get pods\n$&'],
  ['another script may uncordon', 'uncordon removed', '\n}', '\n  ./finish.sh\n}'],
  ['the work is unknown', 'uncordon moved', 'sudo reboot', 'inventory'],
  ['the work is only printed', 'uncordon moved', `ssh "$1" 'sudo`, `echo 'sudo`],
  ['there is one node', 'wait removed', /for node.*/, 'patch "$$1"'],
  ['a person confirms each node', 'wait removed', '\n}', '\n  read -p "Next?"\n}'],
  ['an unknown command may wait', 'wait removed', '\n}', '\n  healthcheck\n}'],
] as const)
  test(`no mutant has the ${mutation} if ${reason}`, () => {
    const mutants = plant({ 'a.sh': SCRIPT.replace(find, replacement) });
    assert.not(mutation in mutants);
    assert.ok(Object.keys(mutants).length > 0);
  });

const PLAYBOOK = '- hosts: workers\n  serial: 1\n  roles: [patch]\n';
const DRAIN = '- command: kubectl drain {{ inventory_hostname }}\n';
const REBOOT = '- ansible.builtin.reboot:\n    reboot_timeout: 600\n';
const UNCORDON = '- kubernetes.core.k8s_drain:\n    state: uncordon\n';
const NOOP = '- ansible.builtin.meta: noop\n';
const ROLE = { 'roles/patch/tasks/main.yml': DRAIN + REBOOT + UNCORDON };

test('a playbook gets its mistakes in its role, and the reboot module has no wait to remove', () => {
  assert.equal(plant({ 'a.yml': PLAYBOOK, ...ROLE }), {
    'serial removed': PLAYBOOK.replace('serial: 1', ''),
    'drain ignored': `${DRAIN}  ignore_errors: true\n${REBOOT}${UNCORDON}`,
    'uncordon removed': DRAIN + REBOOT + NOOP,
    'uncordon moved': DRAIN + UNCORDON + REBOOT + NOOP,
  });
});

test('a play for one host keeps serial', () => {
  const mutants = plant({ 'a.yml': PLAYBOOK.replace('workers', 'workers[0]'), ...ROLE });
  assert.equal(Object.keys(mutants), ['drain ignored', 'uncordon removed', 'uncordon moved']);
});

test('a runbook loses the sentences about its uncordon too, and needs the same node in both commands', () => {
  const start = '```\n$ kubectl drain <node>\n$ sudo reboot\n```\n';
  const runbook = `${start}\nBring it back:\n\n\`\`\`\n$ kubectl uncordon <node>\n\`\`\`\n\nAlways uncordon.\n`;
  const mutants = plant({ 'a.md': runbook });
  assert.is(mutants['uncordon removed'].trim(), start.trim());
  assert.match(mutants['uncordon moved'], 'drain <node>\n$ kubectl uncordon <node>\n$ sudo reboot');
  assert.equal(plant({ 'a.md': runbook.replace('uncordon <node>', 'uncordon other') }), {});
});

test('only a further mistake of the fitting kind names a mutant', () => {
  const report = (rule: string, mistake = {}) => outcomeOf(1, JSON.stringify({ findings: [{ rule, severity: 'error', mistake }] }));
  const clean = outcomeOf(0, '{ "findings": [] }');
  assert.ok(isNamed('uncordon removed', clean, report('plan/not-undone')));
  assert.not(isNamed('uncordon removed', clean, report('plan/no-wait')));
  assert.not(isNamed('uncordon removed', clean, report('plan/not-undone', { question: true })));
  assert.not(isNamed('uncordon removed', report('plan/not-undone'), report('plan/not-undone')));
});

test('each listed procedure has a new owner', () => {
  const listed = Object.values(listedProcedures()).flat();
  const owners = listed.map(({ repository }) => ownerOf(repository));
  assert.is(new Set(owners).difference(new Set(Object.keys(LABELS).map(ownerOf))).size, listed.length);
});

test.run();
