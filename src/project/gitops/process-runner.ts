/** Runs several programs at once for synchronous code. A thread watches them, because the event loop of the caller is blocked. */
import type { ExecFileOptions } from 'node:child_process';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';

export interface Ended {
  readonly stdout: string;
  readonly stderr: string;
  /** The exit status, or the code of the error that kept the program from running. Null if a signal ended the program. */
  readonly code: number | string | null;
  readonly hasTimedOut: boolean;
}

/** As text, because the library and the single file have no chunks to load. */
const THREAD = `
const { port, count } = process.getBuiltinModule('node:worker_threads').workerData;
const { execFile } = process.getBuiltinModule('node:child_process');
port.on('message', ([id, program, args, options]) => {
  const report = (error, stdout = '', stderr = '') => {
    port.postMessage([id, { stdout, stderr, code: error ? error.code : 0, hasTimedOut: error?.killed === true }]);
    Atomics.add(count, 0, 1);
    Atomics.notify(count, 0);
  };
  try {
    execFile(program, args, options, report).stdin?.end();
  } catch (error) {
    report(error);
  }
});`;

/** How long the thread may take to report a timeout before it counts as dead, in milliseconds. */
const GRACE = 60_000;

export interface ProcessRunner {
  /** Starts a program, and returns the function that waits for its end. Call that function once. */
  readonly start: (program: string, args: readonly string[], options: ExecFileOptions & { readonly timeout: number }) => () => Ended;
  readonly close: () => void;
}

export function openProcessRunner(): ProcessRunner {
  const { port1: own, port2: port } = new MessageChannel();
  const count = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  new Worker(THREAD, { eval: true, execArgv: [], workerData: { port, count }, transferList: [port] }).unref();
  const ended = new Map<number, Ended>();
  let [started, received] = [0, 0];

  function wait(id: number, timeout: number): Ended {
    while (!ended.has(id)) {
      if (Atomics.wait(count, 0, received, timeout + GRACE) === 'timed-out')
        throw new Error('the thread that runs programs does not answer');
      for (; received < Atomics.load(count, 0); received++) ended.set(...(receiveMessageOnPort(own)!.message as [number, Ended]));
    }
    const result = ended.get(id)!;
    ended.delete(id);
    return result;
  }
  return {
    start(program, args, options) {
      const id = started++;
      own.postMessage([id, program, args, options]);
      return () => wait(id, options.timeout);
    },
    close: () => own.close(),
  };
}
