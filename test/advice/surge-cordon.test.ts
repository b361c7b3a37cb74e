/** A surge is simulated with a cordon. Without that command, the new pod can start on the node that is about to be drained. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { drainCommand, filesOf, run } from '../engine/decision/cluster.js';
import { PROBE, SLEEP, server } from './patches/cluster.js';
import { long, longExcept } from '../long.js';

const test = suite('every printed surge cordons its nodes first');

const plan = (...steps) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } });
const RUNBOOKS = {
  'loop.sh': `#!/bin/bash\nfor node in worker-1 worker-2; do\n  ${drainCommand('"$node"')}\n  kubectl uncordon "$node"\ndone\n`,
  'both.sh': `#!/bin/bash\n${drainCommand('worker-1 worker-2')}\nkubectl uncordon worker-1 worker-2\n`,
  'play.yml': `- hosts: worker-1\n  tasks:\n${[drainCommand('worker-1'), 'kubectl uncordon worker-1']
    .map((command) => `    - ansible.builtin.command: ${command}\n      delegate_to: localhost\n`)
    .join('')}`,
  'notes.md': `# Drain\n\n\`\`\`sh\n${drainCommand('worker-1')}\nkubectl uncordon worker-1\n\`\`\`\n`,
  'surge.yaml': plan({ action: 'surge', pods: 'shop/web', node: 'worker-1' }, { action: 'uncordon', node: 'worker-1' }),
};

for (const [command, file, ...args] of [
  ['fix', 'loop.sh', '--mitigate'],
  ['fix', 'play.yml', '--mitigate'],
  ['fix', 'notes.md'],
  ['fix', 'surge.yaml', '--emit', 'shell'],
  ['simulate', 'surge.yaml', '--cards'],
])
  longExcept(test, ['simulate'])(`${command} ${file}`, () => {
    const files = { ...filesOf([server('shop/web', [1], { container: { ...PROBE, ...SLEEP } })]), [file]: RUNBOOKS[file] };
    const { stdout, stderr } = run(files, command, file, 'cluster.json', ...args);
    const verbs = stdout.match(/kubectl cordon|rollout restart/g) ?? [];
    assert.equal(verbs.slice(0, 2), ['kubectl cordon', 'rollout restart'], stdout + stderr);
  });

long(test)('a script that cannot be edited gets both steps in words, and no restart to paste', () => {
  const files = { ...filesOf([server('shop/web', [1], { container: { ...PROBE, ...SLEEP } })]), 'both.sh': RUNBOOKS['both.sh'] };
  const { stdout } = run(files, 'fix', 'both.sh', 'cluster.json', '--mitigate');
  assert.match(stdout, 'with a cordon and a rolling restart before the drain');
  assert.not.match(stdout, 'rollout restart');
});

test.run();
