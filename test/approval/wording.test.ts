/** Logic reads data and never the wording of a message: with a constant in the place of every message, each run decides the same. */
import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { decideRun } from '../../src/engine/policy/outcome.js';
import { thresholdsUnder } from '../../src/engine/policy/thresholds.js';
import { workloadsNamed } from '../../src/kubernetes/dependencies/selected-pods.js';
import { entryFor } from '../../src/model/concern.js';
import { NO_PROGRESS } from '../../src/model/progress.js';
import { allFindings } from '../../src/model/report.js';
import { loadConfiguration } from '../../src/project/config/settings.js';
import { discoverPlans } from '../../src/project/discovery/plans.js';
import { loadRuleset } from '../../src/project/rules/ruleset.js';
import { unmaskedReport } from '../../src/report/masking/final-report.js';
import { root } from '../cli/premortem.js';

const test = suite('approval: wording');

const TODAY = '2026-11-24';
const WORDED = new Set(['message', 'event', 'label', 'remediation', 'conditions']);

/** Plain data with a constant for each text that people read. */
function reworded(data, isWorded = false) {
  if (typeof data === 'string') return isWorded ? 'a message' : data;
  if (Array.isArray(data)) return data.map((item) => reworded(item, isWorded));
  if (data?.constructor !== Object) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, reworded(value, WORDED.has(key))]));
}

function outcomeOf(checked, project, failOn) {
  const own = { ...project, options: { ...project.options, failOn } };
  const { report } = unmaskedReport(checked, own);
  const { verdict, status } = decideRun(report, { thresholdsAt: thresholdsUnder(own) });
  const counted = allFindings(report).filter(({ severity, doubt }) => doubt || severity !== 'info');
  const entries = counted.flatMap(({ doubtId, concerns = [] }) => concerns.map((one) => JSON.stringify([doubtId, entryFor(one)])));
  return { code: verdict.code, status, accepted: verdict.grounds.accepted?.length, entries: entries.sort() };
}

async function assertIndependence(paths: string[], only?: string) {
  const options = { today: TODAY };
  const config = loadConfiguration(undefined);
  const inputs = discoverPlans(paths, options, config, NO_PROGRESS);
  const ruleset = await loadRuleset([]);
  const rules = ruleset.rules.filter(({ id }) => only === undefined || id === only || id.startsWith('outage/'));
  const checked = check(inputs.parsed, rules, { changes: false, today: TODAY, inventory: inputs.inventory, ...(only && { runs: 4 }) });
  const project = { paths, options, config, inputs, ruleset };
  const constant = { ...checked, report: reworded(checked.report) };
  for (const failOn of ['error', 'review-first'])
    assert.equal(outcomeOf(constant, project, failOn), outcomeOf(checked, project, failOn), `${paths[0]} under ${failOn}`);
  return checked;
}

const RULES = join(root, 'rules');
const cases = readdirSync(RULES, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll(sep, '/'))
  .filter((name) => name.endsWith('/bad.yaml') && !name.startsWith('manifest/'));

for (const name of cases)
  test(`${name} is decided without its messages, and its id covers each workload that they name`, async () => {
    const id = name.replace('/bad.yaml', '');
    const { report, simulated } = await assertIndependence([join(RULES, name)], id);
    for (const { rule, message, identity, targets = [], impacts, harms } of report.findings) {
      if (rule !== id || impacts || harms) continue;
      const named = message.match(/[\w-]+\/[\w.-]*\w/g) ?? [];
      const workloads = named.filter((one) => workloadsNamed(simulated[0].inventory, one).length > 0);
      const unbound = workloads.filter((one) => !targets.includes(one) && !identity.includes(one));
      assert.equal(unbound, [], message);
    }
  });

const STORED = join(root, 'test/released/acceptances-0.8.0');

for (const kind of readdirSync(STORED).filter((name) => name !== 'edit'))
  test(`the stored project ${kind} is decided without its messages`, async () => {
    const plans = readdirSync(join(STORED, kind)).filter((name) => /^(?:plan|more)\./.test(name));
    await assertIndependence([...plans.map((name) => join(STORED, kind, name)), join(STORED, '../cluster.yaml')]);
  });

test('the findings about inputs are decided without their messages', async () => {
  await assertIndependence([join(root, 'test/released/input-findings.yaml')]);
});

test.run();
