import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { premortem, root } from '../cli/premortem.js';
import { readProjectFile } from './frozen.js';

const test = suite('a released project');

test('the command line accepts a stored plan, inventory, configuration and baseline', () => {
  const cwd = join(root, 'test/released/master-reboot');
  const { status, stdout } = premortem(['lint', '-f', 'json'], { cwd });
  const stored = JSON.parse(readProjectFile('test/released/master-reboot/premortem-baseline.json'));
  assert.is(status, 0);
  assert.is(JSON.parse(stdout).summary.suppressed, stored.findings.length);
});

test.run();
