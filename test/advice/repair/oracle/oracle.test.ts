import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun, long } from '../../../long.js';
import { requiresPrograms } from '../../../requires.js';
import { playbook, script } from './generate.js';
import { judge } from './oracle.js';

function compare(generate, count) {
  const results = Array.from({ length: count }, (_, seed) => judge(generate(seed + 1)));
  for (const { faults, text } of results) assert.equal(faults, [], text);
  assert.ok(results.filter(({ isEdited }) => isEdited).length > count / 2);
}

requiresPrograms(
  test,
  'bash',
  'shellcheck',
)('Bash runs a repaired script as the original, and safely', () => compare(script, isLongRun ? 16 : 4));
long(requiresPrograms(test, 'ansible-playbook'))('Ansible runs a repaired playbook as the original, and safely', () =>
  compare(playbook, 1),
);

test.run();
