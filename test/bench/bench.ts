/**
 * What premortem costs beside what it must cost, as ratios measured side by side in one run, because wall-clock times alone say
 * more about the machine. Run by `npm run bench`; no test asserts any of it. Each pair takes turns, and medians are compared.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import '../../src/plugins/registry/all.js';
import { embedded } from '../../src/tooling/embedded.js';
import { COMMON_JS_BANNER, withoutDevtools } from '../../src/tooling/screens.js';
import { cachedBump } from './checks.js';
import { choosing } from './choices.js';
import { clusterList, plan } from './cluster.js';
import { againstEarlier } from './earlier.js';
import { advising, fixing } from './fix.js';
import { fleet } from './fleet.js';
import { changeInFleet, changeInOne, gitopsRuns } from './gitops.js';
import type * as Gate from './gate.js';
import { judging } from './judge.js';
import type * as NextWave from './next-wave.js';
import { largeDump, measure, production, smallCluster } from './production.js';
import type { inProcess as InProcess } from './simulate.js';
import { longScript } from './runbook.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
const cli = join(root, 'dist/cli.cjs');
const folder = mkdtempSync(join(tmpdir(), 'premortem-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

// No cache can be created below a file, so every run renders.
process.env.XDG_CACHE_HOME = cli;

/** Runs one new process, which must exit with 0 or 1. Node.js also exits with 1 after an uncaught error, and then prints its version. */
function node(...args: string[]) {
  const child = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 });
  if (child.error || child.status === null || child.status > 1 || child.stderr.includes(`Node.js ${process.version}`))
    throw new Error(`${args.join(' ')} ended with ${child.status}: ${child.stderr}`);
  return child;
}

/** Wall clock of one run in milliseconds. */
function time(args: readonly string[]): number {
  const started = performance.now();
  node(...args);
  return performance.now() - started;
}

/** The most memory one run held in MiB: the kernel's own figure, as the process reports it at its end. Apart from the timed runs, which the meter would slow down. */
function memory(args: readonly string[]): number {
  writeFileSync(
    join(folder, 'meter.mjs'),
    "process.on('exit', () => process.stderr.write(`maxRSS=${process.resourceUsage().maxRSS}\\n`));\n",
  );
  const { stderr } = node('--import', join(folder, 'meter.mjs'), ...args);
  return Number(/maxRSS=(\d+)/.exec(stderr)?.[1]) / 1024;
}

const median = (numbers: readonly number[]) => [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)]!;

function compare(what: string, ours: readonly string[], theirs: readonly string[], rounds: number, limit?: number, most?: number): void {
  const pairs = Array.from({ length: rounds }, () => [time(ours), time(theirs)] as const);
  const [a, b] = [median(pairs.map(([ms]) => ms)), median(pairs.map(([, ms]) => ms))];
  const ratio = a / b;
  const held = memory(ours);
  const figures = `${what.padEnd(34)} ${ratio.toFixed(2)}  (${a.toFixed(0)} ms / ${b.toFixed(0)} ms, ${held.toFixed(0)} MiB)`;
  if (limit === undefined) return console.log(figures);
  const verdict = ratio <= limit && (most === undefined || held <= most) ? 'ok' : 'TOO MUCH';
  console.log(`${figures}  at most ${limit}${most ? `, ${most} MiB` : ''}: ${verdict}`);
}

/** Bundles a benchmark as `dist/` is bundled. tsx keeps the name of every function, which would be much of what is measured. */
async function bundled(name: string): Promise<string> {
  const outfile = join(folder, `${name}.mjs`);
  const entry = fileURLToPath(new URL(`${name}.ts`, import.meta.url));
  const define = { 'import.meta.url': JSON.stringify(pathToFileURL(entry).href) };
  await build({
    entryPoints: [entry],
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    outfile,
    define,
    plugins: [embedded, withoutDevtools],
    banner: { js: COMMON_JS_BANNER },
    logLevel: 'warning',
  });
  return pathToFileURL(outfile).href;
}

async function simulation(): Promise<void> {
  const { inProcess } = (await import(await bundled('simulate'))) as { readonly inProcess: typeof InProcess };
  inProcess();
}

async function gate(workers = 500): Promise<void> {
  const { gateMemory, gatePolls } = (await import(await bundled('gate'))) as typeof Gate;
  for (const verbose of [true, false]) await gatePolls(workers, verbose);
  await gateMemory(1000);
}

async function nextWave(workers = 500): Promise<void> {
  const { waveDecisions } = (await import(await bundled('next-wave'))) as typeof NextWave;
  await waveDecisions(folder, workers);
}

/** `import` reads a runbook without simulating it. */
function runbook(): void {
  const script = join(folder, 'long.sh');
  writeFileSync(script, longScript(1000));
  compare(
    'read 1,000 lines / lint the example',
    [cli, 'import', script, 'examples/runbooks/shell/cluster.yaml'],
    [cli, 'lint', 'examples/master-reboot'],
    7,
    1,
  );
}

