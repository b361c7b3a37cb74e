/** A process that runs the bundled test files that it is sent, one after the other, and answers each with its counts. */
import { pathToFileURL } from 'node:url';
import type { Callback } from 'uvu';
import '../../src/plugins/registry/all.js';
import { isLongRun } from '../long.js';
import { type DeclaredSuite, type DeclaredTest, declared } from './declare.js';
import { type Group, groupIn, groupOfFile } from './groups.js';

export interface Job {
  /** The path of the source, relative to `test/`. */
  readonly name: string;
  readonly bundle: string;
  readonly groups: readonly Group[];
  /** Whether it runs the code in `dist/`. */
  readonly usesBuild: boolean;
  /** Only the tests whose title contains this text are run. */
  readonly title: string;
  /** Prints the title and time of every test. */
  readonly verbose: boolean;
}

export interface Counts {
  passed: number;
  failed: number;
  skipped: number;
  /** Tests of the file that are in a group that was not asked for. */
  otherGroups: number;
}

type UvuRun = () => Promise<[errors: string | true, passed: number, skipped: number, total: number]>;
/** With `UVU_DEFER`, uvu's `run()` queues a suite and does not start it. */
const queue: UvuRun[] = [];
Object.assign(globalThis, { UVU_DEFER: 1, UVU_QUEUE: [queue] });
const uvu = await import('uvu');

const rejections: unknown[] = [];
process.on('unhandledRejection', (reason) => rejections.push(reason));

/** uvu fails the tests after a `before` hook that throws, but does not say why. */
const printingErrors =
  (hook: Callback): Callback =>
  async (context) => {
    try {
      await hook(context);
    } catch (error) {
      console.error('\nFAIL a before hook threw:\n', error);
      throw error;
    }
  };

async function runSuite({ name, context, hooks }: DeclaredSuite, tests: readonly DeclaredTest[], job: Job): Promise<number> {
  const suite = uvu.suite(name, context);
  for (const hook of hooks.before) suite.before(printingErrors(hook));
  for (const hook of hooks.beforeEach) suite.before.each(hook);
  for (const hook of hooks.afterEach) suite.after.each(hook);
  const times: string[] = [];
  for (const { title, body } of tests)
    suite(title, async (context) => {
      const started = performance.now();
      await body(context);
      times.push(`${(performance.now() - started).toFixed(0).padStart(7)} ms  ${job.name}: ${title}`);
    });
  suite.run();
  process.stdout.write(`${job.name} `);
  const [errors, passed] = await queue.pop()!();
  if (job.verbose) console.log(times.join('\n'));
  if (errors !== true) console.log(errors);
  return passed;
}

async function runFile(job: Job): Promise<Counts> {
  const counts: Counts = { passed: 0, failed: 0, skipped: 0, otherGroups: 0 };
  const fail = (problem: string, ...details: unknown[]) => {
    counts.failed++;
    console.error(`\nFAIL ${job.name} ${problem}`, ...details);
    return counts;
  };
  declared.length = 0;
  try {
    await import(pathToFileURL(job.bundle).href);
  } catch (error) {
    return fail('did not load:\n', error);
  }
  if (declared.length === 0) return fail('registered no suite: is .run() missing?');
  if (declared.every(({ tests }) => tests.length === 0)) return fail('has no test');
  for (const suite of declared) {
    const sampled = isLongRun ? suite.tests : suite.tests.filter(({ isLong }) => !isLong);
    const named = sampled.filter(({ title }) => title.includes(job.title));
    const selected = named.filter(({ groups = ['node'] }) =>
      groups.some((group) => job.groups.includes(groupOfFile(job.name) ?? groupIn(job.name, group))),
    );
    const runnable = selected.filter(({ missing }) => missing === undefined);
    counts.otherGroups += named.length - selected.length;
    counts.skipped += selected.length - runnable.length;
    for (const missing of new Set(selected.flatMap(({ missing }) => missing ?? [])))
      console.log(`${job.name} skipped: tests that need ${missing}`);
    if (runnable.length === 0) continue;
    try {
      const passed = await runSuite(suite, runnable, job);
      counts.passed += passed;
      counts.failed += runnable.length - passed;
      // uvu would drop the results of the tests if one of these hooks threw.
      for (const hook of suite.hooks.after) await hook(suite.context);
    } catch (error) {
      fail('has a hook that threw:\n', error);
    }
  }
  // Node reports a rejection only once the current task has ended.
  await new Promise(setImmediate);
  for (const reason of rejections.splice(0)) fail('left an unhandled rejection:\n', reason);
  return counts;
}

process.on('message', (job: Job) => void runFile(job).then((counts) => process.send!(counts)));
process.on('disconnect', () => process.exit());
