import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { verdictFields } from '../../../src/maintenance/gate/output/json.js';
import { inSeconds, obstaclesOf, timestamp } from '../../../src/maintenance/gate/output/phrases.js';
import { gateText } from '../../../src/maintenance/gate/output/text.js';
import { passes } from '../../../src/maintenance/gate/verdict.js';
import { at } from './cluster.js';
import { time } from './states.js';

const test = suite('gate: the verdict as text and JSON');

const SINCE = { node: undefined, commands: [], since: { file: 'before.json', time: time(0) } };
const NEXT = { node: 'a', commands: [], since: undefined };
const NO_WORSE = 'PASSED: nothing that was compared is worse than in before.json';
const place = (pointer: string) => ({ file: 'now.json', pointer });

const verdict = (fields = {}) => ({ time: time(10), differences: [], restarts: [], ...fields });
const difference = (outcome: string, check = 'workload', message = `${check} ${outcome}`) => ({ check, object: 'o', message, outcome });
const finding = (severity: string, message: string, fields = {}) => ({
  rule: 'r',
  severity,
  message,
  evidence: [{ place: place('/x') }, { place: place('/a') }],
  ...fields,
});
/** The errors block. */
const step = (findings = [], fields = {}, summary = {}) => ({
  report: { findings, summary },
  blocking: findings.filter(({ severity }) => severity === 'error'),
  decision: { result: findings.some(({ severity }) => severity === 'error') ? 'downtime' : 'safe', harms: [] },
  safeFrom: undefined,
  ...fields,
});
const proof = (pods: number, withVolumes = 0, needsVolumes = false) => ({ pods, withVolumes, needsVolumes });
const lines = (question: object, fields: object, look = {}) =>
  gateText(question, verdict(fields), { columns: 200, colour: false, ...look })
    .replace(/\n {2,4}(?!-? |After|Fix|To go|and \d)/g, ' ')
    .split('\n')
    .filter(Boolean);
const conclusion = (question: object, fields: object) => lines(question, fields).at(-1);

test('times are rounded up to seconds', () => {
  assert.equal([timestamp(time(1) - 999), inSeconds(1001)], [at(1), '2s']);
});

test('the gate passes only with a readable, recovered and settled cluster and a simulated step without errors', () => {
  const closed = [
    { unreadable: 'x' },
    { differences: [difference('listed'), difference('blocks')] },
    { settling: 1 },
    { step: undefined },
    { step: step([finding('error', 'e')]) },
  ];
  assert.equal(
    [{}, ...closed].map((fields) => passes(NEXT, verdict({ step: step(), ...fields }))),
    [true, false, false, false, false, false],
  );
  assert.equal(
    [SINCE, { ...SINCE, commands: ['reboot'] }].map((question) => passes(question, verdict())),
    [true, false],
  );
});

test('a closed gate gives each of its reasons', () => {
  const why = (question: object, fields: object) => conclusion(question, fields).replace('DO NOT CONTINUE: ', '');
  const faults = (...checks: string[]) => ({ differences: [...checks.map((check) => difference('blocks', check)), difference('listed')] });
  assert.is(why(SINCE, { unreadable: 'refused' }), 'the cluster could not be read');
  assert.is(
    why(SINCE, faults('node', 'alert')),
    'the cluster has not recovered to the state of before.json, and your own checks do not pass',
  );
  assert.is(why(NEXT, faults('node')), 'the cluster has a fault');
  assert.is(why(SINCE, faults('user-check', 'alert', 'read')), 'your own checks do not pass');
  assert.is(why(SINCE, { settling: 1, step: step() }), 'the cluster has not settled');
  const unsafe = (fields = {}) => ({ step: step([finding('error', 'e')], fields) });
  assert.is(why(NEXT, unsafe({ safeFrom: time(15) })), 'draining and rebooting a is not safe until 02:15:00 UTC (5m more)');
  assert.equal(
    [['x'], ['x', 'y']].map((commands) => why({ commands }, unsafe())),
    ['running the command is not safe now', 'running the commands is not safe now'],
  );
});