/** The CPU time of the careless example runbooks without their clusters. `import` only reads them. */
function withoutCluster(): void {
  const copy = join(folder, 'runbooks');
  cpSync(join(root, 'examples/runbooks'), copy, { recursive: true, filter: (file) => !/(?:cluster|premortem)\.yaml$/.test(file) });
  const runbooks = {
    script: ['shell/reboot-control-plane.sh'],
    playbook: ['ansible/reboot.yml', '--', '-i', join(copy, 'ansible/hosts.ini')],
    Markdown: ['markdown/kernel-update.md'],
  };
  for (const [name, [file, ...args]] of Object.entries(runbooks)) {
    const cpuOf = (command: string) => measure(folder, [cli, command, join(copy, file), ...args]).cpu;
    const pairs = Array.from({ length: 9 }, () => [cpuOf('lint'), cpuOf('import')]);
    const [lint, read] = [0, 1].map((index) => median(pairs.map((pair) => pair[index])));
    const figures = `${(lint / read).toFixed(2)}  (${lint.toFixed(2)} s / ${read.toFixed(2)} s of CPU)`;
    console.log(`${`${name}, no cluster / import`.padEnd(34)} ${figures}  at most 2: ${lint / read <= 2 ? 'ok' : 'TOO MUCH'}`);
  }
}

if (process.argv[2] === 'assumed') {
  withoutCluster();
  process.exit();
}

if (process.argv[2] === 'runbook') {
  runbook();
  process.exit();
}

// Minutes of both cores: only where it is asked for, `npm run bench -- fleet [CLUSTERS]`.
if (process.argv[2] === 'fleet') {
  console.log(fleet(cli, Number(process.argv[3] ?? 1000)));
  process.exit();
}

if (process.argv[2] === 'gitops') {
  compare('diff, 400 / 40 kustomizations', [cli, ...changeInOne(folder, 400)], [cli, ...changeInOne(folder, 40)], 5, 2);
  for (const where of ['overlay', 'base'] as const)
    compare(
      `diff of one ${where}, 2,000 / 200 Applications`,
      [cli, ...changeInFleet(folder, 50, where)],
      [cli, ...changeInFleet(folder, 5, where)],
      3,
      10,
    );
  for (const { name, diff, baseline } of gitopsRuns(folder)) compare(name, [cli, ...diff], baseline, 3, 3);
  process.exit();
}

if (process.argv[2] === 'bump') {
  cachedBump(cli, process.argv.slice(3), folder);
  process.exit();
}

if (process.argv[2] === 'earlier') {
  const [earlier, pattern, rounds] = process.argv.slice(3);
  if (earlier === undefined) throw new Error('usage: npm run bench -- earlier EARLIER/dist/cli.cjs [PATTERN [ROUNDS]]');
  againstEarlier(cli, resolve(earlier), folder, pattern, Number(rounds) || undefined);
  process.exit();
}

const SCALE_BENCHMARKS: Record<string, (size?: number) => unknown> = {
  production: (workers = 5000) => production(cli, folder, workers, process.argv[4]),
  choices: () => choosing(cli, folder, resolve(process.argv[3] ?? 'examples/shop')),
  small: () => smallCluster(cli, folder),
  dump: (workers = 5000) => largeDump(cli, folder, workers),
  advice: () => advising(cli, folder),
  fix: (workers = 200) => fixing(cli, folder, workers),
  editor: async (edits) => (await import('./editor.js')).editing(cli, folder, edits),
  interfaces: async () => (await import('./interfaces.js')).interfaces(cli, folder),
  gate,
  'next-wave': nextWave,
  screening: async (seeds = 1) => (await import('./screening.js')).screening(seeds),
};
const scaleBenchmark = SCALE_BENCHMARKS[process.argv[2] ?? ''];
if (scaleBenchmark) {
  await scaleBenchmark(Number(process.argv[3]) || undefined);
  process.exit();
}

// What a simulation costs, without the rest.
if (process.argv[2] === 'simulate') {
  await simulation();
  process.exit();
}

// The same screens and the same simulation as in `dist/`, run from their sources.
if (process.argv[2] === 'review') {
  console.log(await (await import('./review.js')).whatIfs());
  process.exit();
}

try {
  const [yaml, json, steps, load] = ['nodes.yaml', 'nodes.json', 'plan.yaml', 'load.mjs'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
    string,
  ];
  const list = clusterList(10_000);
  writeFileSync(yaml, list.yaml);
  writeFileSync(json, list.json);
  writeFileSync(steps, plan('nodes.yaml'));
  const library = import.meta.resolve('js-yaml');
  writeFileSync(
    load,
    `import { readFileSync } from 'node:fs'; import { load } from ${JSON.stringify(library)}; load(readFileSync(process.argv[2], 'utf8'));\n`,
  );
  console.log(
    `Node ${process.version}; the YAML list has ${(list.yaml.length / 1e6).toFixed(1)} MB; medians of runs that take turns (ours / theirs, our peak memory)\n`,
  );

  compare('--version / node -e 0', [cli, '--version'], ['-e', '0'], 15, 1.2);
  const example = () => compare('lint the example / node -e 0', [cli, 'lint', 'examples/master-reboot'], ['-e', '0'], 15);
  example();
  // Node reads the certificates that this names at every start, a tenth of a second and more: beside that everything looks short.
  const { NODE_EXTRA_CA_CERTS: certificates } = process.env;
  if (certificates !== undefined) {
    console.log('the same without NODE_EXTRA_CA_CERTS, which slows down every start of Node here:');
    delete process.env.NODE_EXTRA_CA_CERTS;
    example();
    process.env.NODE_EXTRA_CA_CERTS = certificates;
  }
  compare('lint 10,000 nodes / js-yaml load', [cli, 'lint', yaml, steps], [load, yaml], 7, 1.6, 350);
  writeFileSync(steps, plan('nodes.json'));
  compare('lint 10,000 nodes, JSON / the same', [cli, 'lint', json, steps], [load, yaml], 3, 1.6, 350);
  runbook();
  withoutCluster();
  judging();
  await simulation();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
