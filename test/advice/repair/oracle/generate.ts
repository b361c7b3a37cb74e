/** Careless scripts and playbooks that reboot two workers. */
import { randomOf } from '../../../lab/differential/generate.js';

export interface Runbook {
  readonly file: string;
  readonly text: string;
}

const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`);

const WRAPPERS = [
  ...Array.from({ length: 6 }, () => ({ setUp: [], prefix: '', ssh: 'ssh' })),
  { setUp: [], prefix: '', ssh: 'ssh -o BatchMode=yes' },
  { setUp: ['SSH="ssh -l admin"'], prefix: '', ssh: '$SSH' },
  { setUp: ['remote() { ssh -o BatchMode=yes "$@"; }'], prefix: '', ssh: 'remote' },
  { setUp: ['run() { if [ "${DRY_RUN:-0}" = 1 ]; then echo "+ $*"; else "$@"; fi; }'], prefix: 'run ', ssh: 'ssh' },
  { setUp: ['ECHO=', 'if [ "${DRY_RUN:-0}" = 1 ]; then ECHO=echo; fi'], prefix: '$ECHO ', ssh: 'ssh' },
];

export function script(seed: number): Runbook {
  const { pick, chance } = randomOf(seed);
  const name = pick(['node', 'n', 'host']);
  const node = pick([`"$${name}"`, `"\${${name}}"`]);
  const { setUp, prefix, ssh } = pick(WRAPPERS);
  const command = pick(['sudo reboot', 'sudo systemctl reboot', 'sudo shutdown -r now', 'sudo shutdown -r +1']);
  const ending = pick(['', ' || true']);
  const reboot = `${prefix}${ssh} ${node} ${command}${ending}`;
  const state = `state=$(${ssh} ${node} cat /etc/patch-state)`;
  const options = pick(['', ' --timeout=10m', ' --timeout 10m', ' --grace-period=1', ' --grace-period "$GRACE"', ' --disable-eviction']);
  const drain = `${prefix}kubectl drain ${node}${chance(0.85) ? ' --ignore-daemonsets' : ''}${options}${pick(['', '', ' || true'])}`;
  const ready = `${prefix}kubectl wait --for=condition=Ready "node/$${name}" --timeout=15m`;
  const wait = pick([
    [],
    [],
    ['sleep 30'],
    [ready],
    [`${ready} || true`],
    [`until kubectl get node ${node} | grep -q Ready; do sleep 5; done`],
  ]);
  const drains = chance(0.5);
  const before = drains ? [drain] : [];
  const after = [...wait, ...(drains && chance(0.8) ? [`${prefix}kubectl uncordon ${node}`] : [])];
  const all = [...before, reboot, ...after];
  const body = pick([
    all,
    all,
    all,
    [state, 'if [ "$state" = pending ]; then', ...indented(all), 'fi'],
    [state, '[ "$state" = pending ] || continue', ...all],
    ['if [ "${DRY_RUN:-0}" = 1 ]; then', `  echo "would reboot $${name}"`, 'else', ...indented(all), 'fi'],
    [...before, state, 'if [ "$state" = pending ]; then', `  ${reboot}`, 'fi', ...after],
    [...before, state, `[ "$state" = pending ] && ${reboot}`, ...after],
    [...before, `${ssh} ${node} needs-restarting -r || ${reboot}`, ...after],
    [...before, `${prefix}${ssh} ${node} 'needs-restarting -r || ${command}'${ending}`, ...after],
  ]);
  const loop =
    chance(0.25) && !body.join().includes('continue')
      ? ['patch() {', `  local ${name}=$1`, ...indented(body), '}', 'for one in w-1 w-2; do', '  patch "$one"', 'done']
      : [`for ${name} in w-1 w-2; do`, ...indented(body), 'done'];
  const lines = ['#!/bin/bash', ...pick([[], ['set -e'], ['set -euo pipefail']]), 'GRACE=1', ...setUp, ...loop, 'echo finished', ''];
  return { file: 'patch.sh', text: lines.join('\n') };
}

const task = (name: string, ...fields: string[]) => [`- name: ${name}`, ...indented(fields)];

export function playbook(seed: number): Runbook {
  const { pick, chance } = randomOf(seed);
  const when = pick([[], ['when: state.stdout == "pending"'], ['when:', '  - state.rc == 0', "  - state.stdout == 'pending'"]]);
  const tags = pick([[], ['tags: [reboot]'], ['tags: reboot']]);
  const isInBlock = chance(0.25);
  const own = isInBlock ? [] : [...when, ...tags];
  const kubectl = (name: string, args: string, ...more: string[]) =>
    task(name, `ansible.builtin.command: kubectl ${args}`, 'delegate_to: localhost', 'changed_when: true', ...more, ...own);
  const reboot = pick([
    ['reboot:'],
    ['reboot:'],
    ['ansible.builtin.command: shutdown -r +1', 'changed_when: true'],
    ['ansible.builtin.command: systemctl reboot', 'changed_when: true'],
    ['ansible.builtin.command: ssh {{ inventory_hostname }} sudo reboot', 'delegate_to: localhost', 'changed_when: true'],
  ]);
  const options = pick(['', ' --timeout=10m', ' --grace-period 1', ' --disable-eviction']);
  const flags = `${chance(0.85) ? ' --ignore-daemonsets' : ''}${options}`;
  const drains = chance(0.5);
  const work = [
    ...(drains ? kubectl('Drain', `drain {{ inventory_hostname }}${flags}`, ...pick([[], ['ignore_errors: true']])) : []),
    ...task('Reboot', ...reboot, ...own),
    ...(chance(0.4) ? kubectl('Wait', 'wait --for=condition=Ready node/{{ inventory_hostname }} --timeout=15m') : []),
    ...(drains && chance(0.8) ? kubectl('Uncordon', 'uncordon {{ inventory_hostname }}') : []),
  ];
  const query = ['ansible.builtin.command: cat /etc/patch-state', 'register: state', 'changed_when: false', 'check_mode: false', ...tags];
  const tasks = [...task('Read the state', ...query), ...(isInBlock ? task('Patch', ...when, ...tags, 'block:', ...indented(work)) : work)];
  const play = task(
    'Reboot the workers',
    'hosts: workers',
    ...(chance(0.6) ? ['serial: 1'] : []),
    'gather_facts: false',
    'environment:',
    '  NODE: "{{ inventory_hostname }}"',
    'tasks:',
    ...indented(tasks),
  );
  return { file: 'patch.yml', text: `${play.join('\n')}\n` };
}
