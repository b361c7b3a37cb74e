import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { playbookWith, scriptWith } from '../../../../src/kubernetes/procedure/waves/emit.js';
import { stepsOf } from '../helpers.js';

const SETTINGS = {
  cluster: 'shop',
  selection: ['cp-1', 'worker-1', 'worker-2'],
  commands: [],
  statements: [],
  localJobs: 1,
  workOptions: ['--reboot'],
  options: [],
  summary: 'reboot',
  usesSsh: true,
  precautions: [],
  order: [],
  manualSteps: 0,
};

for (const [file, emit] of Object.entries({ 'maintain.sh': scriptWith, 'maintain.yml': playbookWith }))
  test(`${file} stops at every failure`, () => {
    const { steps } = stepsOf(file, emit(SETTINGS), { withFailures: true });
    const text = JSON.stringify(steps);
    assert.equal([...new Set(text.match(/"(?:onFailure|continueAfter)":"[^"]*"/g))], ['"onFailure":"stop"'], text);
  });

test.run();
