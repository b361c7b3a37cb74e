/** Text files that lie in the folder of a gate. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { snapshot, workersOnly } from './cluster.js';

const test = suite('gate: stray files');

function statusWith(name: string, text: string, ...args: string[]) {
  const { folder, remove } = folderWith({ 'a.json': JSON.stringify(snapshot(workersOnly(), 0)), [name]: text });
  try {
    return premortem(['gate', 'worker-3', '--since', 'a.json', '--current', 'a.json', ...args], { cwd: folder }).status;
  } finally {
    remove();
  }
}

const REPORT =
  'Changed since a.json:\n  - ConfigMap a/b changed premortem.dev/references\n\nCompared 4 objects. Excused: a: b\nDO NOT CONTINUE\n';
const EXCERPT = 'error: a: b\n  1 | apiVersion: premortem.dev/v1alpha1\n  2 | kind: ChangePlan\n';

test('a saved report that nobody named is skipped', () => {
  assert.equal([statusWith('gate.txt', REPORT), statusWith('lint.txt', EXCERPT)], [0, 0]);
});

test('a text file that is named, or that declares an input, must be valid', () => {
  assert.is(statusWith('gate.txt', REPORT, '--inventory', 'gate.txt'), 2);
  assert.is(statusWith('facts.txt', 'apiVersion: premortem.dev/v1alpha1\nkind: Inventory\nnodes: [\n'), 2);
});

test.run();
