/** An entry ends when its step moves across a drain, a stop or a wait. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DRAIN, type Files, lint, loop, PAUSE, READY, REBOOT, run, UNCORDON } from '../advice/mistakes/cluster.js';
import { long } from '../long.js';

const test = suite('the position of accepted work');

const OPTIONS = ['--no-mitigations', '--fail-on', 'review-first'];

function accepting(files: Files, edit = (entry: object): object => entry): Files {
  const entries = lint(files, ...OPTIONS).findings.flatMap(({ accept = [] }) => accept);
  assert.ok(entries.some(({ position }) => position));
  return { 'premortem.yaml': JSON.stringify({ ignores: entries.map((entry) => edit({ ...entry, reason: 'agreed' })) }) };
}

function outcome(files: Files, config: Files): [number, string | undefined] {
  const { status, stdout } = run({ ...files, ...config }, 'lint', ...OPTIONS);
  return [status, /moved across a \w+|a wait before the step is gone/.exec(stdout.replaceAll(/\s+(?:# )?/g, ' '))?.[0]];
}

const WORK = './switch-traffic.sh';
const STEPS = [DRAIN, REBOOT, PAUSE, READY, UNCORDON];
const at = (index: number, nodes = 'w-3 w-4', steps = STEPS) => ({ 'p.sh': loop(nodes, ...steps.toSpliced(index, 0, WORK)) });

for (const [from, to, kind] of [
  [0, 1, 'drain'],
  [1, 2, 'stop'],
  [4, 1, 'stop'],
  [4, 3, 'wait'],
  [3, 4, 'wait'],
] as const)
  test(`a move from line ${from} to line ${to} of the loop crosses a ${kind}`, () => {
    const config = accepting(at(from));
    assert.equal(outcome(at(from), config), [0, undefined]);
    assert.equal(outcome(at(to), config), [1, `moved across a ${kind}`]);
  });

test('the entry that the report prints can be pasted', () => {
  const entries = run(at(4), 'lint', '--verbose').stdout.match(/^ *- \{ rule.*\n/gm)!;
  assert.match(entries.join(''), /position: '[^']*,/);
  assert.equal(outcome(at(4), { 'premortem.yaml': `ignores:\n${entries.join('').replaceAll('REASON', 'agreed')}` }), [0, undefined]);
});

long(test)('the entry survives comments, harmless lines, other nodes and a further wait', () => {
  const config = accepting(at(4));
  for (const files of [
    at(5),
    at(4, 'w-4'),
    at(4, 'w-2 w-3 w-4'),
    at(6, 'w-3 w-4', ['# A comment', 'ssh "$node" tar czf /var/backups/etc.tgz /etc', ...STEPS]),
    at(5, 'w-3 w-4', STEPS.toSpliced(4, 0, 'sleep 30')),
  ])
    assert.equal(outcome(files, config), [0, undefined], files['p.sh']);
});

test('a switch of a selector may not move before its rollout is complete, or lose that wait', () => {
  const lines = ['set -e', 'kubectl -n shop rollout restart deploy/web', 'kubectl -n shop rollout status deploy/web'];
  const select = 'kubectl -n shop set selector service web app=web --resource-version=41';
  const script = (...all: string[]) => ({ 'p.sh': all.join('\n') });
  const config = accepting(script(...lines, select));
  assert.equal(outcome(script(...lines.toSpliced(2, 0, select)), config), [1, 'moved across a wait']);
  assert.equal(outcome(script(...lines.slice(0, 2), select), config), [1, 'a wait before the step is gone']);
});

test('the second call of a function counts too', () => {
  const hooked = (index: number) => ({
    'p.sh': loop('w-4', 'hook pre', ...STEPS.toSpliced(index, 0, 'hook post')).replace('for ', 'hook() { ./hook.sh "$1"; }\nfor '),
  });
  assert.equal(outcome(hooked(1), accepting(hooked(4))), [1, 'moved across a stop']);
});

test('a task that is no step has a position, whatever its name', () => {
  const tasks = ['command: kubectl drain w-4 --ignore-daemonsets', 'reboot: {}', 'command: kubectl uncordon w-4'];
  const play = (index: number, name: string) => ({
    'p.yml': `- hosts: w-4\n  tasks:\n${tasks
      .toSpliced(index, 0, `name: ${name}\n      acme.cmdb.host: { state: patched }`)
      .map((task) => `    - ${task}\n`)
      .join('')}`,
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': 'w-4\n',
  });
  const config = accepting(play(3, 'Report'));
  assert.equal(outcome(play(3, 'Tell the CMDB'), config), [0, undefined]);
  assert.equal(outcome(play(0, 'Report'), config), [1, 'moved across a drain']);
});

test('an entry without a position is not bound to one', () => {
  const config = accepting(at(4), (entry) => ({ ...entry, position: undefined }));
  assert.equal(outcome(at(1), config), [0, undefined]);
});

test.run();
