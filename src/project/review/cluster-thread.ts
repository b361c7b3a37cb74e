/** Chooses the thread that answers a question of `review` about a cluster, or reads its runbooks. The screens must keep answering keys meanwhile. */
import { existsSync, statSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { canAffordThorough } from '../../maintenance/drains.js';
import { nodesIn } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import type { Question } from '../../review/cluster/questions.js';
import type { Read } from '../../input/load/read.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { ReviewHost, Unsaved } from '../../review/host.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Files, FixContext } from '../../maintenance/linter.js';
import { startThread, workerChunk } from '../workers/start.js';
import { createStepper, type Step } from './answers.js';
import type { Edits } from './edits.js';
import { createUnpacker, type PortableRead } from './portable-read.js';

/** What a worker thread needs to read the files itself, which costs the drawing thread less than copying them. */
export interface NodeTask extends Pick<FixContext, 'paths' | 'options'> {
  readonly folders: readonly string[];
}

/** How long work continues before keys are handled and new rows are drawn, in milliseconds. */
export const SLICE = 50;

/** `edits` continues to verify those of the last reading. */
export type NodeRequest = { readonly question: Question; readonly known: number } | { readonly unsaved: Unsaved } | 'edits';

type Send = <Reply>(request: NodeRequest) => Promise<Reply>;

/** The worker replies to each message once, in order. */
function senderTo(worker: Worker): Send {
  const waiting: ((reply: unknown) => void)[] = [];
  const crash = new Promise<never>((_, reject) => worker.on('error', reject));
  crash.catch(() => undefined);
  worker.on('message', (reply: unknown) => waiting.shift()!(reply));
  return <Reply>(request: NodeRequest) => {
    worker.postMessage(request);
    return Promise.race([crash, new Promise<Reply>((resolve) => waiting.push((reply) => resolve(reply as Reply)))]);
  };
}

export interface ClusterThread {
  readonly ask: ReviewHost['ask'];
  /** Reads `parsed`, which are the files with the unsaved changes. Undefined if the worker cannot, so that the caller must. */
  readonly read: (unsaved: Unsaved, parsed: readonly Parsed[], signal: AbortSignal) => Promise<Read | undefined>;
  /** The edits for a result of `read`. Undefined unless that is the worker's last reading, so that the caller must verify them. */
  readonly edits: (read: Read, signal: AbortSignal) => Promise<Edits | undefined>;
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
  const hasWorker = existsSync(chunk) && canReadAgain;
  const staysHere = ({ asks, choices }: Question): boolean =>
    !hasWorker || (isLarge && asks === 'nodes' && !choices.some(({ kind }) => kind === 'patch'));
  const here = createStepper(() => context, SLICE, files);
  let worker: Worker | undefined;
  const sender = lazy(() => senderTo((worker = startThread<NodeTask>(chunk, { paths, options, folders }))));
  const there = (question: Question, known: number): Promise<Step> => sender()({ question, known });
  const unpack = createUnpacker();
  let lastRead: Promise<unknown> = Promise.resolve();
  /** The reading whose edits the worker has yet to give. */
  let current: Read | undefined;
  async function readThere(unsaved: Unsaved, parsed: readonly Parsed[], signal: AbortSignal): Promise<Read | undefined> {
    signal.throwIfAborted();
    current = undefined;
    const portable = await sender()<PortableRead | undefined>({ unsaved });
    current = portable && unpack(portable, parsed);
    return current;
  }
  return {
    async read(unsaved, parsed, signal) {
      // A YAML plan that calls a playbook keeps its secrets where they cannot be copied from.
      if (!hasWorker || parsed.some(({ repository }) => repository)) return undefined;
      // A reading cannot be interrupted. Those that wait for it are dropped if a later key supersedes them.
      const reading = lastRead.then(() => readThere(unsaved, parsed, signal));
      lastRead = reading.catch(() => undefined);
      const read = await reading;
      signal.throwIfAborted();
      return read;
    },
    async edits(read, signal) {
      let edits: Edits | undefined;
      const isCurrent = (): boolean => current === read;
      while (!edits && isCurrent()) {
        signal.throwIfAborted();
        edits = await sender()<Edits | undefined>('edits');
      }
      if (isCurrent()) current = undefined;
      return edits;
    },
    async ask(question, signal, onRows) {
      const step = staysHere(question) ? here : there;
      for (let known = 0; ;) {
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
