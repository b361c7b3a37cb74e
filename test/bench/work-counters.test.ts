/** The work of the main commands, in counts that do not depend on the machine. A commit that raises a count says why. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from '../../src/cli/arguments.js';
import { takeWorkCounts } from '../../src/model/work-counters.js';
import { folderWith, root } from '../cli/premortem.js';
import { golden } from '../report/golden.js';
import { planOf, rollingPatch, sampleNodes, writeDump } from './production-cluster.js';
import { branchingScript } from './runbook.js';
import { long } from '../long.js';

const test = suite('work counters');

/** The smallest cluster is simulated in full, and the others with the shortcuts for large clusters. */
const WORKERS = [20, 60, 180];
const MAX_GROWTH = 4;
const BATCHES = 10;

async function countsOf(args, folder) {
  const { command, paths, values } = parse([...args, '-f', 'json', '-o', join(folder, 'output')], () => true);
  takeWorkCounts();
  const status = await (await command.load()).run(paths, values);
  assert.ok(status < 2, args.join(' '));
  return takeWorkCounts();
}

async function countsOfCluster(workers, folder) {
  const dump = join(folder, 'cluster.json');
  const plan = join(folder, 'plan.json');
  const shape = { workers, autoscaled: true };
  writeDump(dump, shape);
  writeFileSync(plan, planOf([rollingPatch(workers / BATCHES)]));
  const { unsafe } = sampleNodes(shape);
  const commands = {
    drainable: ['drainable', dump],
    'drainable NODE': ['drainable', unsafe, dump],
    fix: ['fix', dump],
    'lint of a patch': ['lint', plan, dump],
    'lint of one node': ['lint', dump, '--run', `kubectl drain ${unsafe} --ignore-daemonsets`],
    waves: ['waves', dump],
  };
  const counts = {};
  for (const [name, args] of Object.entries(commands)) counts[name] = await countsOf(args, folder);
  return counts;
}

function section(title, ...columns) {
  const counters = [...new Set(columns.flatMap(Object.keys))].sort();
  const cells = (counter) => columns.map((counts) => String(counts[counter] ?? 0).padStart(10)).join('');
  return `${title}\n${counters.map((counter) => `  ${counter.padEnd(22)}${cells(counter)}\n`).join('')}`;
}

async function inFolder(count) {
  const { folder, remove } = folderWith({});
  try {
    return await count(folder);
  } finally {
    remove();
  }
}

const countsAt = new Map();
const countsOfSize = (workers) => countsAt.getOrInsertComputed(workers, () => inFolder((folder) => countsOfCluster(workers, folder)));

test('the counts of the example are those of the golden file', async () => {
  const counts = await inFolder((folder) => countsOf(['lint', join(root, 'examples/master-reboot')], folder));
  golden('work-counters.txt', section('lint of the example', counts));
});

long(test)('the counts of the generated clusters are those of the golden file', async () => {
  const clusters = await Array.fromAsync(WORKERS, countsOfSize);
  const columnsOf = (name) => clusters.map((counts) => counts[name]);
  const sections = Object.keys(clusters[0]).map((name) => section(`${name} (${WORKERS.join(', ')} workers)`, ...columnsOf(name)));
  golden('work-growth.txt', sections.join('\n'));
});

const excessiveCounts = (small, large) =>
  Object.entries(large).flatMap(([name, counts]) =>
    Object.keys(counts)
      .filter((counter) => counts[counter] > MAX_GROWTH * (small[name][counter] ?? 0))
      .map((counter) => `${name}: ${counter}`),
  );

long(test)('three times the workers give at most four times each count', async () => {
  assert.equal(excessiveCounts(await countsOfSize(WORKERS[1]), await countsOfSize(WORKERS[2])), []);
});

long(test)('known failure: where screening begins, waves takes many more runs, each with a sample of the workloads', async () => {
  assert.equal(excessiveCounts(await countsOfSize(WORKERS[0]), await countsOfSize(WORKERS[1])), ['waves: runs for scenarios']);
});

test('four conditions that choose the nodes cost at most three times the runs of a fixed list', async () => {
  const { folder, remove } = folderWith({ 'fixed.sh': branchingScript(false), 'branching.sh': branchingScript(true) });
  try {
    const runsOf = async (file) => {
      const counts = await countsOf(['lint', join(folder, file), join(root, 'examples/shop/cluster.yaml'), '--no-mitigations'], folder);
      return Object.entries(counts).reduce((sum, [name, count]) => sum + (name.startsWith('runs') ? count : 0), 0);
    };
    const fixed = await runsOf('fixed.sh');
    const branching = await runsOf('branching.sh');
    assert.ok(branching > fixed && branching <= 3 * fixed, `${branching} against ${fixed}`);
  } finally {
    remove();
  }
});

test.run();
