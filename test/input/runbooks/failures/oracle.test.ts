import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun } from '../../../long.js';
import { requiresPrograms } from '../../../requires.js';
import { faultOf, playbook, shellRunbook } from './generate.js';
import { judge } from './oracle.js';

function compare(generate, count, regression) {
  assert.is(judge(generate(regression), faultOf(regression)).result, 'right');
  if (count === 0) return;
  const results = Array.from({ length: count }, (_, seed) => judge(generate(seed), faultOf(seed)).result);
  assert.is(results.indexOf('wrong'), -1, `seed ${results.indexOf('wrong')} is predicted wrongly`);
  assert.ok(results.filter((result) => result === 'right').length > count / 2);
}

requiresPrograms(test, 'bash', 'make')('predicts what Bash runs after a failure', () => compare(shellRunbook, isLongRun ? 40 : 10, 7025));
requiresPrograms(test, 'ansible-playbook')('predicts what Ansible runs after a failure', () => compare(playbook, isLongRun ? 2 : 0, 7005));

test.run();
