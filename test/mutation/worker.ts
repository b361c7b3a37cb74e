/** Usage: node worker.js JOB. Runs single tests of bundled files, and exits with 1 at the first failure. */
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Callback } from 'uvu';
import { isLongRun } from '../long.js';
import { type DeclaredSuite, type DeclaredTest, declared } from '../runner/declare.js';
import { mutation } from './switch.js';

export interface TestRef {
  readonly bundle: string;
  /** Its position among the Node-only tests of the file. */
  readonly index: number;
}

export interface MeasuredTest extends TestRef {
  readonly seconds: number;
  /** The ids of the mutants that it runs, or that its file runs while it loads. */
  readonly reached: readonly string[];
}

/** Either all tests of some files without a mutant, whose measurements go to `output`, or some tests with one. */
export type Job =
  { readonly bundles: readonly string[]; readonly output: string } | { readonly mutant: string; readonly tests: readonly TestRef[] };

type LoadedTest = DeclaredTest & { readonly suite: DeclaredSuite };

const files = new Map<string, LoadedTest[]>();
const started = new Set<DeclaredSuite>();

async function call(callbacks: readonly Callback[], { context }: DeclaredSuite): Promise<void> {
  for (const callback of callbacks) await callback(context as Parameters<Callback>[0]);
}

/** Also runs the `before` hooks. */
async function load(bundle: string): Promise<LoadedTest[]> {
  if (files.has(bundle)) return files.get(bundle)!;
  // The registry loads the sources, which must not happen before the mutant is active.
  await import('../../src/plugins/registry/all.js');
  await import(pathToFileURL(bundle).href);
  const all = declared.splice(0).flatMap((suite) => suite.tests.map((test) => ({ ...test, suite })));
  const tests = all.filter(
    ({ groups = ['node'], missing, isLong }) => groups.includes('node') && missing === undefined && (isLongRun || !isLong),
  );
  files.set(bundle, tests);
  for (const suite of new Set(tests.map((test) => test.suite))) {
    started.add(suite);
    await call(suite.hooks.before, suite);
  }
  return tests;
}

async function runTest({ title, body, suite }: LoadedTest): Promise<void> {
  try {
    await call([...suite.hooks.beforeEach, body, ...suite.hooks.afterEach], suite);
  } catch (error) {
    console.error(`FAIL ${title}\n`, error);
    throw error;
  }
}

/** Runs each file backwards, so that a test which relies on an earlier one fails here, and not later as a false kill. */
async function measure(bundle: string): Promise<MeasuredTest[]> {
  mutation.reached.clear();
  const tests = await load(bundle);
  const whileLoading = [...mutation.reached];
  const measured: MeasuredTest[] = [];
  for (const [index, test] of [...tests.entries()].reverse()) {
    mutation.reached = new Set(whileLoading);
    const start = performance.now();
    await runTest(test);
    measured.push({ bundle, index, seconds: (performance.now() - start) / 1000, reached: [...mutation.reached] });
  }
  return measured;
}

const job: Job = JSON.parse(readFileSync(process.argv[2]!, 'utf8'));
try {
  if ('mutant' in job) {
    mutation.active = job.mutant;
    for (const { bundle, index } of job.tests) await runTest((await load(bundle))[index]!);
  } else {
    const measured: MeasuredTest[] = [];
    for (const bundle of job.bundles) measured.push(...(await measure(bundle)));
    writeFileSync(job.output, JSON.stringify(measured));
  }
} finally {
  for (const suite of started) await call(suite.hooks.after, suite);
}
process.exit(0);
