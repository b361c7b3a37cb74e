import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { loadRules } from '../../../src/engine/judge/rule/load.js';

const GOOD = `severity: warning
confidence: high
for: { stop: stop, client: client }
when: stop.mayBeAbrupt && client.balancer == stop.balancer
say: "{{stop.node}} stops"
why: Because. And more.
fix: Do not.
sources: [https://example.org]
`;

/** A rule's problems as `line:column message`. */
function problems(text: string, id = 'area/hazard'): string[] {
  const { rules, problems: found } = loadRules([{ id, file: 'rule.yaml', text }]);
  assert.is(rules.length, found.length === 0 ? 1 : 0);
  return found.map(({ message, location: { line, column } }) => `${line}:${column} ${message}`);
}

const rules = suite('loading rules');

rules('a valid rule loads', () => assert.equal(problems(GOOD), []));

rules('all missing keys of a rule are reported at once', () => {
  assert.equal(
    problems('for: { stop: stop }\n').map((text) => text.replace(/^\d+:\d+ /, '')),
    [
      '"severity" is missing',
      '"confidence" is missing',
      '"say" is missing',
      '"why" is missing',
      '"fix" is missing',
      '"sources" is missing',
    ],
  );
});

rules('an unknown key is reported at its location with a suggestion', () => {
  assert.equal(problems(`${GOOD}serverity: error\n`), ['9:1 unknown rule field "serverity"; did you mean "severity"?']);
});

rules('a typo in a condition is reported at its line and column', () => {
  const plain = GOOD.replace('client.balancer == stop', 'client.balanser == stop');
  assert.equal(problems(plain), ['4:34 client has no field "balanser"; did you mean "balancer"?']);
});

rules('a typo is located correctly in folded, literal and quoted scalars', () => {
  const when = /when: .*/;
  const folded = GOOD.replace(when, 'when: >-\n  stop.mayBeAbrupt\n  && client.balanser == stop.balancer');
  assert.equal(problems(folded), ['6:13 client has no field "balanser"; did you mean "balancer"?']);
  const literal = GOOD.replace(when, 'when: |\n    stop.mayBeAbrupt\n      && client.balanser == stop.balancer');
  assert.equal(problems(literal), ['6:17 client has no field "balanser"; did you mean "balancer"?']);
  const quoted = GOOD.replace(when, `when: "stop.mode == \\"abrupt\\" && client.balanser == stop.balancer"`);
  assert.equal(problems(quoted), ['4:42 client has no field "balanser"; did you mean "balancer"?']);
  const single = GOOD.replace(when, `when: 'stop.node == ''x'' && client.balanser == stop.balancer'`);
  assert.equal(problems(single), ['4:37 client has no field "balanser"; did you mean "balancer"?']);
});

rules("errors in a rule's severity, message and labels are reported at their location", () => {
  assert.equal(problems(GOOD.replace('warning', 'warnin')), [
    '1:11 "severity" must be error, warning, info or an expression that returns one; did you mean "warning"?',
  ]);
  assert.equal(problems(GOOD.replace('warning', 'stop.at > 3.0')), ['1:11 expected a string, but found a bool']);
  assert.equal(problems(GOOD.replace('{{stop.node}}', '{{stop.nod}}')), ['5:14 stop has no field "nod"; did you mean "node"?']);
  assert.equal(problems(GOOD.replace('{{stop.node}}', '{{stop.node')), ['5:7 this {{ is never closed by }}']);
  assert.equal(problems(`${GOOD}blame: { stop.nod: here }\n`), ['9:10 stop has no field "nod"; did you mean "node"?']);
  assert.equal(problems(`${GOOD}blame: { stp: here }\n`), ['9:10 "stp" is not defined in "for"; did you mean "stop"?']);
  assert.equal(problems(`${GOOD}blame: { stop: "{{clent.count}}" }\n`), ['9:19 unknown variable "clent"; did you mean "client"?']);
});

rules('explains accepts only impact kinds', () => {
  assert.equal(problems(`${GOOD}explains: [dns-resolution]\n`), []);
  assert.match(problems(`${GOOD}explains: [dns-resolutoin]\n`).join(), /^9:12 "explains" accepts only .*did you mean "dns-resolution"\?$/);
  assert.equal(problems(`${GOOD}explains: dns-resolution\n`), ['9:11 "explains" must be a list of strings']);
});

rules('unknown relations and invalid variable names in a rule are reported', () => {
  assert.equal(problems(GOOD.replace('stop: stop', 'stop: stops')), ['3:14 unknown relation "stops"; did you mean "stop"?']);
  assert.equal(problems(GOOD.replace('stop: stop', 'in: stop')), [
    '3:8 invalid name "in": use letters and digits, start with a lowercase letter, and avoid reserved words',
  ]);
  assert.match(problems(GOOD.replace('{ stop: stop, client: client }', '[stop]'))[0]!, /^3:6 "for" must map names to relations/);
});

rules('loading a rule never throws on arbitrary file content', () => {
  for (const text of [
    '',
    '- a',
    'a: &a [*a]',
    '{',
    'true',
    GOOD + '---\n' + GOOD,
    'severity: 3\nwhen: 4\nsay: [x]\nfor: 5\nsources: 6\nwhy: {}',
    'for: { stop: [stop] }',
    GOOD.replace('sources: [https://example.org]', 'sources: []'),
  ]) {
    assert.ok(problems(text).length > 0, text);
  }
});

rules("a rule's directory is its id, which must be unique", () => {
  assert.match(problems(GOOD, 'hazard')[0]!, /invalid rule id/);
  const { rules: loaded, problems: found } = loadRules([
    { id: 'a/b', file: 'one.yaml', text: GOOD },
    { id: 'a/c', file: 'broken.yaml', text: 'severity: 3' },
    { id: 'a/b', file: 'two.yaml', text: GOOD },
  ]);
  assert.equal(
    loaded.map(({ id }) => id),
    ['a/b'],
  );
  assert.ok(found.some(({ message, location }) => message === 'rule "a/b" is already defined in one.yaml' && location.file === 'two.yaml'));
  assert.ok(
    found.some(({ rule }) => rule === 'a/c'),
    'a broken rule keeps no other from loading',
  );
});

rules.run();
