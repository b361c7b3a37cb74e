import { readdirSync, readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { references } from '../../../src/engine/judge/rule/reference.js';
import { describe, firstSentence } from '../../../src/engine/judge/rule/describe.js';
import { commandForFact, fieldForFact } from '../../../src/engine/judge/findings/fact-commands.js';
import { INPUT_RULES } from '../../../src/model/input-rules.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { RELATIONS } from '../../../src/engine/judge/relations.js';
import { FIXES } from '../../../src/kubernetes/versions/defects.js';
import type { Fix } from '../../../src/kubernetes/versions/defects.js';
import { platformNamed } from '../../../src/kubernetes/platforms/detect.js';
import { catalogueProblems as problems, catalogueRules as rules, catalogueTexts as texts } from './rules.js';

const catalogue = suite('catalogue');

catalogue('every built-in rule has an explanation and sources', () => {
  assert.equal(problems, []);
  assert.ok(rules.length >= 11);
  for (const { id, grade, what, why, fix, sources } of rules.map(describe)) {
    assert.match(grade, /^(error|warning|info)$/, id);
    assert.ok(what.length > 20 && what.length < 80 && !what.endsWith('.'), `${id}: ${what}`);
    assert.ok(why.length > 100 && !why.includes(what), id);
    assert.ok(fix!.length > 20, id);
    for (const source of sources) assert.match(source, /^https:\/\//, id);
  }
});

catalogue('a rule has low confidence if and only if it relies on an inference', () => {
  for (const { id, confidence, inferred, unless } of rules) {
    assert.is(confidence === 'low', inferred !== undefined, `${id}: confidence ${confidence}`);
    if (inferred !== undefined) assert.ok(inferred.length > 40, id);
    assert.ok(unless !== undefined && unless.length > 10, `${id} does not say when it does not apply`);
  }
  assert.ok(rules.some(({ confidence }) => confidence === 'low'));
  const sure = texts[0]!.text.replace(/^confidence: \w+$/m, 'confidence: high\ninferred: from nothing');
  assert.equal(
    loadRules([{ ...texts[0]!, text: sure }]).problems.map(({ message }) => message),
    ['a rule with "inferred" must have confidence low'],
  );
});

catalogue('no rule has higher confidence than the defects that it tests', () => {
  const asked = texts.flatMap(({ id, text }) =>
    [...text.matchAll(/affected\("(\w+)"/g)].map(([, entry]) => ({ id, fix: FIXES[entry as keyof typeof FIXES] })),
  );
  assert.ok(asked.length > 20);
  const order = ['low', 'medium', 'high'];
  for (const { id, fix } of asked) {
    const { confidence } = rules.find((rule) => rule.id === id)!;
    assert.ok(order.indexOf(confidence) <= order.indexOf(fix.confidence), `${id} is ${confidence}, ${fix.id} ${fix.confidence}`);
  }
  for (const fix of Object.values<Fix>(FIXES))
    if (
      !fix.residual &&
      fix.mode === undefined &&
      fix.reportedBy === undefined &&
      Object.values(fix.fixed).some((patch) => patch !== 'never')
    )
      assert.is(fix.confidence, 'high', `upgrade/regression tells ${fix.id}`);
});

catalogue('input findings have explanations too', () => {
  assert.equal(new Set(INPUT_RULES.map(({ id }) => id)).size, INPUT_RULES.length);
  for (const { id, what, fix } of INPUT_RULES) {
    assert.match(id, /^(cluster|drain|input|manifest|node|plan|suppression)\/[a-z-]+$/);
    assert.is(firstSentence(what), what);
    assert.ok(fix!.length > 20, id);
  }
});

catalogue('every id of an input finding in the source has an explanation', () => {
  const folder = new URL('../../../src/', import.meta.url);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const used = files.flatMap((name) => readFileSync(new URL(name, folder), 'utf8').match(/(?<=')input\/[a-z-]+(?=')/g) ?? []);
  const described = new Set(INPUT_RULES.map(({ id }) => id));
  assert.ok(used.includes('input/file'));
  assert.equal(
    used.filter((id) => !described.has(id)),
    [],
  );
});

catalogue('the reference names every relation, field and function', () => {
  const entries = references();
  for (const { name, fields } of RELATIONS)
    assert.equal(Object.keys(entries.find((entry) => entry.name === name)!.fields), Object.keys(fields));
  assert.ok(entries.find(({ name }) => name === 'functions')!.fields['string.olderThan(string): bool']);
});

catalogue('the facts that rules need have a command that collects them', () => {
  for (const fact of ['kubeletVersion', 'serviceDownAction', 'dns/pods', 'monitor/type', 'loadBalancers', 'kernelVersion'])
    assert.ok(commandForFact(fact), fact);
  assert.is(commandForFact('etcd/version'), 'kubectl -n kube-system get pods -l component=etcd -o json');
  assert.is(commandForFact('controlPlane/scheduler/flags'), 'kubectl -n kube-system get pods -l tier=control-plane -o json');
  assert.is(commandForFact('nobody-knows'), undefined);
  assert.is(commandForFact('constructor'), undefined);
});

catalogue('a fact whose command output cannot be parsed names the inventory field to set', () => {
  const read = /^kubectl .*-o json$|configz"|^tmsh |tmsh list ltm|^premortem collect|^etcdctl member list -w json$|^# In the plan/;
  const facts = RELATIONS.flatMap(({ fields }) => Object.entries(fields).map(([name, { fact }]) => fact ?? name));
  for (const fact of new Set(facts)) {
    const command = commandForFact(fact);
    if (command !== undefined && !read.test(command)) assert.ok(fieldForFact(fact), `${fact}: ${command}`);
  }
  assert.match(commandForFact('cgroupVersion')!, /^premortem collect --host-script/);
  assert.match(fieldForFact('cgroupVersion', platformNamed('talos'))!, /v1 or v2/);
  assert.is(fieldForFact('etcd/members'), undefined);
});

catalogue('every fact behind a relation field has a command that collects it, with listed exceptions', () => {
  const without = RELATIONS.flatMap(({ name, fields }) =>
    Object.values(fields).flatMap(({ fact }) => (fact === undefined || commandForFact(fact) ? [] : [`${name}: ${fact}`])),
  );
  assert.equal(without.sort(), [
    'balancer: hosts',
    'kubeletUpgrade: to',
    'misfit: nodeSelector',
    'plan: window/duration',
    'reachedComponent: affects/nodes',
    'reachedNode: affects/nodes',
    'reachedWorkload: affects/nodes',
    'step: to',
    'upgrade: to',
  ]);
});

catalogue('the first sentence of an explanation ends at a full stop followed by white space', () => {
  assert.is(firstSentence('Before 1.18.18 it hangs. Then not.'), 'Before 1.18.18 it hangs');
  assert.is(firstSentence('No stop'), 'No stop');
});

catalogue.run();
