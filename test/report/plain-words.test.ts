/** The wording of a report must be accurate for its specific case, not only for the most common one. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { chart } from '../../src/report/chart/chart.js';
import { concise } from '../../src/report/formats/concise.js';
import { mitigationsSection } from '../../src/report/sections/mitigations.js';
import { verbose } from '../../src/report/formats/verbose.js';
import { conditions, endOf, nounOf, portion } from '../../src/report/text/phrases.js';
import { at, change, finding, impact, plain, report, sourcesOf, step, timeline } from './build.js';
import { withConditions } from '../../src/engine/decision/conditions.js';
import { kindAndTarget } from '../../src/model/timeline.js';

const test = suite('report: plain words');
const text = (lines: readonly (readonly { readonly text: string }[])[]) =>
  lines.map((pieces) => pieces.map((piece) => piece.text).join('')).join('\n');
const sources = sourcesOf({ 'plan.yaml': 'a: b' });
const place = { place: at('plan.yaml', '1:1+1'), label: 'here' };

test('a partial API outage is described as partial, in the chart too', () => {
  const part = impact('api-unavailable', 0, 60, { fraction: 1 / 3 });
  assert.is(nounOf(part), 'the API server is partly unavailable');
  assert.is(nounOf({ ...part, fraction: 1 }), 'the API server is unavailable');
  const drawn = text(chart(timeline({ impacts: [part] }), 100, false));
  assert.match(drawn, /^API +a+/m);
  assert.match(drawn, /a some new API connections hang or fail/);
  assert.not.match(drawn, /is unavailable/);
});

test('a long list of worst-case conditions is cut to three and a count', () => {
  const many = Array.from({ length: 13 }, (_, i) => `drain#${i} takes 10m`);
  assert.is(conditions({ conditions: many }), 'drain#0 takes 10m, drain#1 takes 10m, drain#2 takes 10m and 10 more assumptions are wrong');
  assert.is(portion(0, 'endpoints'), 'no endpoints');
});

/** A report with a possible DNS outage, which is an error with some values of the facts. */
function conditional(facts) {
  const outage = impact('dns-resolution', 0, 60, { certainty: 'possible' });
  const withErrors = (value) => ({ ...value, errors: value.error ? [kindAndTarget(outage)] : [] });
  const simulated = timeline({ impacts: [outage], pivots: facts.map((one) => ({ ...one, values: one.values.map(withErrors) })) });
  const warning = finding('outage/dns-resolution', 'DNS lookups may fail', [place], { severity: 'warning', impacts: [0] });
  return report([withConditions(warning, simulated)], [simulated]);
}

test('a conditional verdict states the required value as a full clause', () => {
  const fact = 'which API server the control-plane kubelets connect to';
  const values = ['the API server that the balancer leads to', 'the API server on their own host alone'].map((value, index) => ({
    value,
    clause: `the control-plane kubelets connect to ${value}`,
    worst: index * 240_000,
    error: index === 1,
  }));
  const pivots = [
    {
      fact,
      place: place.place,
      assumed: values[0]!.value,
      assumedClause: values[0]!.clause,
      values,
      collect: 'look at the list of targets',
    },
  ];
  const verdict = verbose(conditional(pivots), sources, plain(200));
  assert.match(verdict, /START ONLY IF the control-plane kubelets connect to the API server that the balancer leads to\./);
  assert.match(verdict, /^ +look at the list of targets$/m);
});

test('only outages caused by a dead connection are described as lasting until a restart', () => {
  const dns = impact('dns-resolution', 0, null);
  assert.is(endOf({ ...dns, cause: [] }), 'no end');
  assert.is(endOf({ ...dns, cause: [{ hazard: 'kube-proxy/dead-watch' }] }), 'until restarted');
  assert.is(endOf(impact('node-not-ready', 0, null)), 'until restarted');
  assert.match(text(chart(timeline({ impacts: [{ ...dns, cause: [] }] }), 100, false)), />  ?no end$/m);
});

test('a conditional verdict names the few unsafe values instead of the many safe ones', () => {
  const values = ['a worker', 'cp-1', 'cp-2', 'w-2'].map((value) => ({ value, worst: value === 'w-2' ? 59 : 0, error: value === 'w-2' }));
  const pivots = [{ fact: 'where x runs', negation: 'x does not run on', place: place.place, assumed: 'a worker', values }];
  const printed = verbose(conditional(pivots), sources, plain(100));
  assert.match(printed, /START ONLY IF x does not run on w-2\./);
  assert.match(printed, /if a worker, cp-1 or cp-2: no additional outage/);
});

test('a mitigation whose figures equal those of the unchanged plan is counted but not listed', () => {
  const impacts = [impact('dns-resolution', 0, 600)];
  const counterfactuals = [
    change('do a', { removes: [0], remains: { 'dns-resolution': 0 } }),
    change('do b', { removes: [], shortens: [0], remains: { 'dns-resolution': 600_000 } }),
  ];
  const lines = text(mitigationsSection(timeline({ impacts, counterfactuals }), 100));
  assert.match(lines, /A do a/);
  assert.not.match(lines, /do b/);
  assert.match(lines, /and 1 more that help/);
});

test('the concise format marks causes and counts them separately from errors', () => {
  const findings = [finding('a/b', 'cause', [place], { causeOf: [1] }), finding('outage/dns-resolution', 'story', [place])];
  const printed = concise(
    report(findings, [], { summary: { error: 1, warning: 0, info: 0, causes: 1, suppressed: 0, rules: { decided: 2, unknown: 0 } } }),
    sources,
    plain(100),
  );
  assert.equal(printed.split('\n').slice(0, 3), [
    'plan.yaml:1:1: error story [outage/dns-resolution]',
    'plan.yaml:1:1: cause cause (a cause of outage/dns-resolution) [a/b]',
    '1 error, 0 warnings, 0 info, 1 cause of these, 0 suppressed; 2 rules checked, 0 unknown; DO NOT START: 0 of 0 plan steps simulated',
  ]);
});

test('the clock times and window note of a headline use only the intervals in that headline', () => {
  const impacts = [impact('dns-resolution', 60, 120), impact('dns-resolution', 30, null, { certainty: 'possible' })];
  const window = { start: '2026-11-24T22:00', duration: 600_000 };
  const printed = verbose(
    report(
      [finding('outage/dns-resolution', 'DNS lookups fail', [place], { impacts: [0, 1], plan: 'p', cluster: 'c' })],
      [timeline({ impacts, window })],
    ),
    sources,
    plain(100),
  );
  assert.match(printed, /clock time: 22:01 until 22:02/);
  assert.not.match(printed, /continues after the window/);
});

test("the chart omits step markers for long plans and names the time zone's city, and the report explains T+", () => {
  const steps = Array.from({ length: 13 }, (_, i) => step(`s${i}`, 'wait', i * 1000, (i + 1) * 1000));
  const long = timeline({
    steps,
    impacts: [impact('dns-resolution', 0, 12_000)],
    window: { start: '2026-11-24T22:00', zone: 'Europe/Berlin' },
  });
  const drawn = text(chart(long, 100, false));
  assert.match(drawn, /^steps +=+$/m);
  assert.match(drawn, /^clock Berlin +22:00/m);
  assert.match(verbose(report([], [long]), sources, plain(120)), /T\+ is the time since the plan started/);
});

test.run();
