/** What the report of a plan on an assumed cluster says, and what it leaves out. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ALL_WORKERS, DRAIN, lint, loop, NOT_READY, oneLine, READY, REBOOT, run, UNCORDON } from './helpers.js';
import { long, longExcept } from '../../long.js';

const test = suite('the report on an assumed cluster');

const onWorkers = (...body: string[]) => ({ 'plan.sh': loop(ALL_WORKERS, ...body) });
const SHORT_WAIT = READY.replace('20m', '30s');

const PLANS = {
  'plan/no-drain:4': onWorkers(REBOOT, NOT_READY, READY),
  'plan/not-undone:4': onWorkers(DRAIN, REBOOT, NOT_READY, READY),
  'drain/refused:4': onWorkers('kubectl drain "$node"', UNCORDON),
  'plan/deadline-too-short:7': onWorkers(DRAIN, REBOOT, NOT_READY, SHORT_WAIT, UNCORDON),
  'drain/timeout-too-short:4': onWorkers(DRAIN.replace('10m', '10s'), UNCORDON),
  'input/plan:4': onWorkers('ssh "$node" sudo /opt/patch.sh'),
};

for (const [item, files] of Object.entries(PLANS))
  longExcept(test, ['input/plan:4'])(`${item} is the only item, and names nothing that is made up`, () => {
    const { items, report } = lint(files);
    assert.equal(items, [item]);
    const texts = [run(files).stdout, run(files, '-f', 'github').stdout, JSON.stringify(report.findings)];
    for (const text of texts) assert.not.match(text, /assumed[-/]|192\.0\.2\.|<assumed/);
  });

test('one line states the assumption, and the last one gives the command for a snapshot', () => {
  const lines = run(PLANS['plan/no-drain:4']).stdout.trimEnd().split('\n');
  assert.is(lines[1], 'Assumed: a typical cluster of 3 control-plane nodes and 3 workers');
  assert.match(lines.at(-1), /workloads, budgets and versions.*`premortem collect -o snapshot\.json`/);
});

long(test)('the consequences are general, and have no duration', () => {
  const [{ mistake }] = lint({ 'plan.sh': loop('worker-1 worker-2', REBOOT) }).open;
  assert.match(mistake.harms.join(), 'regardless of their PodDisruptionBudgets');
  assert.not.match(mistake.harms.join(), /\d/);
});

test('a harm that is no mistake of the plan is left to a snapshot', () => {
  const { items, report } = lint({ 'plan.sh': 'kubectl -n shop scale deploy/web --replicas=0\n' });
  assert.equal([items, report.timelines[0].impacts], [[], []]);
});

test('a timeout below the default grace period is only a warning, because the pods are made up', () => {
  const { status, open } = lint(PLANS['drain/timeout-too-short:4']);
  assert.equal([status, open[0].severity], [1, 'warning']);
  assert.match(open[0].message, 'the default termination grace period');
});

test('a stop that leaves nodes cordoned does not count the remaining ones', () => {
  const plan = loop('w-1', DRAIN, REBOOT, NOT_READY, SHORT_WAIT, UNCORDON).replace('set -e', 'set -e; kubectl cordon w-1 w-2 w-3');
  const { items, open } = lint({ 'plan.sh': plan });
  assert.equal(items, ['plan/deadline-too-short:7']);
  assert.match(open[0].message, 'leave w-1, w-2 and w-3 cordoned');
  assert.match(open[0].mistake.harms.join(), /^the plan can stop half done$/);
});

long(test)('an unread wait is a question, which its answer settles and an ignore does not', () => {
  const wait = './wait-for-node.sh "$node"';
  const plan = (line: string) => ({ 'plan.sh': loop('cp-1 cp-2 cp-3', DRAIN, REBOOT, line, UNCORDON) });
  assert.match(oneLine(plan(wait)), /does this line wait until .* If it does not: - Two control-plane nodes can be down together/);
  assert.equal([lint(plan(wait)).status, lint(plan(wait), '--assume-cluster').status], [1, 1]);
  assert.equal(lint(plan(`${wait} # premortem: waits for the reboot and etcd`)).items, []);
  assert.is(lint({ ...plan(wait), 'premortem.yaml': 'ignores: [{ rule: input/plan, reason: known }]\n' }, '--assume-cluster').status, 1);
});

test('the command that answers a question has no assumed value or file', () => {
  const files = { 'plan.sh': 'kubectl cordon "$NODE" worker-1\nkubectl drain -l "$POOL" --ignore-daemonsets\n' };
  assert.not.match(oneLine(files), 'does not have what it acts on');
  assert.match(oneLine(files), /run: premortem lint (?:--no-mitigations )?plan\.sh --var POOL=VALUE (?!--var)/);
});

long(test)('annotations and SARIF point at the line of the mistake', () => {
  const files = { 'plan.sh': loop('cp-1 cp-2 cp-3', `${REBOOT} || true`, READY) };
  assert.match(run(files, '-f', 'github').stdout, /^::error file=plan\.sh,line=5,.*title=plan\/wrong-wait::/);
  const { results } = JSON.parse(run(files, '-f', 'sarif').stdout).runs[0];
  const places = results.map(({ locations: [{ physicalLocation: at }] }) => `${at.artifactLocation.uri}:${at.region.startLine}`);
  assert.equal(places, ['plan.sh:5']);
});

long(test)('a repair drains the destination of ssh, and not a variable that holds the command', () => {
  const [{ mistake }] = lint({ 'plan.sh': loop('worker-1 worker-2', 'cmd="sudo reboot"', 'ssh "$node" "$cmd"') }).open;
  assert.match(JSON.stringify(mistake.edits), String.raw`kubectl drain \"$node\"`);
});

test.run();
