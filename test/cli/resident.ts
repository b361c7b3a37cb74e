/**
 * Runs commands of the built CLI in one long-lived process. Starting Node and warming up V8 is most of the cost of a short command, and the
 * tests run hundreds. Output goes through real file descriptors, and each command has its own working directory and environment.
 */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, ftruncateSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NODE_FLAGS } from '../runner/node-flags.js';

/** How a command ended, and what it printed. */
export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Command {
  readonly args: readonly string[];
  /** An absolute path. */
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** Starts the process with the chunk that has `run`. It ends with this one, and leaves nothing in the file system. */
export function openResident(chunk: string): (command: Command) => Ended {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-resident-'));
  // Node can only read synchronously from named pipes.
  const pipe = (name: string): [read: number, write: number] => {
    const file = join(folder, name);
    const { status, stderr } = spawnSync('mkfifo', [file], { encoding: 'utf8' });
    if (status !== 0) throw new Error(`mkfifo: ${stderr}`);
    // Opening one end alone would block until the other is open.
    const both = openSync(file, 'r+');
    const ends = [openSync(file, 'r'), openSync(file, 'w')] as const;
    closeSync(both);
    return [...ends];
  };
  const [commands, tell] = pipe('commands');
  const [hear, statuses] = pipe('statuses');
  const [stdout, stderr] = ['stdout', 'stderr'].map((name) => openSync(join(folder, name), 'a+')) as [number, number];
  spawn(process.execPath, [...NODE_FLAGS, fileURLToPath(new URL('resident.cjs', import.meta.url)), chunk], {
    stdio: ['ignore', stdout, stderr, commands, statuses],
  }).unref();
  // Only the child may hold these ends, so that a read returns when it exits.
  closeSync(commands);
  closeSync(statuses);
  rmSync(folder, { recursive: true });
  return (command) => {
    for (const printed of [stdout, stderr]) ftruncateSync(printed);
    writeSync(tell, `${JSON.stringify(command)}\n`);
    const status = Buffer.alloc(16);
    const length = readSync(hear, status);
    if (length === 0) throw new Error(`premortem ${command.args.join(' ')} ended the resident process: ${textOf(stderr)}`);
    return { status: Number(status.toString('latin1', 0, length)), stdout: textOf(stdout), stderr: textOf(stderr) };
  };
}

/** The whole file, whatever the position of its descriptor. */
function textOf(descriptor: number): string {
  const parts: Buffer[] = [];
  for (let at = 0, length = -1; length !== 0; at += length) {
    const part = Buffer.allocUnsafe(1 << 16);
    length = readSync(descriptor, part, 0, part.length, at);
    parts.push(part.subarray(0, length));
  }
  return Buffer.concat(parts).toString();
}
