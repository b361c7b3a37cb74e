/** Chooses the thread that answers a question of `review` about a cluster. The screens must keep answering keys meanwhile. */
import { existsSync, statSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { canAffordThorough } from '../../maintenance/drains.js';
import { nodesIn } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import type { Question } from '../../review/cluster/questions.js';
import type { ReviewHost } from '../../review/host.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Files, FixContext } from '../../maintenance/linter.js';
import { startThread, workerChunk } from '../workers/start.js';
import { createStepper, type Step, type Stepper } from './answers.js';

/** What a worker thread needs to read the files itself, which costs the drawing thread less than copying them. */
export interface NodeTask extends Pick<FixContext, 'paths' | 'options'> {
  readonly folders: readonly string[];
}

/** How long work continues before keys are handled and new rows are drawn, in milliseconds. */
export const SLICE = 50;

/** The worker replies to each message once, in order. */
function stepOn(worker: Worker): (...message: Parameters<Stepper>) => Promise<Step> {
  const waiting: ((step: Step) => void)[] = [];
  const crash = new Promise<never>((_, reject) => worker.on('error', reject));
  crash.catch(() => undefined);
  worker.on('message', (step: Step) => waiting.shift()!(step));
  return (...message) => {
    worker.postMessage(message);
    return Promise.race([crash, new Promise<Step>((resolve) => waiting.push(resolve))]);
  };
}

export interface ClusterThread {
  readonly ask: ReviewHost['ask'];
  readonly close: () => void;
}

/**
 * Answers for one version of the files. The table of a large cluster consists of short simulations, so it is decided here, from the `files`
 * that have been read. So is all else if there is no worker chunk, or if an input is a pipe.
 */
export function openClusterThread(context: FixContext, folders: readonly string[], files: Files | undefined): ClusterThread {
  const { paths, options, inputs } = context;
  const chunk = workerChunk('node-worker');
  const canReadAgain = inputs.parsed.every(({ file }) => !isUserFile(file) || statSync(file, { throwIfNoEntry: false })?.isFile());
  const isLarge = files?.read.inventories.every((inventory) => !canAffordThorough(inventory, nodesIn(inventory))) === true;
  const staysHere = ({ asks, choices }: Question): boolean =>
    !existsSync(chunk) || !canReadAgain || (isLarge && asks === 'nodes' && !choices.some(({ kind }) => kind === 'patch'));
  const here = createStepper(() => context, SLICE, files);
  let worker: Worker | undefined;
  const there = lazy(() => stepOn((worker = startThread<NodeTask>(chunk, { paths, options, folders }))));
  return {
    async ask(question, signal, onRows) {
      const step = staysHere(question) ? here : there();
      for (let known = 0; ; ) {
        await setImmediate();
        signal.throwIfAborted();
        const next = await step(question, known);
        if ('answer' in next) return next.answer;
        known += next.rows.length;
        if (next.rows.length > 0) onRows(next.rows);
      }
    },
    close: () => void worker?.terminate(),
  };
}
