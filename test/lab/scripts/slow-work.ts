/** Interrupts the script or the playbook around slow work that prints, and judges by the calls that each host has seen. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { randomOf } from '../differential/generate.js';
import { type LoopLab, NODES, outcomeOf } from './wave-loop.js';

const FAULTS = ['SIGINT', 'SIGHUP', 'SIGKILL', 'dropped connection'] as const;

export interface SlowWorkCase {
  readonly language: 'shell' | 'ansible';
  readonly fault: (typeof FAULTS)[number];
  /** The size of the interrupted wave. A wave of two follows one of a single node. */
  readonly waveSize: 1 | 2;
  readonly rebootsItself: boolean;
  readonly workSeconds: number;
  /** The fault comes `delayMs` after this event in the wave. */
  readonly after: 'cordon' | 'start' | 'end';
  readonly delayMs: number;
}

/** Every fifth seed is for the playbook, which needs longer to resume. Consecutive seeds take the faults and the sizes in turn. */
export function slowWorkCase(seed: number): SlowWorkCase {
  const { pick, chance } = randomOf(seed);
  const isPlaybook = seed % 5 === 0;
  return {
    language: isPlaybook ? 'ansible' : 'shell',
    fault: FAULTS[seed % 4]!,
    waveSize: seed % 8 < 4 ? 1 : 2,
    rebootsItself: chance(0.3),
    workSeconds: pick([4, 12, 20]) * (isPlaybook ? 2 : 1),
    after: pick(['cordon', 'start', 'start', 'start', 'start', 'end'] as const),
    delayMs: pick(Array.from({ length: 200 }, (_, index) => index * 10)),
  };
}

/** Like a package manager, it dies if nothing reads its output. */
const slowProgram = (seconds: number): string => `#!/bin/sh -e
record start
for second in $(seq ${seconds}); do echo "second $second"; sleep 1; done
record end
`;

/** Each copy of the work ends before the next begins, and the only reboot comes last. */
const UNDISTURBED = /^(?:record start,record end,)+systemctl reboot$/;

const emitted = new Map<string, Promise<string>>();

interface Outcome {
  readonly isRight: boolean;
  readonly result: { readonly wasWorking: boolean; readonly statuses: readonly number[]; readonly calls: readonly string[] };
  readonly output: string;
}

export async function interruptSlowWork(lab: LoopLab, one: SlowWorkCase): Promise<Outcome> {
  const nodes = one.waveSize === 1 ? NODES.slice(0, 1) : NODES;
  const wave = nodes.slice(-one.waveSize);
  await lab.reset();
  for (const name of nodes)
    writeFileSync(join(lab.hosts.folder, `${name}.bin/slow-work`), slowProgram(wave.includes(name) ? one.workSeconds : 0), { mode: 0o755 });
  const work = one.rebootsItself ? ['--run-on-node', 'slow-work && systemctl reboot'] : ['--run-on-node', 'slow-work', '--reboot'];
  const emit = (): Promise<string> => lab.emit([...nodes, '--max-wave', '2', '--fail-on', 'never'], one.language, work);
  const text = await emitted.getOrInsertComputed([lab.cwd, one.language, nodes, work].join(), emit);
  // The settle time outlasts an emulated reboot that the awaited work has begun.
  const run = (settle: string): ReturnType<LoopLab['bash']> => {
    const options = ['--yes', '--wait', '1m', '--reboot-timeout', '1m', '--settle', settle];
    return one.language === 'shell' ? lab.bash(text, options) : lab.play(text, '-e', JSON.stringify({ next_options: options.join(' ') }));
  };
  const hasHappened = async (): Promise<boolean> =>
    one.after === 'cordon' ? (await lab.cordoned()).includes(wave[0]!) : lab.callsOn(wave[0]!).includes(`record ${one.after}`);

  let hasEnded = false;
  const first = run('0s').finally(() => (hasEnded = true));
  while (!hasEnded && !(await hasHappened())) await pause(200);
  await pause(one.delayMs);
  const wasInterrupted = !hasEnded;
  const wasWorking = wave.some((name) => lab.callsOn(name).at(-1) === 'record start');
  if (one.fault === 'dropped connection') lab.dropConnections();
  else if (wasInterrupted) lab.signal(one.fault);
  const runs = [await first];
  if (runs[0]!.status !== 0) runs.push(await run(one.rebootsItself || one.after === 'end' ? '3s' : '0s'));

  const calls = nodes.map((name) => lab.callsOn(name).join());
  const outcome = await outcomeOf(lab, runs.at(-1)!.status);
  const isFinished = isDeepStrictEqual(outcome, { status: 0, reboots: nodes, undrained: [], cordoned: [] });
  return {
    isRight: wasInterrupted && isFinished && calls.every((seen) => UNDISTURBED.test(seen)),
    result: { wasWorking, statuses: runs.map(({ status }) => status), calls },
    output: runs.map(({ output }) => output).join('\n---\n'),
  };
}
