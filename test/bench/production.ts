/** `lint` on production-shaped clusters, against a process that only parses the same dump. Medians of three runs. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { planOf, rollingPatch, sampleNodes, writeDump } from './production-cluster.js';

const METER = "process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())));";
const PARSE = "JSON.parse(require('node:fs').readFileSync(process.argv[1], 'utf8'))";

export function measure(folder: string, args: readonly string[]) {
  writeFileSync(join(folder, 'meter.cjs'), METER);
  const started = performance.now();
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  const child = spawnSync(process.execPath, ['-r', './meter.cjs', ...args], { cwd: folder, env, encoding: 'utf8', maxBuffer: 1 << 28 });
  if (child.status !== 0 && child.status !== 1) throw new Error(`${args.join(' ')} failed: ${child.stderr}${child.stdout}`);
  const usage = JSON.parse(child.stderr.trim().split('\n').at(-1)!) as NodeJS.ResourceUsage;
  return { wall: (performance.now() - started) / 1000, cpu: (usage.userCPUTime + usage.systemCPUTime) / 1e6, mib: usage.maxRSS / 1024 };
}

type Cost = ReturnType<typeof measure>;

const ROUNDS = 3;
/** The run with the median time, and the largest memory of all. */
const typical = (costs: readonly Cost[]): Cost => ({
  ...costs.toSorted((a, b) => a.wall - b.wall)[costs.length >> 1]!,
  mib: Math.max(...costs.map(({ mib }) => mib)),
});

const describe = ({ wall, cpu, mib }: Cost) => `${wall.toFixed(1)} s (CPU ${cpu.toFixed(1)} s), ${mib.toFixed(0)} MiB`;
const ratio = (cost: Cost, base: Cost, most: number) =>
  `${(cost.wall / base.wall).toFixed(1)} (CPU ${(cost.cpu / base.cpu).toFixed(1)}), at most ${most}: ${cost.wall / base.wall <= most ? 'ok' : 'TOO MUCH'}`;

function generate(folder: string, workers: number, batch: number, verbose: boolean): string {
  writeDump(join(folder, 'cluster.json'), { workers, verbose });
  writeFileSync(join(folder, 'plan.json'), planOf([rollingPatch(batch)]));
  return `${workers} workers, ${batch} at a time, ${(statSync(join(folder, 'cluster.json')).size / 1e6).toFixed(0)} MB`;
}

const ONE_NODE = planOf([{ ...rollingPatch(1), each: { nodes: ['worker-1'] } }]);

/** The targets: how many times as long as `JSON.parse` each plan may take. */
const TARGETS = { batches: 15, serial: 20, node: 5 };

/** Measures a cluster and one of a tenth of its size. The plan patches all workers in 20 batches, all one at a time, or one node. */
export function production(cli: string, folder: string, largest: number, plan: keyof typeof TARGETS): void {
  const [small, large] = [Math.ceil(largest / 10), largest].map((workers) => {
    const name = generate(folder, workers, plan === 'batches' ? Math.ceil(workers / 20) : 1, false);
    if (plan === 'node') writeFileSync(join(folder, 'plan.json'), ONE_NODE);
    const rounds = Array.from({ length: ROUNDS }, () => ({
      parse: measure(folder, ['-e', PARSE, 'cluster.json']),
      lint: measure(folder, [cli, 'lint', 'cluster.json', 'plan.json']),
    }));
    const parse = typical(rounds.map((round) => round.parse));
    const lint = typical(rounds.map((round) => round.lint));
    console.log(`${name}: lint ${describe(lint)}; JSON.parse ${describe(parse)}\n  lint / JSON.parse ${ratio(lint, parse, TARGETS[plan])}`);
    return lint;
  });
  console.log(`10 times the size: ${ratio(large!, small!, 12)}\nmemory under 2048 MiB: ${large!.mib < 2048 ? 'ok' : 'TOO MUCH'}`);
}

