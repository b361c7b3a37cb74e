/** Every format has the same result for each of the five properties. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyResults, settledResults } from '../../src/advice/mistakes/properties.js';
import { propertyClause, propertySentences } from '../../src/engine/decision/properties.js';
import { PROPERTIES } from '../../src/model/procedure.js';
import { startEditor } from '../cli/lsp/client.js';
import { folderWith, premortem } from '../cli/premortem.js';

const test = suite('the results of the properties');

const HEAD = 'apiVersion: premortem.dev/v1alpha1';
const CLUSTER = `${HEAD}
kind: ClusterInventory
metadata: { name: prod }
spec: { kubernetesVersion: v1.34.3, controlPlane: { managed: true }, nodes: [{ name: w-1 }, { name: w-2 }] }
`;

/** The first step is on line 6. */
const plan = (name: string, ...steps: string[]) =>
  [
    HEAD,
    'kind: ChangePlan',
    `metadata: { name: ${name} }`,
    'spec:',
    '  steps:',
    ...steps.map((step, i) => `    - { id: s${i}, ${step} }`),
    '',
  ].join('\n');

const DRAIN = 'action: drain, node: w-1';
const REBOOT = 'action: reboot, node: w-1, gate: node-ready';
const UNCORDON = 'action: uncordon, node: w-1';
const INVALID = 'action: run, command: kubectl drain w-2 --ignore-daemonsets --timeout=300';

/** The unknown command has a credential that is spelled like a result. */
const MIXED = plan(
  'mixed',
  DRAIN,
  'action: run, command: ./tune.sh --password broken, node: w-1',
  REBOOT,
  UNCORDON,
  'action: reboot, node: w-2',
);
const MIXED_SENTENCES = [
  'Holds on every path: one at a time, checked before the next, put back.',
  'Broken: drained first (line 10).',
  'Undecided: in order (line 7).',
];

function inFolder<T>(files, use: (run: (...args: string[]) => string, folder: string) => T): T {
  const { folder, remove } = folderWith(files);
  try {
    return use((...args) => premortem(args, { cwd: folder, input: 'quit\n' }).stdout, folder);
  } finally {
    remove();
  }
}

const withCluster = (text: string) => ({ 'cluster.yaml': CLUSTER, 'plan.yaml': text });
const resultsIn = (json: string) =>
  JSON.parse(json).timelines.map(({ properties }) =>
    properties?.flatMap(({ property, result, location }) => (result === 'holds' ? [] : `${property} ${result} ${location.line}`)),
  );
const plainText = (output: string) => output.replaceAll(/<!---->|\\/g, '').replaceAll(/(?:<[^>]*>|\s)+/g, ' ');

test('JSON, the terminal, the pages for an approver and the review agree', () =>
  inFolder(withCluster(MIXED), (run, folder) => {
    const files = ['json', 'ticket', 'markdown', 'html'];
    const outputs = {
      pretty: run('lint', 'plan.yaml', '-f', 'pretty', ...files.flatMap((format) => ['-f', format, '-o', `${format}.out`])),
    };
    for (const format of files) outputs[format] = readFileSync(join(folder, `${format}.out`), 'utf8');
    const { json, ...texts } = {
      ...outputs,
      verbose: run('lint', 'plan.yaml', '--verbose'),
      review: run('review', '--plain', 'plan.yaml'),
    };
    assert.equal(resultsIn(json), [['drained-first broken 10', 'in-order undecided 7']]);
    const { properties } = JSON.parse(json).timelines[0];
    assert.equal(
      properties.map(({ property }) => property),
      PROPERTIES,
    );
    assert.equal([properties[0].location.file, properties[0].location.column > 1], ['plan.yaml', true]);
    for (const [format, text] of Object.entries(texts))
      for (const sentence of MIXED_SENTENCES) assert.ok(plainText(text).includes(sentence), `${format} lacks ${sentence}`);
  }));

