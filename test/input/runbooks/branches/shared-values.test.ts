/** An acceptance of work that gets an unknown value ends if other calls then share that value. Bash shows which calls share one. */
import { execFileSync } from 'node:child_process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith } from '../../../cli/premortem.js';
import { pairsOf } from '../../../long.js';
import { requiresPrograms } from '../../../requires.js';
import { entriesFor, planOf, script, statusWith } from './plans.js';

const RANDOM = 'openssl rand -hex 16';

/** How the value is made, and how it reaches the unknown program. */
const CARRIERS = {
  'an argument': [`KEY=$(${RANDOM})`, 'keyring-load "$node" "$KEY"'],
  'a derived value': [`KEY=$(${RANDOM}); LINE="secret: $KEY"`, 'keyring-load "$node" "$LINE"'],
  'the environment': [`export SEED=$(${RANDOM})`, 'keyring-load "$node"'],
  'a pipe': [`KEY=$(${RANDOM})`, 'echo "$KEY" | keyring-load "$node"'],
  'a here-string': [`KEY=$(${RANDOM})`, 'keyring-load "$node" <<<"$KEY"'],
  'a file as input': [`${RANDOM} >seed.txt`, 'keyring-load "$node" <seed.txt'],
  'a file as an argument': [`${RANDOM} >seed.txt`, 'keyring-load "$node" seed.txt'],
  'a file in a flag': [`${RANDOM} >seed.txt`, 'keyring-load "$node" --from=seed.txt'],
};

const inLoops = (before, outer, inner) => [
  ...before,
  'for node in worker-1 worker-2; do',
  ...outer,
  'for pass in 1 2; do',
  ...inner,
  'done',
  'done',
];
const inFunction = (before, inside) => ['load() {', 'node=$1', ...inside, '}', ...before, 'load worker-1', 'load worker-2'];

/** The scripts of one family run the same commands, and differ in where they make the value. */
const FAMILIES = {
  loops: (make, use) => [
    inLoops([make], [], [use]),
    inLoops([make, 'echo started'], ['echo "$node"'], [use]),
    inLoops([], [make], [use]),
    inLoops([], ['echo "$node"', make], ['echo "$pass"', use]),
    inLoops([], [], [make, use]),
  ],
  'a function': (make, use) => [inFunction([make], [use]), inFunction([make, 'echo started'], [use]), inFunction([], [make, use])],
  'repeated lines': (make, use) => [
    [make, 'node=worker-1', use, 'node=worker-2', use],
    ['node=worker-1', make, use, 'echo next', 'node=worker-2', use],
    ['node=worker-1', make, use, 'node=worker-2', make, use],
  ],
};

const STAND_INS = `
openssl() { echo >>calls; echo "value-$(wc -l <calls)"; }
keyring-load() { { echo "$* \${SEED-}"; cat; [[ $* != *seed.txt ]] || cat seed.txt; } | grep -o 'value-[0-9]*' >>received; }
`;

function valuesInBash(text) {
  const { folder, remove } = folderWith({});
  try {
    return execFileSync('bash', ['-c', `${STAND_INS}{\n${text}} >/dev/null\ncat received`], { cwd: folder, encoding: 'utf8', input: '' });
  } finally {
    remove();
  }
}

for (const [[carrier, [make, use]], [family, scriptsOf]] of pairsOf(Object.entries(CARRIERS), Object.entries(FAMILIES)))
  requiresPrograms(test, 'bash')(`an entry for ${carrier} in ${family} holds only while the same calls share a value`, () => {
    const texts = scriptsOf(make, use).map((lines) => script(...lines));
    const values = texts.map(valuesInBash);
    assert.ok(new Set(values).size > 1);
    for (const [index, reviewed] of texts.entries()) {
      const entries = entriesFor(planOf(reviewed));
      const statuses = texts.map((text) => statusWith(entries, text));
      const expected = values.map((received) => Number(received !== values[index]));
      assert.equal(statuses, expected, reviewed);
    }
  });

test('an entry for a value that is made for each node also covers a run for one node', () => {
  const [make, use] = CARRIERS['an argument'];
  const forNodes = (nodes) => script(`for node in ${nodes}; do`, make, use, 'done');
  assert.is(statusWith(entriesFor(planOf(forNodes('worker-1 worker-2'))), forNodes('worker-2')), 0);
});

const playbook = (option, use) => `- hosts: worker-1,worker-2
  tasks:
    - { command: ${RANDOM}, register: seed${option} }
    - ${use}
`;
const TASKS = {
  'an argument': 'command: keyring-load {{ seed.stdout }}',
  'the environment': '{ command: keyring-load, environment: { SEED: "{{ seed.stdout }}" } }',
  'a template': 'template: { src: seed.j2, dest: /etc/kubernetes/pki/seed.yaml }',
};

for (const [carrier, task] of Object.entries(TASKS))
  test(`an entry for a task with a registered value in ${carrier} ends without run_once`, () => {
    const files = { 'seed.j2': 'seed: {{ seed.stdout }}\n' };
    const reviewed = playbook(', run_once: true', task);
    const entries = entriesFor(planOf(reviewed, [], 'plan.yml', files));
    const statuses = [reviewed, playbook('', task)].map((text) => statusWith(entries, text, 'plan.yml', files));
    assert.equal(statuses, [0, 1]);
  });

test.run();