/** Stands in for a terminal, and ends the process when the first row of a node is drawn. */
const TERMINAL = `Object.assign(process.stdin, { isTTY: true, setRawMode() { return this; } });
process.env.TERM = 'xterm';
Object.assign(process.stdout, { isTTY: true, columns: 80, rows: 24, write: (text) => !/ (cp|worker)-\\d+ /.test(text) || process.exit(0) });`;

/** The answers about a cluster against the parse, in turns. With autoscalers, the advice for a node includes verified patches. */
export function answers(cli: string, folder: string, workers: number, rounds = ROUNDS): void {
  console.log(generate(folder, workers, Math.ceil(workers / 20), false));
  // `lint` also reads the dumps beside a plan.
  const apart = mkdtempSync(`${folder}-`);
  process.on('exit', () => rmSync(apart, { recursive: true }));
  writeDump(join(apart, 'autoscaled.json'), { workers, autoscaled: true });
  writeFileSync(join(apart, 'version.json'), JSON.stringify({ serverVersion: { gitVersion: 'v1.33.4' } }));
  writeFileSync(join(folder, 'terminal.cjs'), TERMINAL);
  const { safe, unsafe } = sampleNodes({ workers });
  const commands = [
    [`drainable ${safe} cluster.json`, 5],
    [`drainable ${unsafe} cluster.json`, 8],
    [`drainable ${unsafe} ${apart}/autoscaled.json`, 8],
    ['drainable cluster.json', 15],
    [`upgradable ${apart}/version.json cluster.json`, 6],
    ['waves cluster.json', 20],
    ['lint plan.json cluster.json', 15],
    ['review cluster.json', 6],
  ] as const;
  for (const [command, most] of commands) {
    const args = [...(command.startsWith('review') ? ['-r', './terminal.cjs'] : []), cli, ...command.split(' ')];
    const pairs = Array.from({ length: rounds }, () => [measure(folder, args), measure(folder, ['-e', PARSE, args.at(-1)!])]);
    const [cost, parse] = [0, 1].map((index) => typical(pairs.map((pair) => pair[index])));
    console.log(
      `${command.replace(`${apart}/`, '')}: ${describe(cost)}; against JSON.parse (${parse.wall.toFixed(2)} s) ${ratio(cost, parse, most)}`,
    );
  }
}

/** The CPU time of the published incident against that of an earlier build. Medians of 15 alternating runs. */
export function againstEarlier(cli: string, earlier: string, folder: string): void {
  const pairs = Array.from({ length: 15 }, () =>
    [cli, earlier].map((one) => measure(folder, [one, 'lint', resolve('examples/master-reboot')]).cpu),
  );
  const [now, before] = [0, 1].map((index) => pairs.map((pair) => pair[index]).sort((a, b) => a - b)[7]);
  console.log(`lint the example: ${(now / before).toFixed(2)} (${now.toFixed(2)} s / ${before.toFixed(2)} s of CPU), at most 1.25`);
}

/** A dump with pods of realistic size: 2 GB for 5,000 workers. The plan patches one node, so reading dominates. */
export function largeDump(cli: string, folder: string, workers: number): void {
  const name = generate(folder, workers, 1, true);
  writeFileSync(join(folder, 'plan.json'), ONE_NODE);
  console.log(`${name}: lint ${describe(measure(folder, [cli, 'lint', 'cluster.json', 'plan.json']))}`);
}

/** `drainable` against `upgradable` on the typical cluster of the corpus, or else on examples/shop. Medians of nine alternating runs. */
export function smallCluster(cli: string, folder: string): void {
  const corpus = process.env.PREMORTEM_CORPUS;
  const path = corpus ? resolve(corpus, 'typical-cluster') : resolve('examples/shop');
  const rounds = Array.from({ length: 9 }, () => ['drainable', 'upgradable'].map((command) => measure(folder, [cli, command, path])));
  const [drainable, upgradable] = [0, 1].map((index) => typical(rounds.map((round) => round[index])));
  console.log(`${path}: drainable ${describe(drainable)}; upgradable ${describe(upgradable)}\n  ${ratio(drainable, upgradable, 2.5)}`);
}
