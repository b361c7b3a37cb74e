/** Runs commands of the built command line in turn, for `resident.ts`. In JavaScript, so that its worker threads start without tsx. */
const { readSync, writeSync } = require('node:fs');
const os = require('node:os');

/** The descriptors for commands, one per line, and for their exit statuses. */
const [COMMANDS, STATUS] = [3, 4];
// The other cores are busy with other tests: threads would be started for nothing.
os.availableParallelism = () => 1;

/** The next line, or undefined once the writer has exited. */
function readLine() {
  const part = Buffer.alloc(1 << 16);
  const parts = [];
  for (;;) {
    const length = readSync(COMMANDS, part);
    if (length === 0) return undefined;
    parts.push(Buffer.from(part.subarray(0, length)));
    if (part[length - 1] === 0x0a) return Buffer.concat(parts).toString();
  }
}

async function serve() {
  const { run } = require(process.argv[2]);
  for (let line = readLine(); line !== undefined; line = readLine()) {
    const { args, cwd, env } = JSON.parse(line);
    process.chdir(cwd);
    for (const name of Object.keys(process.env)) delete process.env[name];
    Object.assign(process.env, env);
    process.exitCode = undefined;
    await run(args);
    // Each command installs its own handler.
    process.removeAllListeners('uncaughtException');
    writeSync(STATUS, `${process.exitCode}\n`);
  }
  process.exit(0);
}

void serve();
