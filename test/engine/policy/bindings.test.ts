/** What ids and acceptances are bound to. Nothing here simulates. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../../src/check.js';
import { applyAcceptances } from '../../../src/engine/policy/acceptances/apply.js';
import { toleratedCauses } from '../../../src/engine/policy/acceptances/causes.js';
import { compareWithBaseline, entryOf } from '../../../src/engine/policy/baseline.js';
import { howExceeded } from '../../../src/engine/policy/bounds.js';
import { idOfFinding } from '../../../src/engine/policy/finding-id.js';
import { reachesThreshold } from '../../../src/engine/policy/outcome.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('policy: bindings');

const place = { file: 'plan.yaml', pointer: '/1/spec/steps/0' };
const finding = (more = {}) => ({ rule: 'a/b', severity: 'warning', meaning: 'harm', message: 'm', evidence: [{ place }], ...more });

function pairWith(step: string) {
  const head = (kind: string) => `apiVersion: premortem.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: p }\n`;
  const text = `${head('ClusterInventory')}spec: { nodes: [{ name: w-1 }] }\n---\n${head('ChangePlan')}spec: { steps: [${step}] }\n`;
  return readInputs([parseInput({ file: place.file, text })]).pairs[0];
}

const sourcesWith = (line: string) => ({ mask: (text) => text, locate: () => ({ line: 1, endLine: 1 }), line: () => line });

test('the id of a finding is bound to the settings of its step', () => {
  const idOf = (flags: string) => {
    const pair = pairWith(`{ id: a, action: drain, node: w-1, flags: { ${flags} } }`);
    return idOfFinding(finding({ steps: ['a'] }), { ...pair, sources: sourcesWith(''), timeline: { steps: [] } }).id;
  };
  assert.is(idOf('ignoreDaemonsets: true'), idOf('ignoreDaemonsets: true'));
  assert.is.not(idOf('ignoreDaemonsets: true'), idOf('ignoreDaemonsets: true, force: true'));
});

test('without a plan, the id of a doubt about a step is bound to its line', () => {
  const doubt = finding({ rule: 'input/plan', steps: ['a'], doubt: { cause: 'unsimulated-step' } });
  const idOf = (line: string) => idOfFinding(doubt, { sources: sourcesWith(line) }).id;
  assert.is.not(idOf('./a.sh'), idOf('./b.sh'));
});

test('an entry for persistent data covers its loss', () => {
  const bounds = { target: 'a', dataLoss: 'persistent' };
  assert.equal(howExceeded(bounds, { bounds }), []);
});

test('only a missing fact is excused because a change has not touched it', () => {
  const settings = { thresholdsAt: () => ['warning'], touched: { finding: () => false, place: () => false } };
  assert.equal(
    ['a/b', 'input/unknown'].map((rule) => reachesThreshold(finding({ rule }), [], settings)),
    [true, false],
  );
});

test('a finding is accepted without bounds if one of its targets is', () => {
  const concerns = ['a', 'b'].map((target) => ({ target, bounds: { target } }));
  const source = { rules: ['a/b'], reason: 'agreed', place };
  const read = () => concerns.map(({ target }) => ({ source, target, isUnbound: target === 'a' }));
  const terms = { today: '2027-01-01', lockOf: () => undefined, needsCleanVerdict: () => false };
  assert.is(applyAcceptances([finding({ concerns })], read, terms).suppressed[0].isUnbound, true);
});

test('a toleration covers the warning that explains its outage, but not an error', () => {
  const acceptance = { by: 'toleration', reason: 'agreed' };
  const outage = finding({
    ...{ rule: 'outage/service-unreachable', severity: 'info', steps: ['a'], impacts: [0] },
    ...{ subjects: [{ target: 'shop/db', name: 'shop/db' }], tolerated: [{ target: 'shop/db', acceptance }] },
  });
  const { inventory } = pairWith('{ action: cordon, node: w-1 }');
  const read = toleratedCauses({ findings: [outage], suppressed: [], matches: [{}] }, () => inventory);
  const countOf = (severity: string) => read(finding({ severity, steps: ['a'], explains: ['service-unreachable'] })).length;
  assert.equal(['warning', 'error'].map(countOf), [1, 0]);
});

test('an entry of a baseline follows a step that is renamed', () => {
  const timelinesWith = (id: string) => [{ plan: 'p', cluster: 'c', impacts: [], steps: [{ id, step: { id, action: 'drain' } }] }];
  const namedAfter = (id: string) => ({ finding: finding({ plan: 'p', cluster: 'c', steps: [id] }), name: id });
  const baseline = { file: 'b.json', findings: [{ ...entryOf(namedAfter('old'), timelinesWith('old')), concerns: undefined }] };
  assert.is(compareWithBaseline([namedAfter('new')], baseline, timelinesWith('new')).length, 1);
});

test.run();
