/** Generates a playbook, with its roles and included tasks. */
import { dump } from 'js-yaml';
import { pickerOf, type Case, mistakeOf, VERSION } from './case.js';
import { type AnsibleStyle, KNOWN_WORK, type Task, tasksOf, UNKNOWN_WORK } from './ansible-tasks.js';
import { NODES } from './stand-ins.js';

const yaml = (items: readonly Task[]) => `---\n${dump(items, { lineWidth: -1, noRefs: true }).replace(/(?<!:)\n( *- name:)/g, '\n\n$1')}`;

export function ansibleCase(seed: number): Case {
  const pick = pickerOf('ansible', seed);
  const mistake = mistakeOf(pick);
  const work = mistake === 'never loaded' ? 'kubelet upgrade' : pick('work', [...KNOWN_WORK, ...UNKNOWN_WORK]);
  const layouts = ['tasks', 'role', 'pre_tasks', 'import_tasks'] as const;
  const layout = pick('layout', mistake === 'parallel' ? layouts : [...layouts, 'loop', 'loop']);
  const isLoop = layout === 'loop';
  const gate = pick('gate', ['none', 'when', 'end_play', 'tags']);
  const twist = pick('twist', ['none', 'none', 'skips a node', 'skip_drain', 'prompt']);
  const isTwistFitting = twist === 'skip_drain' || (mistake === 'none' && !(isLoop && twist === 'skips a node'));
  const style: AnsibleStyle = {
    isLoop,
    twist: isTwistFitting ? twist : 'none',
    hasHandler: !isLoop && work !== 'unknown role' && pick('handler', [true, false, false]),
    hasRescue: pick('rescue', [true, false, false]),
    hasProbe: !isLoop && pick('probe', [true, false, false, false]),
  };
  const { tasks: own, handlers } = tasksOf(pick, style, work, mistake);

  const confirmed = 'confirm | default(false) | bool';
  const guard = { when: { when: confirmed }, tags: { tags: ['never', 'maintain'] } }[gate];
  const gated = (tasks: Task[]): Task[] => (guard ? [{ name: 'Maintain the node', ...guard, block: tasks }] : tasks);
  const ending =
    gate === 'end_play' ? [{ name: 'Stop unless confirmed', 'ansible.builtin.meta': 'end_play', when: `not (${confirmed})` }] : [];
  const files: Record<string, string> = {};
  let parts: Task;
  if (layout === 'role') {
    files['roles/node_maintenance/tasks/main.yml'] = yaml(own);
    if (handlers.length > 0) files['roles/node_maintenance/handlers/main.yml'] = yaml(handlers);
    parts = { ...(ending.length > 0 && { pre_tasks: ending }), roles: [{ role: 'node_maintenance', ...guard }] };
  } else if (layout === 'loop' || layout === 'import_tasks') {
    files['tasks/node.yml'] = yaml(own);
    const loop = { loop: pick('list', ["{{ groups['workers'] }}", NODES.slice(0, 2)]), loop_control: { loop_var: 'node' } };
    const include = {
      name: 'Run the steps',
      [`ansible.builtin.${isLoop ? 'include' : 'import'}_tasks`]: 'tasks/node.yml',
      ...(isLoop && loop),
    };
    parts = { tasks: [...ending, ...gated([include])] };
  } else if (layout === 'pre_tasks' && own.length > 2) {
    parts = { pre_tasks: [...ending, ...gated(own.slice(0, 1))], tasks: gated(own.slice(1, -1)), post_tasks: gated(own.slice(-1)) };
  } else parts = { tasks: [...ending, ...gated(own)] };

  const vars = { ...(work === 'kubelet upgrade' && { kube_version: VERSION }), ...(style.twist === 'skip_drain' && { skip_drain: false }) };
  const serial = mistake === 'parallel' ? pick('serial', [{}, {}, { serial: '100%' }]) : { serial: 1 };
  const play = {
    name: 'Rolling maintenance of the worker nodes',
    ...(isLoop ? { hosts: 'localhost', gather_facts: false } : { hosts: 'workers', ...serial, become: true }),
    ...(Object.keys(vars).length > 0 && { vars }),
    ...parts,
    ...(layout !== 'role' && handlers.length > 0 && { handlers }),
  };
  return {
    format: 'ansible',
    seed,
    entry: 'maintain.yml',
    files: { 'maintain.yml': yaml([play]), ...files },
    calls: gate === 'none' ? [[]] : [[], gate === 'tags' ? ['--tags', 'maintain'] : ['-e', 'confirm=true']],
    mistake,
    work,
    isKnownWork: KNOWN_WORK.some((known) => known === work),
    style: { layout, gate, ...style },
  };
}
