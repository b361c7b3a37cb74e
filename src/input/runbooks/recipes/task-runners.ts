/** The entry to the readers of justfiles and Taskfiles. It has just a default export, so that the build can load it on its first call. */
import type { Host } from './host.js';
import { runJust } from './just/run.js';
import { runTask } from './task/run.js';

export default function runTaskRunner(program: string, args: readonly string[], host: Host): boolean {
  return (program === 'just' ? runJust : runTask)(args, host);
}
