/** The playbook of `waves`. Ansible has no `while`, so a play with `serial: 1` runs on one pseudo host for each round of the loop. */
import { listItem, yamlLines } from '../write.js';
import { literal, nested } from './ansible-tasks.js';
import * as bash from './wave-loop.js';
import { SKIP } from './script-lines.js';
import { bashTask, commandTasks, flowTask, promptFields, textLines } from './wave-tasks.js';

/** A lookup runs in a child of a worker, which is a child of ansible-playbook. */
const PROCESS_ID = "{{ lookup('pipe', 'grep -s PPid /proc/$PPID/status || ps -o ppid= -p $PPID').split() | last }}";

/** Ansible runs no task after Ctrl-C or for an unreachable host, so a process that outlives the playbook releases the lock. */
const RELEASE_AT_EXIT = '(while kill -0 "${me##* }"; do sleep 1; done; unlock "$me") </dev/null >/dev/null 2>&1 &';

/** A round finishes at least one node, the last round finds none, and one more is spare. */
const ROUNDS = '{{ range(1, names.stdout_lines | length + 3) | list }}';

const skipped = (task: readonly string[]): string[] => [`${task[0]} ${SKIP}`, ...task.slice(1)];

const prelude = (loop: bash.WaveLoop): string[] => [
  "set -euo pipefail -- {{ next_options | default('') }}",
  ...[...bash.settings(loop), bash.GATE_OPTIONS].map(literal),
  `me="$(id -un)@$(uname -n) ${PROCESS_ID}" wave={{ wave | default([]) | join(' ') | quote }}`,
  ...bash.FUNCTIONS.map(literal),
];

/** Runs `tasks` unless an earlier run has done so. `step` is a Jinja expression. */
function once(step: string, tasks: readonly string[]): string[] {
  const path = `state ~ '/' ~ ${step} ~ '.done'`;
  const note = flowTask({ name: 'Note that this is done', 'ansible.builtin.file': { path: `{{ ${path} }}`, state: 'touch' } });
  return tasks.length === 0 ? [] : listItem([`when: (${path}) is not exists`, ...nested('block', [...tasks, note])]);
}

function beginTasks(loop: bash.WaveLoop): string[] {
  const checkSsh = {
    name: 'Check ssh and sudo',
    'ansible.builtin.ping': {},
    loop: '{{ names.stdout_lines }}',
    delegate_to: '{{ item | basename }}',
    become: true,
  };
  const forecast = [
    `[ {{ ansible_check_mode }} = False ] || { ${bash.WAVES} --live --verbose || [ $? -eq 1 ]; exit; }`,
    ...bash.TAKE_LOCK,
    RELEASE_AT_EXIT,
    ...bash.SHOW_FORECAST,
  ];
  const { backup, servers, upgrade } = loop.opening;
  const { site } = loop.cycle;
  const addHosts = (host: object, items: unknown): string =>
    flowTask({ name: 'Add pseudo hosts', 'ansible.builtin.add_host': host, loop: items });
  return [
    ...skipped(bashTask('Check the cluster', bash.checkIdentity(loop).map(literal))),
    ...bashTask('List the nodes', [bash.LIST_NODES], { register: 'names' }),
    // A later run may find a node rebooting.
    ...(bash.usesSsh(loop) ? skipped([flowTask({ ...checkSsh, when: "(state ~ '/before.json') is not exists" })]) : []),
    ...skipped(bashTask('Take the lock, and forecast the order', forecast, { register: 'forecast' })),
    flowTask({ name: 'Show the forecast', 'ansible.builtin.debug': { var: 'forecast.stdout_lines' } }),
    flowTask({ name: 'End a dry run', 'ansible.builtin.meta': 'end_play', when: 'ansible_check_mode' }),
    ...skipped([flowTask({ name: 'Ask', ...promptFields(bash.QUESTION), when: 'not assume_yes | default(false) | bool' })]),
    ...skipped(bashTask('Keep the snapshot', [bash.KEEP_SNAPSHOT])),
    ...once(
      "'backup'",
      commandTasks(
        backup.map((command) => ({ command })),
        site,
      ),
    ),
    ...(servers.length > 0
      ? [addHosts({ name: 'control-plane-{{ item }}', groups: 'premortem_servers', wave: ['{{ item }}'] }, servers)]
      : once("'control-plane'", commandTasks(upgrade, site))),
    addHosts({ name: 'round-{{ item }}', groups: 'premortem_rounds' }, ROUNDS),
  ];
}

