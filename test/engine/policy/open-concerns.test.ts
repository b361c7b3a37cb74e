/** What the policy must leave open. Nothing here simulates. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { toleratedCauses } from '../../../src/engine/policy/acceptances/causes.js';
import { readTolerations, toleratesAnyDowntime } from '../../../src/engine/policy/acceptances/tolerations.js';
import { severityGrowth } from '../../../src/engine/policy/baseline.js';
import { withConcerns } from '../../../src/engine/policy/concerns.js';
import { grownBaselines } from '../../../src/engine/policy/excuses/baseline-growth.js';
import { idOfFinding } from '../../../src/engine/policy/finding-id.js';
import { settleMistakes } from '../../../src/engine/policy/mistakes.js';
import { POD_DATA } from '../../../src/model/toleration.js';

const test = suite('policy: what stays open');

const at = { file: 'plan.sh', pointer: '/0' };
const finding = (more = {}) => ({ rule: 'a/b', severity: 'warning', meaning: 'harm', message: 'm', evidence: [{ place: at }], ...more });
const sources = { mask: (text) => text };
const timeline = { impacts: [], steps: [] };

const CACHE = { at, name: 'cache', namespace: 'shop', pods: [{ at, name: 'cache-0', disposable: { annotation: 'safe-to-evict' } }] };
const inventory = { workloads: [CACHE], webhooks: [], services: [], nodes: [] };
const policyWith = (...listed) => ({ inventory, listed, today: '2026-12-28', readsAnnotations: true });
const loss = (more = {}) => ({
  result: 'data loss',
  kind: 'irreversible-loss',
  target: 'shop/cache',
  from: 0,
  needs: { dataLoss: true },
  ...more,
});

test('the annotation of the autoscaler accepts the loss of an emptyDir, and of nothing else', () => {
  const acceptancesOf = (harm) => readTolerations(finding({ harms: [harm] }), timeline, policyWith()).length;
  assert.equal([acceptancesOf(loss({ isEmptyDir: true })), acceptancesOf(loss())], [1, 0]);
});

test('a toleration of some downtime is none of any downtime', () => {
  const tolerates = (downtime) => toleratesAnyDowntime(CACHE, policyWith({ downtime }));
  assert.equal([tolerates('any'), tolerates(60_000)], [true, false]);
});

test('a loss is ephemeral only if all of it is', () => {
  const lossOf = (...harms) => withConcerns(finding({ harms }), { sources, timeline }, { scope: {} }).concerns[0].bounds.dataLoss;
  assert.equal([lossOf(loss({ needs: POD_DATA })), lossOf(loss({ needs: POD_DATA }), loss())], ['ephemeral', 'persistent']);
});

test('a tolerated outage accepts only the warning that explains it', () => {
  const about = { plan: 'p', cluster: 'c', steps: ['drain'] };
  const tolerated = [{ target: 'shop/cache', acceptance: { by: 'toleration' } }];
  const outage = finding({ ...about, rule: 'outage/service-unreachable', severity: 'info', impacts: [0], subjects: [], tolerated });
  const cause = finding({ ...about, explains: ['service-unreachable'] });
  const accepts = (change) => toleratedCauses({ findings: [{ ...outage, ...change }], matches: [{}] }, () => inventory)(cause).length;
  const others = [{ plan: 'q' }, { cluster: 'd' }, { steps: ['reboot'] }, { rule: 'outage/dns-resolution' }];
  assert.equal([{}, ...others].map(accepts), [1, 0, 0, 0, 0]);
});

test('a doubt has another id once it is an error', () => {
  const idOf = (severity) => idOfFinding(finding({ severity, doubt: { content: { subject: 's', texts: ['t'] } } }), { sources }).id;
  assert.is.not(idOf('warning'), idOf('error'));
});

const ENTRY = { fingerprint: 'f', rule: 'a/b', severity: 'warning' };

test('an entry of a baseline does not cover further places', () => {
  assert.equal(severityGrowth({ ...ENTRY, count: 2 }, { ...ENTRY, count: 3 }), ['3 places, were 2']);
  assert.equal(severityGrowth(ENTRY, { ...ENTRY, count: 3 }), ['3 places, were 1']);
});

test('a renamed baseline gains nothing from the entries of another one', () => {
  const other = { file: 'other.json', findings: [{ ...ENTRY, fingerprint: 'g', rule: 'a/c' }] };
  const renamed = { file: 'new.json', findings: [ENTRY, ...other.findings] };
  assert.is(grownBaselines([{ file: 'old.json', findings: [ENTRY] }, other], [renamed, other]).length, 1);
});

test('a question takes the severity of its harm, and is raised only if that is', () => {
  const question = finding({ rule: 'input/plan', severity: 'info', mistake: { key: 'k', isQuestion: true, isDerived: true } });
  const askedAbout = (more) => settleMistakes([question, finding({ attributions: [{ target: '', cause: 'k' }], ...more })])[0];
  const summaries = [{}, { severity: 'error' }, { severity: 'error', isRaised: true }].map(askedAbout);
  assert.equal(
    summaries.map(({ rule, severity, isRaised }) => [rule, severity, isRaised]),
    [
      ['input/plan', 'warning', undefined],
      ['input/plan', 'error', undefined],
      ['input/plan', 'error', true],
    ],
  );
});

test.run();
