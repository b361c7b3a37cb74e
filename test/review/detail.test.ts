import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { rankMitigations } from '../../src/advice/mitigations/ranking.js';
import { fixesOf } from '../../src/report/findings/verified-fixes.js';
import { press } from '../../src/review/press.js';
import { rowsOf } from '../../src/review/proposals.js';
import { cells } from '../../src/report/text/escape.js';
import { hostOf, EXAMPLE, LARGE, screen, SMALL, stateOf } from './open.js';

const test = suite('review: the fixes of the example');
const state = await stateOf(hostOf(EXAMPLE));

test('shows the cause chain and the best simulated fix of an outage', () => {
  const [small, large] = [SMALL, LARGE].map((size) => screen({ ...state, size }).replace(/\s+/g, ' '));
  assert.match(large, /Why: 1\. master-3 .* 3\. .*Action On Service Down is None .*5\. coredns-a /);
  for (const text of [small, large])
    assert.match(text, /Why: 1\. master-3 .*Permanent fix .*set Action On Service Down .*Workaround .*stop kube-apiserver/);
});

test('keeps the fix and counts the hidden causes in a small terminal', () => {
  const text = screen({ ...state, size: { columns: 60, rows: 18 } });
  assert.match(text, /\d more causes: press Enter\n Permanent fix /);
  assert.ok(text.split('\n').every((row) => cells(row) <= 60));
});

test('mitigations are listed in the same order as in lint, each with the remaining impact on each outage', () => {
  const ranked = rankMitigations(state.subject.report.timelines[0]!);
  assert.equal(
    rowsOf(state)
      .slice(0, ranked.length)
      .map(({ proposal }) => proposal),
    [...ranked],
  );
  const list = screen(press({ ...state, size: LARGE }, '4').state);
  assert.match(list, /what it leaves of each outage: +DNS 30m +API 40s +NotReady no end\n/);
  assert.match(list, /Reject on apiserver-vip +gone +same +same\n/);
  assert.match(list, /five more minutes .* -20% /);
  assert.match(list, /more CoreDNS replicas .* no help\n/);
  assert.match(list, /\n - DNS lookups fail: prevents it\n/);
});

test("when opened from a finding, the mitigation list begins with that finding's fixes", () => {
  const { report, names } = state.subject;
  const index = report.findings.findIndex(({ rule }) => rule === 'outage/api-unavailable');
  const opened = press({ ...state, stack: [...state.stack, { name: 'finding', finding: names[index]!, link: 0, top: 0 }] }, 'w').state;
  assert.is(rowsOf(opened)[0]!.proposal, fixesOf(report.findings[index]!, report.timelines[0])[0]!.mitigation);
  assert.match(screen(opened), /each outage: +API 40s/);
});

test.run();
