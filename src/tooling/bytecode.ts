/**
 * Writes the bytecode cache of the command line built in the folder given as argument. V8 compiles a function on its first call, so
 * this runs the common commands first, in a process of its own.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import { dirname, join } from 'node:path';
import type { Script } from 'node:vm';
import { bytecodePath, requireChunks } from '../cli/compiled.js';
import { BUG, type run as Run } from '../cli/run.js';

const COMMANDS = [
  ['lint', 'examples/master-reboot'],
  ['simulate', 'examples/master-reboot/plan.yaml'],
  ['drainable', 'examples/shop'],
  ['upgradable', 'examples/shop'],
  ['fix', 'examples/shop'],
  ['impact', 'worker-1', 'examples/shop'],
  ['gate', '--since', 'examples/gate/before.json', '--current', 'examples/gate/after.json'],
  ['explain', 'kube-proxy/dead-watch'],
  ['import', 'examples/runbooks/shell/reboot-control-plane.sh', 'examples/runbooks/shell/cluster.yaml'],
];

// Functions that only ran in a worker would be missing from the cache.
os.availableParallelism = () => 1;

const scripts = new Map<string, Script>();
const load = requireChunks(join(process.argv[2]!, 'cli.cjs'), createRequire(import.meta.url), (chunk, script) =>
  scripts.set(chunk, script),
);
const { run } = load('./cli/run.cjs') as { run: typeof Run };
for (const args of COMMANDS) {
  await run(args);
  if (process.exitCode === BUG) process.exit(BUG);
  // Each command installs its own handler.
  process.removeAllListeners('uncaughtException');
}
for (const [chunk, script] of scripts) {
  const file = bytecodePath(chunk, readFileSync(chunk));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, script.createCachedData());
}
process.exitCode = 0;
