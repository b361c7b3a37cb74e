/** The decisions of `drainable` for `review`, which must keep answering keys meanwhile. */
import { existsSync, statSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { cached, lazy } from '../../model/memoize.js';
import type { DrainAnswer, DrainQuestion, ReviewHost } from '../../review/host.js';
import { isUserFile } from '../discovery/drills.js';
import { CommandError } from '../errors.js';
import type { FixContext } from '../fix/linter.js';
import { elapsed } from '../system/elapsed.js';
import { startThread, workerChunk } from '../workers/start.js';
import { type Cluster, clusterIn, selectNodes } from './cluster.js';
import { assessDrains } from './drainable.js';

/** What a worker thread needs to read the files itself, which costs the drawing thread less than copying them. */
export interface NodeTask extends Pick<FixContext, 'paths' | 'options'> {
  readonly folders: readonly string[];
}

/** The progress of a question as text, or its answer. */
type Step = string | DrainAnswer;

/** How long work continues before progress is reported, in milliseconds. A drain that has begun is always finished. */
const SLICE = 12;
export const WORKER_SLICE = 200;

function* answerQuestion(cluster: () => Cluster, { nodes }: DrainQuestion): Generator<string, DrainAnswer> {
  try {
    const { inventory } = cluster();
    const selected = selectNodes(inventory, nodes ?? [], undefined);
    const drains = nodes ? [selected] : selected.map((name) => [name]);
    const work = assessDrains(cluster(), { drains, detailed: nodes ?? [], isDecisive: false });
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return { ...step.value, file: inventory.at.file };
      yield `${step.value} of ${drains.length}`;
    }
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return { why: [error.message, error.hint].filter(Boolean).join(': ') };
  }
}

/** Returns a function that works on a question for `slice` milliseconds. An interrupted question continues where it stopped. */
export function createStepper(readContext: () => FixContext, slice: number): (question: DrainQuestion) => Step {
  const context = lazy((): FixContext => {
    const { inputs, ...rest } = readContext();
    const parsed = inputs.parsed.flatMap((one) => (one.runbook ? [] : { ...one, factsOnly: true as const }));
    return { ...rest, inputs: { ...inputs, parsed } };
  });
  const clusters = new Map<string | undefined, Cluster>();
  const clusterNamed = (name: string | undefined): Cluster => cached(clusters, name, () => clusterIn(context(), name));
  const running = new Map<string, Generator<string, DrainAnswer>>();
  const answers = new Map<string, DrainAnswer>();
  return (question) => {
    const key = JSON.stringify([question.cluster, question.nodes]);
    const work = cached(running, key, () => answerQuestion(() => clusterNamed(question.cluster), question));
    const end = elapsed() + slice;
    while (!answers.has(key)) {
      const { done, value } = work.next();
      if (done) answers.set(key, value);
      else if (elapsed() >= end) return value;
    }
    return answers.get(key)!;
  };
}

interface Stepper {
  readonly step: (question: DrainQuestion) => Promise<Step>;
  readonly close: () => void;
}

function stepOnThisThread(context: FixContext): Stepper {
  const step = createStepper(() => context, SLICE);
  return { step: async (question) => step(await setImmediate(question)), close: () => undefined };
}

/** The worker replies to each message once, in order. */
function stepOnWorker(chunk: string, task: NodeTask): Stepper {
  const worker = startThread(chunk, task);
  const waiting: ((step: Step) => void)[] = [];
  const crash = new Promise<never>((_, reject) => worker.on('error', reject));
  crash.catch(() => undefined);
  worker.on('message', (step: Step) => waiting.shift()!(step));
  return {
    step(question) {
      worker.postMessage(question);
      return Promise.race([crash, new Promise<Step>((resolve) => waiting.push(resolve))]);
    },
    close: () => void worker.terminate(),
  };
}

export interface NodeTable {
  readonly drains: ReviewHost['drains'];
  readonly close: () => void;
}

/** Answers for one version of the files. Without a worker chunk, or if an input is a pipe, keys are handled between two drains. */
export function openNodeTable(context: FixContext, folders: readonly string[]): NodeTable {
  const { paths, options, inputs } = context;
  const chunk = workerChunk('node-worker');
  const canReadAgain = inputs.parsed.every(({ file }) => !isUserFile(file) || statSync(file, { throwIfNoEntry: false })?.isFile());
  const { step, close } = existsSync(chunk) && canReadAgain ? stepOnWorker(chunk, { paths, options, folders }) : stepOnThisThread(context);
  return {
    async drains(question, { report, signal }) {
      for (;;) {
        const next = await step(question);
        signal.throwIfAborted();
        if (typeof next !== 'string') return next;
        if (!question.nodes) report(next);
      }
    },
    close,
  };
}