test('an open gate claims only what was checked', () => {
  assert.equal(lines(SINCE, {}), [NO_WORSE]);
  assert.equal(lines(SINCE, { ownChecks: ['2 commands'] }), ['Also checked 2 commands.', `${NO_WORSE}, and your own checks pass`]);
  const returned = (...counts: number[]) => new Map(counts.map((pods, index) => [`n${index}`, proof(pods)]));
  assert.is(
    conclusion(SINCE, { returned: returned(1, 0), unseen: ['x'] }),
    `${NO_WORSE} (n1 is unproven; not everything could be compared)`,
  );
  assert.is(conclusion(SINCE, { returned: returned(0, 0) }), `${NO_WORSE} (n0 and n1 are unproven)`);
  assert.is(
    conclusion(NEXT, { step: step([], { decision: { result: 'downtime', harms: [] } }) }),
    'PASSED: no error is predicted for draining and rebooting a',
  );
  const safe = 'PASSED: draining and rebooting a is safe';
  assert.is(conclusion(NEXT, { step: step([finding('info', 'i')], {}, { rules: { unknown: 0 } }) }), safe);
  assert.is(
    conclusion(NEXT, { step: step([finding('warning', 'w')], {}, { suppressed: 2, rules: { unknown: 3 } }) }),
    `${safe} (1 warning, 2 suppressed, 3 rules not checked; see --verbose)`,
  );
});

const DIFFERENCES = [
  difference('listed'),
  difference('blocks'),
  difference('rollout'),
  difference('accepted', 'event'),
  difference('recovered', 'event'),
  difference('controller-managed', 'object'),
];
const COMPARED = new Map([
  ['Pod', 3],
  ['Node', 2],
]);

test('each difference is in the section of its outcome, and excused changes and events are only counted', () => {
  assert.equal(lines(SINCE, { differences: DIFFERENCES, compared: COMPARED }).slice(0, -1), [
    'Waiting for the cluster:',
    '  - workload blocks',
    "    To go on anyway: --accept 'o'",
    'Changed since before.json:',
    '  - workload listed',
    'Not blocking:',
    '  - workload rollout [rollout]',
    'Accepted with --accept:',
    '  - event accepted',
    'Compared 5 objects of 2 kinds. Excused 4 differences; --verbose lists the rules.',
  ]);
  assert.equal(lines(SINCE, { compared: COMPARED }), ['Compared 5 objects of 2 kinds.', NO_WORSE]);
});

test('--verbose lists every excused difference, and with --since the rule of each', () => {
  const differences = DIFFERENCES.filter(({ outcome }) => ['listed', 'blocks', 'recovered'].includes(outcome));
  const excused = (question: object) => lines(question, { differences }, { verbose: true }).slice(5, -1);
  assert.equal(excused(SINCE), [
    'Not blocking:',
    '  - event recovered [recovered]',
    'Excused, because:',
    '  - recovered: it has not recurred for a while',
  ]);
  assert.equal(excused(NEXT), ['Not blocking (no --since to compare with):', '  - event recovered']);
  assert.is(lines(NEXT, { compared: COMPARED, step: step() }).length, 1);
});

test('a section shows six entries unless --verbose is given', () => {
  const unseen = (count: number, look = {}) => lines(SINCE, { unseen: Array(count).fill('x') }, look).slice(1, -1);
  assert.equal(
    [unseen(6).length, unseen(8).slice(5), unseen(8, { verbose: true }).length],
    [6, ['  - x', '  and 2 more; --verbose lists all'], 8],
  );
});

test('returned nodes are listed with the least proven first, and restarts of the settle time with the latest first', () => {
  const returned = new Map([
    ['a', proof(2, 1, true)],
    ['b', proof(3, 0, true)],
    ['c', proof(0, 1)],
    ['d', proof(1)],
  ]);
  const settleRestarts = [1, 2].map((minutes) => ({ time: time(minutes), cause: 'x' }));
  assert.equal(lines(SINCE, { returned, settleRestarts, step: step([], { awaitedPods: ['Pod p'] }) }).slice(0, -1), [
    'Returned nodes:',
    '  - c is unproven: no new pod has started there on the pod network',
    '  - b is proven by 3 pods, but not for volumes',
    '  - d is proven by 1 pod',
    '  - a is proven by 2 pods (1 with volumes)',
    'The settle time restarted:',
    '  - at 02:02:00 UTC: x',
    '  - at 02:01:00 UTC: x',
    'The drain will wait for pods that are starting:',
    '  - Pod p',
  ]);
});

const RESTARTS = [
  { what: 'reboot', node: 'a', time: time(4), isExact: true, place: place('/a') },
  { what: 'etcd', node: 'b', time: time(5), isExact: false, place: place('/b') },
];

