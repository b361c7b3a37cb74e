import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { summarize } from '../../src/engine/judge/findings/order.js';
import type { Finding } from '../../src/model/finding.js';
import { acceptanceOf } from '../../src/review/acceptance.js';
import { press } from '../../src/review/press.js';
import { begin } from '../../src/review/state.js';
import { incident } from '../report/incident.js';
import { EXAMPLE, hostOf, DISPLAY, NO_LISTENER, pressed, screen, SMALL } from './open.js';
import { subjectOf } from './subject.js';

const test = suite('review: accepting a finding with its causes');

const finding = (rule: string, severity: Finding['severity'], causeOf?: number[], message = rule): Finding => ({
  rule,
  severity,
  confidence: 'high',
  message,
  evidence: incident.findings[0]!.evidence,
  references: [],
  ...(causeOf && { causeOf }),
});

const findings = [
  finding('outage/dns-resolution', 'error'),
  finding('outage/api-unavailable', 'error'),
  finding('outage/node-not-ready', 'warning'),
  finding('outage/service-routing-stale', 'error', [0]),
  finding('cause/indirect', 'error', [3]),
  finding('cause/of-two-errors', 'error', [0, 1]),
  finding('cause/of-error-and-warning', 'error', [0, 2]),
  finding('outage/api-unavailable', 'error', undefined, 'a second API outage'),
  finding('cause/of-the-second', 'error', [7]),
];
const subject = subjectOf({ ...incident, findings });
const rules = (some: readonly Finding[]) => some.map(({ rule }) => rule);

test('also accepts indirect causes, but not one that another outage still has', () => {
  const { causes } = acceptanceOf(subject, findings[0]!, 'config');
  assert.equal(rules(causes), ['outage/service-routing-stale', 'cause/indirect', 'cause/of-error-and-warning']);
});

test('accepts neither another finding of the same rule nor its causes', () => {
  const { causes } = acceptanceOf(subject, findings[1]!, 'config');
  assert.equal(causes, []);
});

test('never raises the number of errors, whichever finding is accepted', () => {
  for (const one of findings) {
    const { causes } = acceptanceOf(subject, one, 'config');
    const left = findings.filter((other) => ![one, ...causes].includes(other));
    const indexed = left.map((other) => ({
      ...other,
      causeOf: (other.causeOf ?? []).map((index) => left.indexOf(findings[index]!)).filter((index) => index >= 0),
    }));
    assert.ok(summarize(indexed).error <= summarize(findings).error, one.rule);
  }
});

test('refuses if locked causes would raise the number of errors', () => {
  const locked = { ...subject, configFor: () => ({ file: 'premortem.yaml', locked: ['cause/*'] }) };
  const { notice } = press(begin(locked, SMALL, DISPLAY), 'a').state;
  assert.match(notice?.text ?? '', /^premortem\.yaml locks cause\/.*, a cause of this finding/);
});

for (const [how, keys] of [
  ['in configurations', 'ctrl-s'],
  ['as comments', "tab tab tab tab ' ' enter"],
] as const)
  test(`accepts the example's DNS outage ${how}, with an inventory in another folder`, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'premortem-'));
    try {
      for (const name of ['plans', 'clusters']) mkdirSync(join(folder, name));
      cpSync(join(EXAMPLE, 'inventory.yaml'), join(folder, 'clusters/inventory.yaml'));
      const plan = readFileSync(join(EXAMPLE, 'plan.yaml'), 'utf8').replace('inventory.yaml', '../clusters/inventory.yaml');
      writeFileSync(join(folder, 'plans/plan.yaml'), plan);
      const host = hostOf(join(folder, 'plans/plan.yaml'));
      const reload = async () => {
        const files = host.read();
        if ('why' in files) throw new Error(files.why);
        return host.open().simulate(NO_LISTENER);
      };
      const before = await reload();
      const form = await pressed(begin(before, SMALL, DISPLAY), "a 'planned'", host);
      assert.match(screen(form), /Also accepts its causes: [^]*kube-proxy\/dead-watch/);
      const diff = (await pressed(form, keys, host)).stack.at(-1)!;
      assert.is(diff.name === 'diff' && host.write(diff.changes), undefined);
      const { report } = await reload();
      assert.is(report.summary.error, before.report.summary.error - 1);
      assert.ok(report.summary.warning <= before.report.summary.warning);
      assert.not.match(rules(report.findings).join(), /dns-resolution|dead-watch|suppression\//);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

test.run();
