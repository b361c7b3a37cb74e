/**
 * Textbook plans on a fully described cluster: no rule may report a problem or stay undecided. A finding here would be a false alarm for
 * every careful team. A missing fact must be added to the inventory, which shows what a new rule asks for.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules as rules } from './rules.js';
import { longExcept } from '../../long.js';

const test = suite('textbook maintenance plans');
const own = fileURLToPath(new URL('./textbook/', import.meta.url));
const file = (name: string) => parseInput({ file: name, text: readFileSync(join(own, name), 'utf8') });

const SINGLE_REPLICAS = [
  'workload/no-ready-pod: monitoring/prometheus has no Ready pod for about 17s',
  'workload/no-ready-pod: monitoring/kube-prometheus-stack-operator has no Ready pod for about 15s',
  'workload/no-ready-pod: monitoring/kube-prometheus-stack-grafana has no Ready pod for about 15s',
];

for (const [name, inventory] of [
  ['roll', 'inventory'],
  ['upgrade', 'inventory'],
  ['managed-roll', 'managed'],
  ['managed-upgrade', 'managed'],
  ['managed-replace', 'managed'],
] as const) {
  longExcept(test, ['managed-upgrade'])(
    `the textbook plan ${name}.yaml has no error or unknown fact, and warns only of single replicas`,
    () => {
      const { report } = check([file(`${inventory}.yaml`), file(`${name}.yaml`)], rules, { today: '2026-11-24', runs: 64 });
      assert.equal(
        report.findings
          .filter(({ severity, rule }) => severity !== 'info' || rule === 'input/unknown')
          .map(({ rule, message }) => `${rule}: ${message}`),
        inventory === 'managed' ? SINGLE_REPLICAS : [],
      );
      assert.equal(report.summary.rules, { decided: rules.length, unknown: 0 });
      assert.equal(
        report.timelines[0]!.steps.some(({ action }) => action === 'drain'),
        true,
        'it was played',
      );
    },
  );
}

test.run();