test('a finding names the restarts that it rests on, and its fix only if waiting does not help', () => {
  const findings = [
    finding('error', 'e', { remediation: ' add\n a replica ' }),
    finding('warning', 'w', { remediation: 'x', evidence: [{ place: place('/b') }] }),
  ];
  assert.equal(lines(NEXT, { step: step(findings), restarts: RESTARTS }).slice(0, -1), [
    'The next step is not safe:',
    'error[r]: e',
    '  After: a rebooted at 02:04:00 UTC',
    '  Fix: add a replica',
    'Warnings about the next step:',
    'warning[r]: w',
    '  After: etcd restarted on b at an unknown time, assumed to be 02:05:00 UTC',
  ]);
  for (const fields of [
    { step: step(findings, { safeFrom: time(15) }) },
    { step: step(findings), differences: [difference('blocks')] },
    { step: step([finding('error', 'e')]) },
  ])
    assert.not.match(lines(NEXT, fields).join(), /Fix:|After:/);
  assert.not.match(lines(NEXT, { step: step(findings, { blocking: findings }) }).join(), 'Warnings');
});

test('in colour, only the lead of an entry is styled, and a failure differs from a pass', () => {
  const painted = (fields: object) => gateText(SINCE, verdict(fields), { columns: 40, colour: true });
  const styled = (fields: object) =>
    [...painted(fields).matchAll(/\x1b\[([\d;]+)m([^\x1b]+)\x1b/g)].map(([, style, text]) => [style, text]);
  assert.equal(styled({}), [['1', 'PASSED: ']]);
  assert.match(styled({ settling: 1000 }).at(-1).join(), /^(?!1,).*,DO NOT CONTINUE: $/);
  assert.is(painted({}).replace(/\x1b\[[\d;]+m/g, ''), gateText(SINCE, verdict(), { columns: 40, colour: false }));
});

test('the obstacles leave out a finding that only follows from another, unless nothing else blocks', () => {
  const findings = [finding('error', 'cause', { causeOf: [1] }), finding('error', 'outage')];
  const obstacles = (fields: object) => obstaclesOf(verdict(fields)).map(({ check, message }) => `${check}: ${message}`);
  assert.equal(obstacles({ unreadable: 'refused', step: step(findings), settling: 1500 }), [
    'read: refused',
    'next-step: outage',
    'settle: health must hold for another 2s',
  ]);
  assert.equal(obstacles({ step: step(findings, { blocking: [findings[0]] }) }), ['next-step: cause']);
});

test('JSON has each difference under its outcome, and times only where they are known', () => {
  const unsafe = step([finding('error', 'e'), finding('warning', 'w')], { safeFrom: time(15) });
  const returned = new Map([
    ['a', proof(0)],
    ['b', proof(2, 1)],
  ]);
  const fields = verdictFields({ ...SINCE, node: 'a' }, verdict({ differences: DIFFERENCES, step: unsafe, restarts: RESTARTS, returned }));
  const entry = (check: string, message: string) => ({ check, object: 'o', message });
  assert.equal(JSON.parse(JSON.stringify(fields)), {
    passed: false,
    node: 'a',
    checkedAt: at(10),
    since: at(0),
    recovered: false,
    safe: false,
    safeFrom: at(15),
    waitingFor: [
      { ...entry('workload', 'workload blocks'), accept: 'o' },
      { check: 'next-step', rule: 'r', message: 'e' },
    ],
    notBlocking: [
      { ...entry('workload', 'workload rollout'), excusedBy: 'rollout' },
      { ...entry('event', 'event accepted'), excusedBy: 'accepted' },
    ],
    changes: [entry('workload', 'workload listed')],
    excused: { rollout: 1, accepted: 1, recovered: 1, 'controller-managed': 1 },
    compared: {},
    notCompared: [],
    returned: [
      { node: 'a', proven: false, pods: 0, withVolumes: 0 },
      { node: 'b', proven: true, pods: 2, withVolumes: 1 },
    ],
    warnings: [{ rule: 'r', message: 'w' }],
    restarts: [
      { what: 'reboot', node: 'a', at: at(4) },
      { what: 'etcd', node: 'b' },
    ],
    settleRestarts: [],
    decision: { result: 'downtime', possible: false, harms: [] },
  });
  const answers = (question: object, own: object) =>
    [verdictFields(question, verdict(own))].flatMap(({ recovered, safe, safeFrom }) => [recovered, safe, safeFrom]);
  assert.equal(
    [answers(SINCE, {}), answers(NEXT, { step: step() })],
    [
      [true, undefined, undefined],
      [undefined, true, undefined],
    ],
  );
});

test.run();
