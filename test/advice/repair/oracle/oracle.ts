/** Repairs a runbook with `fix --write`, and runs both versions with Bash or Ansible on the stand-in programs. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith, premortem } from '../../../cli/premortem.js';
import type { Runbook } from './generate.js';
import { NODES, STAND_INS } from './stand-ins.js';

interface Mode {
  readonly env?: Record<string, string>;
  readonly args?: readonly string[];
}

/** In these, nothing fails. */
const HEALTHY: Record<string, Mode[]> = {
  'patch.sh': [{}, { env: { PENDING: 'w-2' } }, { env: { DRY_RUN: '1' } }],
  'patch.yml': [{ env: { PENDING: 'w-2' } }, { args: ['--check'] }, { args: ['--tags', 'reboot'] }],
};
const FAULTS: Mode[] = [{ env: { DEAD: 'w-1' } }, { env: { BLOCKED: 'w-1' } }];
const MAX_LINE = 160;

const SETTINGS = {
  'hosts.ini': `[workers]\n${NODES.join('\n')}\n`,
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\naction_plugins = plugins\n[connection]\npipelining = true\n',
};
const LOCALLY = ['-c', 'local', '-e', 'ansible_become=false ansible_python_interpreter=/usr/bin/python3'];

/** Ansible pauses in real time, so there the clock advances with each call, and a wait gives up after fewer tries. */
const withoutPauses = (text: string) => text.replaceAll('delay: 5', 'delay: 0').replaceAll(/retries: \d+/g, 'retries: 4');

function execute(folder: string, { file, text }: Runbook, { env, args = [] }: Mode) {
  const state = join(folder, 'state');
  rmSync(state, { recursive: true, force: true });
  mkdirSync(state);
  writeFileSync(join(state, 'clock'), '0\n');
  writeFileSync(join(state, 'calls'), '');
  const isScript = file.endsWith('.sh');
  writeFileSync(join(folder, `run-${file}`), isScript ? text : withoutPauses(text));
  const defaults = { PENDING: NODES.join(), DEAD: '', BLOCKED: '', CALL_TIME: isScript ? '30' : '60' };
  const { status } = spawnSync(isScript ? 'bash' : 'ansible-playbook', [`run-${file}`, ...(isScript ? [] : LOCALLY), ...args], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...defaults, ...env, STATE: state, PATH: `${join(folder, 'bin')}:${process.env.PATH}` },
  });
  const lines = readFileSync(join(state, 'calls'), 'utf8').split('\n').filter(Boolean);
  return { status, calls: lines.map((line) => line.split(' ')).map(([verb, node, ...away]) => ({ verb, node, away })) };
}

type Run = ReturnType<typeof execute>;

const nodesOf = ({ calls }: Run, ...verbs: string[]) =>
  calls.flatMap(({ verb, node }) => (verbs.includes(verb) ? node : [])).sort((a, b) => a.localeCompare(b));

/** What any edit must keep. A script that has stopped at a refused drain goes further once that is repaired. */
function changedBehaviour(before: Run, after: Run): string[] {
  const isSame = (...verbs: string[]) => nodesOf(before, ...verbs).every((node) => nodesOf(after, ...verbs).includes(node));
  const wasRefused = nodesOf(before, 'failed-drain').length > 0;
  const isNew = (verb: string) => (node: string) => !wasRefused && !nodesOf(before, verb).includes(node);
  const lacks = (verb: string) => (node: string) => !nodesOf(after, verb).includes(node);
  const faults = {
    'an original call is missing': !isSame('reboot') || !isSame('drain', 'failed-drain') || !isSame('uncordon'),
    'it reboots a further node': before.status === 0 && nodesOf(after, 'reboot').some(isNew('reboot')),
    'it drains a node that it does not reboot': nodesOf(after, 'drain').filter(isNew('drain')).some(lacks('reboot')),
    'it uncordons a node that it has not drained': nodesOf(after, 'uncordon').filter(isNew('uncordon')).some(lacks('drain')),
    'it leaves a further node cordoned': nodesOf(after, 'drain').filter(isNew('drain')).some(lacks('uncordon')),
    'it does not finish': before.status === 0 && after.status !== 0,
  };
  return Object.keys(faults).filter((fault) => faults[fault]);
}

/** What a runbook without a remaining mistake must do. */
function unsafeCalls(run: Run, isFaulty: boolean): string[] {
  const { calls, status } = run;
  const isDrained = (node: string, index: number) => calls.slice(0, index).some((call) => call.verb === 'drain' && call.node === node);
  const faults = {
    'it reboots a node that is not drained': calls.some(({ verb, node }, index) => verb === 'reboot' && !isDrained(node, index)),
    'it goes on while a node is away': calls.some(({ verb, away }) => verb !== 'hang' && away.length > 0),
    'it leaves a node cordoned': !isFaulty && nodesOf(run, 'drain').join() !== nodesOf(run, 'uncordon').join(),
    'it succeeds after a failure': isFaulty && calls.length > 0 && status === 0,
  };
  return Object.keys(faults).filter((fault) => faults[fault]);
}

function styleFaults(original: Runbook, { file, text }: Runbook): string[] {
  const lines = text.split('\n');
  const report = file.endsWith('.sh') ? spawnSync('shellcheck', ['-f', 'gcc', '-'], { input: text, encoding: 'utf8' }).stdout : '';
  const isOfNewLine = (message: string) => !original.text.split('\n').includes(lines[Number(message.split(':')[1]) - 1]);
  return [
    ...(lines.some((line) => line.length > MAX_LINE) ? ['a line is too long'] : []),
    ...report.split('\n').filter(Boolean).filter(isOfNewLine),
  ];
}

/** `isWhole`: no mistake remains. `faults` is empty if the edit is right. */
export function judge(original: Runbook) {
  const { file } = original;
  const { folder, remove } = folderWith({ [file]: original.text, ...(file.endsWith('.yml') && SETTINGS) });
  const fix = () => {
    const { status } = premortem(['fix', file, '--write'], { cwd: folder });
    return { status, text: readFileSync(join(folder, file), 'utf8') };
  };
  try {
    const hasMistake = /"repair":/.test(premortem(['lint', file, '-f', 'json'], { cwd: folder }).stdout);
    const { status, text } = fix();
    const repaired = { file, text };
    const isWhole = status !== 1;
    if (text === original.text) return { hasMistake, isEdited: false, isWhole, faults: [], text };
    const faults = [...(fix().text === text ? [] : ['a second run changes it']), ...styleFaults(original, repaired)];
    for (const [name, program] of Object.entries(STAND_INS)) {
      mkdirSync(join(folder, name, '..'), { recursive: true });
      writeFileSync(join(folder, name), program);
      chmodSync(join(folder, name), 0o755);
    }
    const inMode = (mode: Mode) => (fault: string) => `${fault} with ${JSON.stringify(mode)}`;
    for (const mode of HEALTHY[file]) {
      const after = execute(folder, repaired, mode);
      faults.push(
        ...[...changedBehaviour(execute(folder, original, mode), after), ...(isWhole ? unsafeCalls(after, false) : [])].map(inMode(mode)),
      );
    }
    for (const mode of isWhole ? FAULTS : []) faults.push(...unsafeCalls(execute(folder, repaired, mode), true).map(inMode(mode)));
    return { hasMistake, isEdited: true, isWhole, faults, text };
  } finally {
    remove();
  }
}
