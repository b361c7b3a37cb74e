/**
 * Runs the cases of every rule. `bad*.yaml` triggers the rule at the lines marked `# <-`. `good*.yaml` triggers neither this rule nor
 * another one, unless its first line allows that with `# ok: area/hazard`.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { judge } from '../../../src/engine/judge/judge.js';
import { describe } from '../../../src/engine/judge/rule/describe.js';
import { isManifestRule } from '../../../src/engine/judge/manifests/judge.js';
import { runCase } from '../../../src/project/rules/cases.js';
import type { Rule } from '../../../src/engine/judge/rule/rule.js';
import type { Finding } from '../../../src/model/finding.js';
import { IMPACT_KINDS } from '../../../src/model/impacts/kinds.js';
import { FIXES } from '../../../src/kubernetes/versions/defects.js';
import type { Fix } from '../../../src/kubernetes/versions/defects.js';
import { isGapFinding } from '../../../src/input/runbooks/plan/gaps.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { locator } from '../../../src/source/location.js';
import { catalogueProblems as problems, catalogueRules as rules } from './rules.js';

const folder = fileURLToPath(new URL('../../../rules', import.meta.url));
const found = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.split(sep).join('/'));
const ids = found
  .filter((name) => name.endsWith('/rule.yaml'))
  .map(dirname)
  .sort();

interface Case {
  readonly findings: readonly Finding[];
  /** The findings of one of the rules by itself, without simulating again. */
  readonly findingsOf: (rule: Rule) => readonly Finding[];
  /** The line of a finding's primary evidence. */
  readonly lineOf: (finding: Finding) => number;
}

function run(name: string, text: string, applied: readonly Rule[]): Case {
  const { report: whole, sources, simulated } = check([parseInput({ file: name, text })], applied, { changes: false });
  // Many rules check exactly what the simulation leaves out. A misspelt component is still a mistake.
  const isExpectedGap = (finding) => isGapFinding(finding, whole.timelines) && !finding.message.includes('as if nothing stopped');
  const report = { ...whole, findings: whole.findings.filter((finding) => !isExpectedGap(finding)) };
  const broken = report.findings.filter(
    ({ rule }) => rule.startsWith('input/') && !['input/unknown', 'input/assumed-graceful'].includes(rule),
  );
  assert.equal(
    broken.map(({ message }) => message),
    [],
    'a case is a valid document',
  );
  assert.is(report.timelines.length, 1, 'a case is one inventory and one plan');
  const locate = locator(sources);
  const { inventory, plan } = simulated[0]!;
  return {
    findings: report.findings,
    findingsOf: (rule) => judge([rule], { inventory, plan, timeline: report.timelines[0]! }).findings,
    lineOf: ({ evidence }) => locate(evidence[0].place).line,
  };
}

const marks = (text: string): number[] => text.split('\n').flatMap((line, i) => (line.includes('# <-') ? [i + 1] : []));
const blamed = ({ findings, lineOf }: Case, id: string): number[] =>
  [...new Set(findings.filter(({ rule }) => rule === id).map(lineOf))].sort((a, b) => a - b);

const cases = suite('test cases of the rules');

cases('every rule loads', () => assert.equal(problems, []));

cases('affected versions come from the version table, and every patch release that a rule hard-codes is in it', () => {
  const known = new Set(
    Object.values<Fix>(FIXES).flatMap(({ since, introduced, fixed }) => [
      ...(since === undefined ? [] : [since]),
      ...Object.entries({ ...introduced }).map(([minor, patch]) => `${minor}.${patch}`),
      ...Object.entries(fixed).map(([minor, patch]) => `${minor}.${patch}`),
    ]),
  );
  for (const { id, defects, since = '', until = '' } of rules) {
    if (defects.length > 0) assert.is(`${since}${until}`, '', `${id}: the table says it`);
    for (const patch of `${since} ${until}`.match(/\d+\.\d+\.[1-9]\d*/g) ?? [])
      assert.ok(known.has(patch), `${id}: ${patch} is in no table`);
  }
  const versions = (id: string) => describe(rules.find((rule) => rule.id === id)!).versions;
  assert.equal(versions('balancer/readyz-panics'), [
    { since: 'kube-apiserver 1.16.13, 1.17.9, 1.18.6', until: '1.16.14, 1.17.10, 1.18.7' },
  ]);
  assert.equal(versions('etcd/watch-events-lost'), [
    { since: 'every etcd before the fix: no first version is known', until: '3.4.31, 3.5.13, 3.6.0' },
  ]);
  assert.is(versions('dns/flows-outlive-pods')!.length, 2);
  assert.is(versions('etcd/zombie-members')!.length, 1, 'what its condition denies is not its own');
});

cases('the rules with stable ids exist, and every impact kind has an outage rule', () => {
  const fixed = [
    'dns/replicas-on-control-plane',
    'balancer/keeps-dead-connections',
    'kubelet/dead-connection-pool',
    'kube-proxy/dead-watch',
  ];
  for (const id of [...fixed, ...IMPACT_KINDS.map((kind) => `outage/${kind}`)]) assert.ok(ids.includes(id), id);
});

cases('every file below rules/ is a rule or a case of one', () => {
  for (const name of found.filter((one) => one.includes('.') && one !== 'README.md')) {
    assert.match(name, /^[a-z0-9-]+\/[a-z0-9-]+\/(rule|(bad|good)(-[a-z-]+)?)\.yaml$/);
    assert.ok(existsSync(join(folder, dirname(name), 'rule.yaml')), name);
  }
});

for (const id of ids) {
  const names = found.filter((name) => dirname(name) === id && !name.endsWith('/rule.yaml')).sort();
  const rule = rules.find((one) => one.id === id);

  cases(`${id} has a bad case and a good one`, () => {
    for (const kind of ['bad', 'good']) assert.ok(names.includes(`${id}/${kind}.yaml`), kind);
  });

  for (const name of names) {
    const text = readFileSync(join(folder, name), 'utf8');
    cases(name, () => {
      assert.ok(rule);
      const marked = marks(text);
      const bad = name.split('/').at(-1)!.startsWith('bad');
      if (isManifestRule(rule))
        return assert.equal(runCase({ rule: id, file: name, text }, rule), { failures: [], marked, blamed: marked });
      const result = run(name, text, bad ? [rule] : rules);
      const all = bad ? result : { ...result, findings: result.findingsOf(rule) };
      // A predicted impact that is over in seconds or covered by retries stays worth knowing: it is calm enough for a good case.
      const own = bad || !id.startsWith('outage/') ? all : { ...all, findings: all.findings.filter(({ severity }) => severity !== 'info') };
      assert.equal(blamed(own, id), marked);
      assert.ok(own.findings.every(({ rule: by }) => by === id || by === 'input/unknown'));
      assert.equal(
        all.findings.filter(({ rule: by }) => by === 'input/unknown').map(({ message }) => message),
        [],
        'a case says all that its rule needs to know',
      );
      if (bad) {
        assert.ok(marked.length > 0, 'a bad case marks the blamed lines');
        return;
      }
      const allowed = /^# ok: (.+)$/m.exec(text)?.[1]?.split(/,\s*/) ?? [];
      const others = result.findings.filter(({ severity, rule: by }) => severity !== 'info' && !allowed.includes(by));
      assert.equal(
        others.map(({ rule: by, message }) => `${by}: ${message}`),
        [],
      );
    });
  }
}

cases.run();
