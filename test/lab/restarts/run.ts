/**
 * The oracle for restarts of a static Pod or the kubelet. See docs/development/lab.md.
 *
 * With COUNT, each case runs that many times, and the trials are added to FILE. Without it, FILE is only compared, which needs no lab.
 * A case is a way of `cases.ts`, such as `sed`, or a loop, such as `sed/poll`. The logs of the nodes are kept if the cluster fails.
 *
 * It also needs Debian's `psmisc`. One round of all cases takes about 40 minutes. The default file is `recorded.json`.
 * Each API server's `/readyz` and each kubelet's `/healthz` is probed on a new connection, with a pause of 100 ms between probes. There are
 * two kinds of cases:
 * - A single command edits, touches or moves the manifest, signals the process, stops its container or sandbox, or restarts the kubelet.
 * The lab records when the command returns, when the component stops being ready, and when it is ready again. A `curl` poll directly
 * follows the command, and the process ID shows whether it passed on the old process.
 * - A loop runs `sed -i`, `pkill` or `crictl stop` on the three control-plane nodes. After each node, it continues at once, polls
 *   `/readyz`, or sleeps for 30 seconds and then polls.
 * An outage is a time at which every API server is restarting and not yet ready. Failed probes of a server that keeps listening are printed
 * but not judged, because a busy machine causes them too.
 * The lab fails if a loop had an outage and `lint` does not report `outage/api-unavailable` for the same script. It also fails if that
 * finding is an error and no trial had an outage. Lengths are printed, but not judged.
 * `ssh`, `systemctl` and `crictl` are stand-ins. That of `crictl` sends the CRI calls for stopping and removing to the real containerd.
 * That of `ssh` has no handshake, so a poll follows its command sooner than over a network. The kubelet is restarted between trials, so
 * that no trial inherits the back-off of an earlier one.
 * A busy machine starts a component late, so each trial records the load average.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PROGRAMS } from '../traffic/patch/shape.js';
import { missing } from '../traffic/programs.js';
import { runInSandbox } from '../traffic/sandbox.js';
import { LOOPS, WAYS } from './cases.js';
import { compareLoops, describeSingles } from './compare.js';
import { readTrials } from './recording.js';

const CASES = Object.keys({ ...WAYS, ...LOOPS });
const USAGE = `usage: npm run lab -- restarts [FILE [COUNT [CASE ...]]], where CASE is one of ${CASES.join(', ')}`;

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const [given, count, ...chosen] = process.argv.slice(2);
const file = resolve(given ?? fileURLToPath(new URL('recorded.json', import.meta.url)));
if (count !== undefined) {
  if (!/^[1-9]\d*$/.test(count) || chosen.some((name) => !CASES.includes(name))) stop(USAGE);
  const reason = missing([...PROGRAMS, 'killall']);
  if (reason) stop(`the traffic lab cannot run here: ${reason}`);
  const names = Array.from({ length: Number(count) }, () => (chosen.length > 0 ? chosen : CASES)).flat();
  const folder = mkdtempSync(join(tmpdir(), 'premortem-restarts-'));
  console.log(`the logs are in ${folder}`);
  await runInSandbox('../restarts/main.ts', { names, folder, file });
  rmSync(folder, { recursive: true });
}

const trials = readTrials(file);
if (trials.length === 0) stop(`${file} has no trials\n${USAGE}`);

const singles = trials.filter((trial) => 'gaps' in trial);
for (const way of new Set(singles.map(({ name }) => name))) console.log(describeSingles(singles.filter(({ name }) => name === way)));

const loops = trials.filter((trial) => 'script' in trial);
for (const script of new Set(loops.map((loop) => loop.script))) {
  const { text, agrees } = await compareLoops(loops.filter((loop) => loop.script === script));
  console.log(text);
  if (!agrees) process.exitCode = 1;
}
