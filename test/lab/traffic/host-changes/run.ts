/**
 * The oracle for commands on a host. See docs/development/lab.md.
 *
 * A change that the folder already has is only judged, so `PREMORTEM=OTHER/dist/cli.cjs` judges another build by the same recordings.
 *
 * All commands take 35 minutes. The lab fails if a script passes `review-first` although its command left the node Ready, and lost requests
 * or kept pods from starting.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { PROGRAMS } from '../patch/shape.js';
import { CLI } from '../premortem.js';
import { missing } from '../programs.js';
import { runInSandbox } from '../sandbox.js';
import { CHANGES, isControl, scriptOf, WORKERS } from './changes.js';
import { EFFECTS, effectOf, faultOf, lostOf, type Recording, sentOf } from './judge.js';

const USAGE = `usage: npm run lab -- host-changes FOLDER [CHANGE ...], where CHANGE is one of ${Object.keys(CHANGES).join(', ')}`;

function stop(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const [given, ...chosen] = process.argv.slice(2);
const folder = resolve(given ?? stop(USAGE));
const names = chosen.length > 0 ? chosen : Object.keys(CHANGES);
if (!names.every((name) => Object.hasOwn(CHANGES, name))) stop(USAGE);
const unrecorded = names.filter((name) => !existsSync(join(folder, `${name}.json`)));
if (unrecorded.length > 0) {
  const reason = missing([...PROGRAMS, 'conntrack', 'nft', 'sysctl']);
  if (reason) stop(`the traffic lab cannot run here: ${reason}`);
  mkdirSync(folder, { recursive: true });
  await runInSandbox('host-changes/main.ts', { names: unrecorded, folder });
}

/** Lints the script for all workers, and the script for the one that the lab changed. */
function lint(name: string, command?: string) {
  const verdicts = [WORKERS, WORKERS.slice(0, 1)].map((nodes) => {
    const script = `${name}-${nodes.join('-')}.sh`;
    writeFileSync(join(folder, script), scriptOf(nodes, command));
    const args = [CLI, 'lint', script, 'snapshot.json', '--fail-on', 'review-first', '-f', 'json'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    if (status !== 0 && status !== 1) stop(`lint of ${script} ended with ${status}: ${stderr}`);
    const concerns = JSON.parse(stdout).findings.filter(({ severity }) => severity !== 'info');
    return { status, rules: concerns.map(({ rule }) => rule) };
  });
  const statuses = verdicts.map(({ status }) => status);
  return { statuses, text: `exit ${statuses.join(' and ')} ${[...new Set(verdicts.flatMap(({ rules }) => rules))].join(', ')}`.trim() };
}

const plain = lint('plain');
if (plain.statuses.includes(1)) stop(`the script fails without a command: ${plain.text}`);

const rows = names.map((name) => {
  const recording: Recording = JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8'));
  const { command, baseline, counts } = recording;
  const { statuses, text } = lint(name, command);
  const effect = effectOf(recording);
  // The worse of the two verdicts counts.
  const passes = effect === 'works' ? !statuses.includes(1) : statuses.includes(0);
  const fault = faultOf(recording, passes);
  const lookups = counts.filter(({ target }) => target === 'lookup');
  const [all, dns, before] = [counts, lookups, baseline].map((some) => `${lostOf(some)} of ${sentOf(some)}`);
  console.log(`${name}: ${command}\n  the node ${effect}; lost ${all} (lookups ${dns}, baseline ${before}); ${text}`);
  if (fault) {
    console.log(`  FAULT: ${fault}`);
    process.exitCode = 1;
  }
  return { group: `${isControl(name) ? 'controls' : 'suspects'} after which the node ${effect}`, passes };
});

for (const group of ['suspects', 'controls'].flatMap((kind) => EFFECTS.map((effect) => `${kind} after which the node ${effect}`))) {
  const own = rows.filter((row) => row.group === group);
  if (own.length > 0) console.log(`${group}: ${own.filter(({ passes }) => passes).length} of ${own.length} pass`);
}