function roundTasks(loop: bash.WaveLoop): string[] {
  const { site, work, reboot, waits } = loop.cycle;
  const isFinished = "answer.stdout == ''";
  const rebooting = reboot && [
    ...commandTasks([{ command: reboot.record }], site),
    ...bashTask(
      'Check that the node is still drained',
      ['host={{ item.item | quote }}', ...bash.checkDrained(loop.cycle), 'mark "$host" {{ (\'rebooting \' ~ item.stdout) | quote }}'],
      { loop: '{{ boot_ids.results }}', loop_control: { label: '{{ item.item }}' } },
    ),
    ...commandTasks([{ command: reboot.start }], site),
  ];
  return [
    ...bashTask('Wait for the gate, and ask for the next wave', [bash.ASK_NEXT], { register: 'answer', changed_when: false }),
    flowTask({ name: 'Show the progress', 'ansible.builtin.debug': { var: 'answer.stderr_lines' } }),
    ...skipped(bashTask('Release the lock', ['rm -r "$state"; unlock "$me"'], { when: isFinished })),
    flowTask({ name: 'Finish', 'ansible.builtin.meta': 'end_play', when: isFinished }),
    flowTask({
      name: 'Stop in the last round',
      'ansible.builtin.fail': { msg: 'Nodes remain. Run the playbook again.' },
      when: 'inventory_hostname == groups.premortem_rounds | last',
    }),
    flowTask({ name: 'Note the wave', 'ansible.builtin.set_fact': { wave: '{{ answer.stdout_lines[0].split() }}' } }),
    ...bashTask('Mark, prepare, cordon and drain the nodes', ['answer={{ answer.stdout | quote }}', ...bash.beginWave(loop).map(literal)]),
    ...commandTasks(work, site),
    ...(rebooting ?? []),
    ...commandTasks(waits, site),
    ...bashTask('Uncordon the nodes', bash.forEachHost([bash.FINISH_HOST.join('; ')])),
  ];
}

function serverTasks(loop: bash.WaveLoop): string[] {
  const gate = bashTask('Wait for the gate', [bash.askGate(loop), bash.CHECK_LOCK].map(literal));
  return once('inventory_hostname', [...gate, ...commandTasks(loop.opening.upgrade, loop.cycle.site)]);
}

export function wavePlaybookOf(loop: bash.WaveLoop): string {
  const variables = [...yamlLines({ state: `{{ playbook_dir }}/${bash.stateFolder(loop)}` }), ...textLines('prelude', prelude(loop))];
  // A batch that fails as a whole ends the playbook. `any_errors_fatal` would also end it for the broken connection of a reboot.
  const shared = [
    ...yamlLines({ gather_facts: false, become: false, check_mode: false, strategy: 'linear', serial: 1 }),
    ...yamlLines({ module_defaults: { 'ansible.builtin.shell': { executable: 'bash' } } }),
    ...nested('vars', variables),
  ];
  const play = (name: string, hosts: string, tasks: readonly string[]): string[] =>
    listItem([
      ...yamlLines({ name, hosts }),
      '<<: *play',
      ...nested('tasks', listItem(['delegate_to: localhost', ...nested('block', tasks)])),
    ]);
  return [
    `# ${bash.describeLoop(loop)}`,
    `# Usage: ansible-playbook PLAYBOOK [--check | -e assume_yes=true] [-e 'next_options="options of premortem waves --next"']`,
    '# After a failure or an interruption, nodes may be left cordoned. Run the playbook again: the nodes carry its progress.',
    ...listItem([
      ...yamlLines({ name: 'Check the cluster and the access, take the lock, show the forecast, and ask', hosts: 'localhost' }),
      '<<: &play',
      ...shared.map((line) => `  ${line}`),
      ...nested('tasks', beginTasks(loop)),
    ]),
    ...(loop.opening.servers.length > 0 ? play('Upgrade the control plane on one node', 'premortem_servers', serverTasks(loop)) : []),
    ...play('Maintain the next wave', 'premortem_rounds', roundTasks(loop)),
    '',
  ].join('\n');
}
