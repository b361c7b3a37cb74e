/** `premortem gate` as a line of a runbook. */
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { describeStepEffect } from '../../../src/report/sections/plan-summary.js';
import { cluster, runbook, stepsOf } from '../../input/runbooks/helpers.js';

const test = suite('gate: in runbooks');

const id = 'outage/etcd-no-quorum';
const { rules } = loadRules([
  { id, file: 'rule.yaml', text: readFileSync(new URL(`../../../rules/${id}/rule.yaml`, import.meta.url), 'utf8') },
]);
const lintRunbook = (file: string, text: string) => check([runbook(file, text), cluster], rules, { changes: false, runs: 6 }).report;

const loop = (line: string) => `#!/bin/bash
premortem collect -o before.json
for node in cp-1 cp-2 cp-3; do
  ${line}
  ssh "$node" sudo reboot
done
`;
const GATE = 'premortem gate "$node" --since before.json --wait 15m';
const errorsOf = (file: string, text: string) =>
  lintRunbook(file, text)
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ rule }) => rule);

test('it is a gate with its settle time, and the loop stays one step', () => {
  const { steps, problems } = stepsOf('patch.sh', loop(`${GATE} || exit`));
  assert.equal(problems, []);
  assert.equal(
    [steps.length, steps[0].steps[0]],
    [1, { action: 'gate', gate: { command: GATE }, wait: '1m', deadlines: [{ after: '15m' }] }],
  );
});

test('it is not described as assumed, unlike another command', () => {
  const waits = (line: string) => describeStepEffect(lintRunbook('patch.sh', `#!/bin/bash\n${line} || exit\n`).timelines[0]!.steps[0]!);
  assert.is(waits('premortem gate --since before.json'), 'waits until premortem gate --since before.json passes, then 1m');
  assert.match(waits('premortem gate cp-1'), 'passes, which is assumed');
});

test('it holds the next reboot until the last one is over', () => {
  assert.equal(errorsOf('patch.sh', loop(`${GATE} || exit`)), []);
  assert.equal(errorsOf('patch.sh', loop(`until ${GATE}; do sleep 5; done`)), []);
});

test('it protects nothing if it cannot hold the script', () => {
  for (const line of [
    'premortem gate "$node" --since before.json || true',
    `${GATE} --current now.json || exit`,
    `${GATE} --settle 5s || exit`,
    'premortem gate "$node" || exit',
  ])
    assert.ok(errorsOf('patch.sh', loop(line)).includes('outage/etcd-no-quorum'), line);
});

test('the script and the playbook of the manual are understood', () => {
  const blocks = [
    ...readFileSync(new URL('../../../docs/guides/gate-another-tool.md', import.meta.url), 'utf8').matchAll(/```(?:sh|yaml)\n([^`]+)```/g),
  ].map(([, text]) => text!);
  const script = blocks.find((text) => text.startsWith('#!'))!;
  const playbook = blocks.find((text) => text.includes('delegate_to'))!;
  for (const [file, text] of [
    ['patch.sh', script],
    ['patch.yaml', playbook],
  ] as const) {
    const { summary, timelines } = lintRunbook(file, text);
    assert.equal([summary.error, timelines[0]!.coverage!.unrecognized], [0, []], file);
    assert.match(JSON.stringify(stepsOf(file, text).steps), /"action":"gate","gate":\{"command":"premortem gate/);
  }
});

test.run();
