import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Workload } from '../workloads.js';
import { judgePatch, type Way } from './judge.js';

const test = suite('lab: the judge of a patch');

const WEB: Workload = {
  name: 'web',
  kind: 'Deployment',
  replicas: 1,
  onDrainedNode: 1,
  strategy: 'Recreate',
  probe: { periodSeconds: 2, initialDelaySeconds: 0 },
  startSeconds: 1,
  stopSeconds: 0,
  policy: 'Cluster',
};
const OUTAGE = { target: 'shop/web', result: 'downtime', kind: 'service-unreachable' };
const RACE = { kind: 'no-prestop-sleep', workloads: ['shop/web'] };

function judged({ failed = 0, lost = 0, harms = [], notes = [], text = 'shop/web.', way = 'script', workload = WEB }) {
  const { mention, faults } = judgePatch(workload, { failed, lost }, way as Way, {
    json: { waves: [{ harms }], possible: [], notes },
    text,
  });
  return [mention, ...faults];
}

test('any failed request of a workload that the text does not name is a fault', () => {
  assert.equal(judged({}), ['not named']);
  assert.equal(judged({ failed: 1 }), ['not named', 'lost a request, and was not named']);
  assert.equal(judged({ failed: 1, harms: [OUTAGE], text: 'shop/web2' }), ['not named', 'lost a request, and was not named']);
});

test('the note on preStop sleeps excuses only the race', () => {
  assert.equal(judged({ failed: 3, notes: [RACE] }), ['race']);
  assert.equal(judged({ failed: 3, lost: 1, notes: [RACE] }), ['race', 'lost more than the race']);
});

test('naming what advice can prevent is a fault', () => {
  assert.equal(judged({ failed: 9, lost: 9, harms: [OUTAGE] }), ['downtime']);
  const workload = { ...WEB, strategy: 'RollingUpdate' };
  assert.equal(judged({ harms: [OUTAGE], workload }), ['downtime', 'was named for a gap that a surge prevents']);
  assert.equal(judged({ notes: [RACE], way: 'fix' }), ['race', 'was named for the race after fix']);
  assert.equal(judged({ harms: [OUTAGE], notes: [RACE], way: 'fix' }), ['downtime'], 'a sleep does not prevent an outage');
});

test.run();
