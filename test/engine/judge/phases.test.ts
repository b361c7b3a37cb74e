/**
 * A plan that changes a fact between steps is judged in phases. A change without effect must neither add nor remove findings, even if a
 * rule relates steps in different phases.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judge } from '../../../src/engine/judge/judge.js';
import type { World } from '../../../src/engine/judge/relation.js';
import type { TimelineStep } from '../../../src/model/timeline.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { catalogueRules, folder } from './rules.js';
import { longExcept } from '../../long.js';

const test = suite('judge/phases');

/** The plan with an empty `configure` before each step. */
function interrupted(world: World): World {
  const steps = world.timeline.steps.flatMap((move, index): TimelineStep[] => {
    const { kind, at } = move.step;
    const step = { kind, at, gates: [], id: `nothing-${index}`, action: 'configure', set: {} } as const;
    return [{ id: step.id, action: 'configure', from: move.from, to: move.from, nodes: [], nodeCount: 0, parts: [], step }, move];
  });
  return { ...world, timeline: { ...world.timeline, steps } };
}

/** Ignores the node counts of missing facts: members of a group that different phases affect are counted once. */
const describeFindings = (world: World): string[] =>
  judge(catalogueRules, world)
    .findings.map(({ rule, severity, message }) => `${rule} ${severity}: ${message.replace(/ of \d+ nodes \((\S+) first\)/, ' of $1')}`)
    .sort();

for (const area of readdirSync(folder, { withFileTypes: true }).filter((one) => one.isDirectory()))
  longExcept(test, ['dependency', 'service'])(
    `${area.name} rules report the same findings when no-op steps split the plan into phases`,
    () => {
      for (const rule of readdirSync(join(folder, area.name)))
        for (const name of ['bad.yaml', 'good.yaml']) {
          const file = join(area.name, rule, name);
          const { pairs } = read([parseInput({ file, text: readFileSync(join(folder, file), 'utf8') })]);
          for (const { inventory, plan } of pairs) {
            const world = { inventory, plan, timeline: simulate(inventory, plan, { runs: 1, changes: false }) };
            assert.equal(describeFindings(interrupted(world)), describeFindings(world), file);
          }
        }
    },
  );

test.run();
