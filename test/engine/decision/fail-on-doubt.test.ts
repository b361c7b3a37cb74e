import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { STARTER_FILES } from '../../../src/cli/init/starter-files.js';
import { planText } from '../../properties/verdicts/spellings.js';
import { app, drainable, drainCommand, filesOf, json, lintDrain, run } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: failOnDoubt');

const CLUSTER = filesOf([app('shop/web', [1, 2])]);
const STRICT = 'failOnDoubt: true\n';
const work = (command) => ({ action: 'run', node: 'worker-1', command });
const withPlan = (steps, config = STRICT) => ({ ...CLUSTER, 'plan.yaml': planText(steps), 'premortem.yaml': config });
const linesOf = ({ stdout }) => stdout.match(/- \{ rule: .*/g);
const accepting = (lines) => `${STRICT}ignores:\n${lines.join('\n')}\n`;

function outcomeOf(files, ...args) {
  const { status, verdict } = json(files, 'lint', ...args);
  return `${status} ${verdict.code}`;
}

long(test)('an unknown command fails with the setting or the option, and no severity hides it', () => {
  const steps = [work('./prepare.sh')];
  assert.is(outcomeOf(withPlan(steps, 'failOn: error')), '0 incomplete');
  assert.is(outcomeOf(withPlan(steps, 'failOn: error'), '--fail-on-doubt'), '1 incomplete');
  for (const more of ['', 'disable: [input/plan]', 'severity: { input/plan: info }'])
    assert.is(outcomeOf(withPlan(steps, STRICT + more)), '1 incomplete');
  assert.is(outcomeOf(withPlan([{ ...steps[0], affects: {} }])), '0 no-impact-predicted');
});

long(test)('routine work on a drained node needs a gate only before the next node', () => {
  const [drain, reboot, uncordon] = ['drain', 'reboot', 'uncordon'].map((action) => ({ action, node: 'worker-1' }));
  const upgrade = work('apt-get -y upgrade');
  const next = [drain, uncordon].map((step) => ({ ...step, node: 'worker-3' }));
  assert.is(outcomeOf(withPlan([drain, upgrade, { ...reboot, gate: 'node-ready' }, uncordon, ...next])), '0 no-impact-predicted');
  assert.is(outcomeOf(withPlan([drain, upgrade, reboot, uncordon, ...next])), '1 incomplete');
  assert.is(outcomeOf(withPlan([drain, upgrade, reboot, uncordon])), '0 no-impact-predicted');
});

long(test)('a wait in a script counts as the gate, unless it passes before the node is down', () => {
  const before = ['set -e', drainCommand('worker-1'), 'ssh worker-1 apt-get -y upgrade', 'ssh worker-1 reboot'];
  const after = [
    'kubectl wait --for=condition=Ready node/worker-1 --timeout=20m',
    'kubectl uncordon worker-1',
    drainCommand('worker-3'),
    'kubectl uncordon worker-3',
  ];
  const lint = (...pause) => run({ ...CLUSTER, 'run.sh': [...before, ...pause, ...after].join('\n') }, 'lint', 'run.sh', '--fail-on-doubt');
  assert.equal([lint('sleep 60').status, lint().status], [0, 1]);
  assert.match(lint().stdout, 'new boot ID');
});

long(test)('each printed line accepts one command, until that command changes', () => {
  const spellings = [
    (commands) => [{ 'plan.yaml': planText(commands.map(work)) }, []],
    (commands) => [{ 'run.sh': commands.map((command) => `ssh worker-1 ${command}\n`).join('') }, ['run.sh']],
    (commands) => [{}, commands.flatMap((command) => ['--run', `ssh worker-1 ${command}`])],
  ];
  for (const spell of spellings) {
    function lint(config, commands = ['./tool.sh a', './tool.sh b']) {
      const [files, args] = spell(commands);
      return run({ ...CLUSTER, ...files, 'premortem.yaml': config }, 'lint', ...args);
    }
    const lines = linesOf(lint(STRICT));
    assert.is(lines.length, 2);
    assert.equal(linesOf(lint(accepting([lines[0]]))), [lines[1]]);
    assert.is(lint(accepting(lines)).status, 0);
    assert.is(lint(accepting(lines), ['./tool.sh a', './tool.sh c']).status, 1);
  }
});

long(test)('a doubt about the cluster fails only the plans that reach it, and one line accepts it in every command', () => {
  const files = filesOf([app('shop/web', [1, 2], { spec: { schedulerName: 'volcano' } })], { failOnDoubt: true });
  assert.is(lintDrain(files, 'worker-3', '--run', drainCommand('worker-4')).status, 0);
  assert.is(lintDrain(files, 'worker-1', '--tolerate', 'shop/web=any').status, 0);
  const failed = run(files, 'lint', '--run', drainCommand('worker-1'));
  assert.equal([failed.status, drainable(files, 'worker-1').status], [1, 1]);
  const accepted = { ...files, 'premortem.yaml': accepting(linesOf(failed)) };
  for (const { status } of [lintDrain(accepted, 'worker-2'), drainable(accepted, 'worker-1'), run(accepted, 'waves')]) assert.is(status, 0);
});

const inFolder = (folder, files) => Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
const diff = (base, head, ...args) => run({ ...inFolder('base', base), ...inFolder('head', head) }, 'diff', 'base', 'head', ...args);

test('diff fails on a new doubt, also if the same change turns the setting off', () => {
  const before = [{ action: 'wait', duration: '1m' }];
  const after = [...before, work('./prepare.sh')];
  const lenient = 'failOn: error';
  assert.is(diff(withPlan(before, lenient), withPlan(after, lenient)).status, 0);
  assert.is(diff(withPlan(before, lenient), withPlan(after, lenient), '--fail-on-doubt').status, 1);
  const failed = diff(withPlan(before), withPlan(after, lenient));
  assert.is(failed.status, 1);
  assert.is(diff(withPlan(before), withPlan(after, accepting(linesOf(failed)))).status, 0);
});

long(test)('diff fails on a manifest that was not judged, but not on a new image or a README', () => {
  function repository(spec, config = STRICT) {
    const [{ status: _, ...deployment }] = app('shop/web', [1, 2], { spec });
    return { 'web.yaml': JSON.stringify(deployment), 'README.md': JSON.stringify(spec), 'premortem.yaml': config };
  }
  const image = (tag) => ({ containers: [{ name: 'main', image: `app:${tag}` }] });
  const selector = { nodeSelector: { disk: 'ssd' } };
  assert.is(diff(repository(image(1)), repository(image(2))).status, 0);
  assert.is(diff(repository({}, '{}'), repository(selector, '{}')).status, 0);
  const failed = diff(repository({}), repository(selector), '-f', 'markdown');
  assert.is(failed.status, 1);
  assert.is(diff(repository({}), repository(selector, accepting(linesOf(failed)))).status, 0);
});

test('init sets no threshold, and declares no mode', () => {
  const texts = STARTER_FILES.map(({ text }) => text).join('');
  assert.not.match(texts, /^failOn/m);
  assert.not.match(texts, 'mode:');
});

test.run();
