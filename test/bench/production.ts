/** The time and memory of commands on production-shaped clusters. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { sumOf } from '../../src/model/collections.js';
import { planOf, rollingPatch, sampleNodes, writeDump } from './production-cluster.js';

const METER = "process.on('exit', () => console.error(`maxRSS=${process.resourceUsage().maxRSS}`));";

/** Stands in for a terminal, and ends the process when the first row of a node is drawn. */
const TERMINAL = `Object.assign(process.stdin, { isTTY: true, setRawMode() { return this; } });
process.env.TERM = 'xterm';
Object.assign(process.stdout, { isTTY: true, columns: 80, rows: 24, write: (text) => !/ (cp|worker)-\\d+ /.test(text) || process.exit(0) });`;

/** One run of Node. The CPU time is that of the shell's `times`, so it includes helm and kustomize. */
export function measure(folder: string, args: readonly string[]) {
  const showsScreen = args[1] === 'review' && !args.includes('--plain');
  writeFileSync(join(folder, 'meter.cjs'), showsScreen ? METER + TERMINAL : METER);
  const started = performance.now();
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  const command = ['-c', '"$@" >/dev/null; [ $? -le 1 ] && times', 'sh', process.execPath, '-r', './meter.cjs', ...args];
  const { status, stdout, stderr } = spawnSync('sh', command, { cwd: folder, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${args.join(' ')} failed: ${stderr}`);
  return {
    wall: (performance.now() - started) / 1000,
    cpu: sumOf([...stdout.matchAll(/(\d+)m([\d.]+)s/g)], ([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds)),
    mib: Number([...stderr.matchAll(/maxRSS=(\d+)/g)].at(-1)[1]) / 1024,
  };
}

type Cost = ReturnType<typeof measure>;

/** The run with the median time, and the largest memory of all. */
const typical = (costs: readonly Cost[]): Cost => ({
  ...costs.toSorted((a, b) => a.wall - b.wall)[costs.length >> 1]!,
  mib: Math.max(...costs.map(({ mib }) => mib)),
});

const describe = ({ wall, cpu, mib }: Cost) => `${wall.toFixed(1)} s (CPU ${cpu.toFixed(1)} s), ${mib.toFixed(0)} MiB`;
const ratio = (cost: Cost, base: Cost, most: number) =>
  `${(cost.wall / base.wall).toFixed(1)} (CPU ${(cost.cpu / base.cpu).toFixed(1)}), at most ${most}: ${cost.wall / base.wall <= most ? 'ok' : 'TOO MUCH'}`;

const ONE_NODE = planOf([{ ...rollingPatch(1), each: { nodes: ['worker-1'] } }]);

/** Writes the inputs, and returns the arguments of each command. With autoscalers, the advice for a node includes verified patches. */
export function largeCommands(folder: string, workers: number): Record<string, string[]> {
  // `lint` also reads the dumps beside a plan, so each file has its own folder.
  function file(name: string, content: string | Parameters<typeof writeDump>[1]): string {
    const path = join(mkdtempSync(join(folder, 'input-')), name);
    if (typeof content === 'string') writeFileSync(path, content);
    else writeDump(path, content);
    return path;
  }
  const dump = file('cluster.json', { workers });
  const version = file('version.json', JSON.stringify({ serverVersion: { gitVersion: 'v1.33.4' } }));
  const lint = (plan: string) => ['lint', file('plan.json', plan), '--inventory', dump];
  const { safe, unsafe } = sampleNodes({ workers });
  return {
    'drainable NODE, safe': ['drainable', safe, dump],
    'drainable NODE with advice': ['drainable', unsafe, dump],
    'drainable NODE with patches': ['drainable', unsafe, file('cluster.json', { workers, autoscaled: true })],
    'drainable of all nodes': ['drainable', dump],
    upgradable: ['upgradable', version, dump],
    waves: ['waves', dump],
    'lint of one node': lint(ONE_NODE),
    'lint --run': ['lint', dump, '--run', `kubectl drain ${unsafe} --ignore-daemonsets`],
    'lint of 20 batches': lint(planOf([rollingPatch(Math.ceil(workers / 20))])),
    'lint of one at a time': lint(planOf([rollingPatch(1)])),
    'first rows of review': ['review', dump],
  };
}

const MAX_MIB = 2048;
const describeMemory = (cost: Cost) => `${describe(cost)}, at most ${MAX_MIB} MiB: ${cost.mib <= MAX_MIB ? 'ok' : 'TOO MUCH'}`;

/** One run of each command whose name matches `pattern`. */
export function production(cli: string, folder: string, workers: number, pattern = ''): void {
  for (const [name, args] of Object.entries(largeCommands(folder, workers)))
    if (new RegExp(pattern).test(name)) console.log(`${name.padEnd(34)} ${describeMemory(measure(folder, [cli, ...args]))}`);
}

/** A dump with pods of realistic size: 2 GB for 5,000 workers. The plan patches one node, so reading dominates. */
export function largeDump(cli: string, folder: string, workers: number): void {
  writeDump(join(folder, 'cluster.json'), { workers, verbose: true });
  writeFileSync(join(folder, 'plan.json'), ONE_NODE);
  const megabytes = (statSync(join(folder, 'cluster.json')).size / 1e6).toFixed(0);
  console.log(`${workers} workers, ${megabytes} MB: lint ${describeMemory(measure(folder, [cli, 'lint', 'cluster.json', 'plan.json']))}`);
}

/** `drainable` against `upgradable` on the typical cluster of the corpus, or else on examples/shop. Medians of nine alternating runs. */
export function smallCluster(cli: string, folder: string): void {
  const corpus = process.env.PREMORTEM_CORPUS;
  const path = corpus ? resolve(corpus, 'typical-cluster') : resolve('examples/shop');
  const rounds = Array.from({ length: 9 }, () => ['drainable', 'upgradable'].map((command) => measure(folder, [cli, command, path])));
  const [drainable, upgradable] = [0, 1].map((index) => typical(rounds.map((round) => round[index])));
  console.log(`${path}: drainable ${describe(drainable)}; upgradable ${describe(upgradable)}\n  ${ratio(drainable, upgradable, 2.5)}`);
}