test('the editor has the same sentences, and they follow an edit', async () => {
  const { folder, remove } = folderWith(withCluster(MIXED));
  const editor = await startEditor(folder);
  try {
    await editor.type('plan.yaml', MIXED);
    assert.equal(await editor.lenses('plan.yaml'), MIXED_SENTENCES);
    await editor.type('plan.yaml', plan('sound', DRAIN, REBOOT, UNCORDON));
    assert.equal(await editor.lenses('plan.yaml'), [
      'Holds on every path: drained first, one at a time, checked before the next, put back, in order.',
    ]);
  } finally {
    editor.server.kill();
    remove();
  }
});

test('the comment on a pull request has them for a plan that it edits', () => {
  const side = (name: string, text: string) => ({ [`${name}/cluster.yaml`]: CLUSTER, [`${name}/plan.yaml`]: text });
  inFolder({ ...side('old', plan('mixed', DRAIN, UNCORDON)), ...side('new', MIXED) }, (run) => {
    const comment = plainText(run('diff', 'old', 'new', '-f', 'markdown'));
    for (const sentence of MIXED_SENTENCES) assert.ok(comment.includes(`plan.yaml: ${sentence}`), comment);
  });
});

test('a command that cannot work breaks "in order" of its own plan, and a plan that takes no node has no results', () => {
  const plans = [plan('invalid', INVALID), plan('idle', 'action: wait, duration: 1m'), plan('sound', DRAIN, UNCORDON)];
  inFolder(withCluster(plans.join('---\n')), (run) => {
    const json = run('lint', 'plan.yaml', '-f', 'json');
    const byPlan = Object.fromEntries(
      JSON.parse(json).timelines.map((one, i) => [one.plan, [one.properties.length, ...resultsIn(json)[i]]]),
    );
    assert.equal(byPlan, { invalid: [5, 'in-order broken 6'], idle: [0], sound: [5] });
  });
});

test('they are the same if threads simulate the plans', () => {
  const plans = ['a', 'b', 'c', 'd'].map((name) => plan(name, 'action: reboot, node: w-2'));
  inFolder(withCluster(plans.join('---\n')), (run) => {
    const expected = [6, 13, 20, 27].map((line) => [`drained-first broken ${line}`]);
    assert.equal(resultsIn(run('lint', 'plan.yaml', '-f', 'json')), expected);
  });
});

test('a drill and the commands of --run have none', () =>
  inFolder({ 'cluster.yaml': CLUSTER }, (run) => {
    assert.equal(resultsIn(run('lint', 'cluster.yaml', '--run', 'kubectl drain w-1', '-f', 'json')), [undefined]);
    const drill = plan('drill', DRAIN, UNCORDON).replace('ChangePlan', 'Drill').replaceAll('node: w-1', 'nodes: { role: worker }');
    inFolder(withCluster(drill), (other) => assert.equal(resultsIn(other('lint', 'plan.yaml', '-f', 'json')), [undefined]));
  }));

test('without a cluster, the verdict names the line that leaves a property undecided', () => {
  const script = 'set -e\nkubectl drain w-1 --ignore-daemonsets\nssh w-1 ./tune.sh\nkubectl uncordon w-1\n';
  inFolder({ 'patch.sh': script }, (run) => {
    const json = run('lint', 'patch.sh', '-f', 'json');
    assert.ok(resultsIn(json)[0].includes('in-order undecided 3'));
    assert.match(JSON.parse(json).verdict.reasons[0], /line 3 leaves .*"in order" undecided/);
  });
});

const at = (line: number) => ({ file: 'plan.yaml', pointer: `/0/spec/steps/${line}` });
const PAIR = { plan: { name: 'p', at: { file: 'plan.yaml', pointer: '/0' } }, inventory: { name: 'prod' } };
const mistake = (rule: string, line: number, more = {}) => ({
  rule,
  plan: 'p',
  evidence: [{ place: at(line) }],
  mistake: { key: `${rule} ${line}`, place: at(line), ...more },
});
const brief = (results) => results.flatMap(({ property, result, place }) => (place ? `${property} ${result} ${place.pointer.at(-1)}` : []));

test('an accepted mistake still breaks its property, and one that the report drops leaves it undecided', () => {
  const [noDrain, wrongOrder] = [mistake('plan/no-drain', 1), mistake('plan/wrong-order', 2)];
  const results = propertyResults(PAIR, {}, [], [noDrain, wrongOrder]);
  assert.equal(brief(results), ['drained-first broken 1', 'in-order broken 2']);
  assert.equal(brief(settledResults(PAIR, results, [], [wrongOrder])), ['drained-first undecided 1', 'in-order broken 2']);
  assert.equal(brief(settledResults(PAIR, results, [mistake('plan/no-drain', 3)], [])), ['drained-first broken 3', 'in-order undecided 2']);
});

