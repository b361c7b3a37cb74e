/**
 * Synchronous writes to standard output and standard error. Touching `process.stdout` or `process.stderr` loads Node's socket, stream and
 * tty modules, which takes longer than most commands. They are therefore used only for a terminal or a full pipe.
 */
import { fstatSync, writeSync } from 'node:fs';
import { unlessThrows } from '../../model/values.js';

export function terminal(which: 'stdout' | 'stderr'): NodeJS.WriteStream | undefined {
  // Nothing else can be a terminal.
  if (!unlessThrows(() => fstatSync(fd(which)).isCharacterDevice())) return undefined;
  const stream = streamOf(which);
  return stream.isTTY ? stream : undefined;
}

/** Prints to standard output. A closed pipe (`| head`) ends the output quietly and does not change the exit status. */
export const print = (text: string): void => write('stdout', text);

/** Prints to standard error, ignoring write errors. */
export const printToStderr = (text: string): void => write('stderr', text);

const fd = (which: 'stdout' | 'stderr') => (which === 'stdout' ? 1 : 2);

function write(which: 'stdout' | 'stderr', text: string): void {
  const console = terminal(which);
  if (console) {
    console.write(text);
    return;
  }
  const bytes = Buffer.from(text);
  let done = 0;
  try {
    while (done < bytes.length) done += writeSync(fd(which), bytes, done);
  } catch (error) {
    // The pipe is non-blocking, so fall back to Node's stream, which waits.
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') streamOf(which).write(bytes.subarray(done));
    else failed(which, error as NodeJS.ErrnoException);
  }
}

const listened = new Set<NodeJS.WriteStream>();

/** Node's own stream, with the same error handling. */
export function streamOf(which: 'stdout' | 'stderr'): NodeJS.WriteStream {
  const stream = process[which];
  if (!listened.has(stream)) stream.on('error', (error: NodeJS.ErrnoException) => failed(which, error));
  listened.add(stream);
  return stream;
}

function failed(which: 'stdout' | 'stderr', error: NodeJS.ErrnoException): void {
  if (which === 'stderr' || error.code === 'EPIPE') return;
  printToStderr(`premortem: cannot write the output: ${error.message}\n`);
  process.on('exit', () => {
    process.exitCode = 2;
  });
}
