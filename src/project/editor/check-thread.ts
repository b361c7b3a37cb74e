/** Runs checks in order on a worker thread, so that the server keeps reading edits. The single-file build has no workers. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { Worker } from 'node:worker_threads';
import { lazy } from '../../model/memoize.js';
import { startThread, workerChunk } from '../workers/start.js';
import type { Checker } from './checker.js';
import { type CheckRequest, type CheckResult, failedCheck } from './request.js';

/** Undefined if `signal` has aborted. */
export type CheckThread = (request: Omit<CheckRequest, 'cancelled'>, signal: AbortSignal) => Promise<CheckResult | undefined>;

/** A worker that fails, for lack of memory for example, is replaced. */
function onWorker(chunk: string): Checker {
  let worker: Worker = startThread(chunk, undefined);
  return async (request) => {
    try {
      worker.postMessage(request);
      const [result] = (await once(worker, 'message')) as [CheckResult | undefined];
      return result;
    } catch (error) {
      worker = startThread(chunk, undefined);
      return { ...failedCheck(request.file, String(error)), dependencies: new Map() };
    }
  };
}

function inOrder(check: Checker): CheckThread {
  let previous: Promise<unknown> = Promise.resolve();
  return (request, signal) => {
    const cancelled = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    signal.addEventListener('abort', () => Atomics.store(cancelled, 0, 1), { once: true });
    const result = previous.then(() => (signal.aborted ? undefined : check({ ...request, cancelled })));
    previous = result;
    return result.then((checked) => (signal.aborted ? undefined : checked));
  };
}

const localChecker = lazy(async () => (await import('./checker.js')).createChecker());
const onThisThread = lazy(() => inOrder(async (request) => (await localChecker())(request)));

export function openCheckThread(): CheckThread {
  const chunk = workerChunk('editor-worker');
  return existsSync(chunk) ? inOrder(onWorker(chunk)) : onThisThread();
}
