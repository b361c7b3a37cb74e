/** Labels a generated file by running it in Bash or ansible-playbook, in each way and with each fault. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith } from '../../cli/premortem.js';
import { type Case, INTENDED, type Property } from './case.js';
import { brokenBy } from './properties.js';
import { ansiblePlaybook, installStandIns } from './stand-ins.js';

/** For each broken property, the first run that shows it. */
export type Label = Partial<Record<Property, string>>;

export const brokenIn = (label: Label): Property[] => (Object.keys(label) as Property[]).sort();

export const agrees = ({ mistake }: Case, label: Label): boolean =>
  String(brokenIn(label)) === String(INTENDED[mistake].toSorted((a, b) => a.localeCompare(b)));

/** Only a short name can select a stand-in for a module. Retries need no real delay. */
const forStandIns = (playbook: string) => playbook.replace(/^( *)\w+\.\w+\.(\w+):/gm, '$1$2:').replace(/ delay: \d+/g, ' delay: 0');

/** In the run without a fault, the work takes so many seconds, so that parallel jobs overlap. */
const PAUSE = '0.1';

export function judge({ format, entry, files, calls }: Case): Label {
  const isShell = format === 'shell';
  const texts = Object.entries(files).map(([name, text]) => [name, isShell ? text : forStandIns(text)]);
  const { folder, remove } = folderWith(Object.fromEntries(texts));
  try {
    const env = installStandIns(join(folder, '.stand-ins'));
    const program = isShell ? 'bash' : ansiblePlaybook();
    const label: Label = {};
    function run(args: readonly string[], fault: string) {
      const state = mkdtempSync(join(folder, '.state-'));
      writeFileSync(join(state, 'log'), '');
      const { status, stdout, stderr, error } = spawnSync(program, [join(folder, entry), ...args], {
        cwd: folder,
        env: { ...env, STATE: state, FAULT: fault, PAUSE: isShell && fault === '' ? PAUSE : '' },
        stdio: ['ignore', 'pipe', 'pipe'],
        encoding: 'utf8',
        timeout: 60_000,
      });
      const name = `arguments: ${args.join(' ') || 'none'}; fault: ${fault || 'none'}`;
      const isFaulty = /not found|syntax error|unbound variable|ERROR!|undefined|MODULE FAILURE/.test(stdout + stderr);
      if (error || isFaulty) throw new Error(`${name}\n${error ?? ''}${stdout}${stderr}`);
      const events = readFileSync(join(state, 'log'), 'utf8').split('\n').slice(0, -1);
      for (const property of brokenBy(events, status === 0)) label[property] ??= name;
      return { events, status };
    }
    let hasFinished = false;
    for (const args of calls) {
      const { events, status } = run(args, '');
      if (!events.some((event) => /^(cordon|work) /.test(event))) continue;
      hasFinished ||= status === 0;
      const made = new Set(events.filter((event) => event.startsWith('call ')).map((event) => event.slice('call '.length)));
      const failing = [...made].filter((call) => isShell || call === 'drain');
      for (const fault of [...failing, 'broken', ...(made.has('unschedulable') ? ['cordoned'] : [])]) run(args, fault);
    }
    if (!hasFinished) throw new Error('no run finishes a maintenance');
    return label;
  } finally {
    remove();
  }
}