test('a question leaves undecided what its answer can break, until it is accepted without an answer', () => {
  const question = mistake('input/plan', 2, { isQuestion: true });
  const noWait = mistake('plan/no-wait', 1, { question: question.mistake.key });
  const results = propertyResults(PAIR, {}, [{ ...noWait, unread: at(2) }], [question, noWait]);
  assert.equal(brief(results), ['checked-before-next undecided 2']);
  assert.equal(brief(settledResults(PAIR, results, [noWait], [question])), ['checked-before-next broken 1']);
  const reboot = { rule: 'input/plan', mistake: { isAboutReboot: true }, unread: at(2) };
  assert.equal(brief(propertyResults(PAIR, { takesNoNode: true }, [reboot], [question])), [
    'drained-first undecided 2',
    'one-at-a-time undecided 2',
    'checked-before-next undecided 2',
  ]);
});

/** A negative line breaks its property, and 0 lets it hold. */
const handMade = (...lines: number[]) => ({
  properties: lines.map((line, i) => ({
    property: PROPERTIES[i],
    result: line === 0 ? 'holds' : line < 0 ? 'broken' : 'undecided',
    position: `line ${Math.abs(line)}`,
  })),
});

const BACK = 'sleep 90; kubectl --context prod wait --for=condition=Ready node/w-1 --timeout=10m';
const withDrain = (drain: string) => ({
  'plan.sh': `set -e\n${drain} --ignore-daemonsets\nssh w-1 sudo reboot || true\n${BACK}\nkubectl --context prod uncordon w-1\n`,
});

test('a drain of some pods proves no drain', () =>
  inFolder(withDrain('kubectl --context prod drain w-1 --pod-selector app=web'), (run) => {
    assert.equal(resultsIn(run('lint', 'plan.sh', '--assume-cluster', '-f', 'json')), [['drained-first undecided 2']]);
  }));

test('a drain in another context proves nothing, and is a question without a cluster', () =>
  inFolder(withDrain('kubectl --context staging drain w-1'), (run, folder) => {
    assert.equal(resultsIn(run('lint', 'plan.sh', '--assume-cluster', '-f', 'json')), [PROPERTIES.map((one) => `${one} undecided 4`)]);
    assert.is(premortem(['lint', 'plan.sh', '--assume-cluster'], { cwd: folder }).status, 1);
  }));

test('a loop that always drains its first argument fails without a cluster', () => {
  const body = ['kubectl drain "$1" --ignore-daemonsets', 'ssh "$n" sudo reboot || true', 'sleep 90'];
  const back = ['kubectl wait --for=condition=Ready "node/$n" --timeout=10m', 'kubectl uncordon "$n"'];
  inFolder({ 'plan.sh': ['set -e', 'for n in "$@"; do', ...body, ...back, 'done', ''].join('\n') }, (_, folder) => {
    assert.is(premortem(['lint', 'plan.sh', '--assume-cluster'], { cwd: folder }).status, 1);
  });
});

test('the words claim nothing that was not decided', () => {
  const all = [{}, handMade(), handMade(0, 0, 0, 0, 0), handMade(-4, 0, 9, 0, 9), handMade(2, 2, 2, 2, 2)];
  assert.equal(all.map(propertyClause), [
    'the properties of the procedure were not checked',
    'no step is known to take a node out of service',
    'all 5 properties hold on every path',
    '2 of 5 properties hold, but line 4 breaks "drained first" and line 9 leaves "checked before the next" and "in order" undecided',
    'line 2 leaves all properties undecided',
  ]);
  assert.equal([propertySentences({}), propertySentences(handMade())], [[], []]);
  assert.equal(propertySentences(handMade(-4, 9, -7, 0, 9)), [
    'Holds on every path: put back.',
    'Broken: drained first (line 4); checked before the next (line 7).',
    'Undecided: one at a time, in order (line 9).',
  ]);
});

test.run();
