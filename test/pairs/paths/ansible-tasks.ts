/** Writes the tasks of a playbook for one node. */
import { BOOT_ID, DRAIN_OPTIONS, KUBELET_VERSION, type Mistake, type Pick, READY, stagesOf, UNSCHEDULABLE } from './case.js';

export type Task = Record<string, unknown>;

export interface AnsibleStyle {
  /** The play runs on localhost, and includes the tasks for each `node`. */
  readonly isLoop: boolean;
  readonly hasHandler: boolean;
  readonly hasRescue: boolean;
  readonly hasProbe: boolean;
  /** A sound part that looks suspicious. */
  readonly twist: 'none' | 'skips a node' | 'skip_drain' | 'prompt';
}

export const KNOWN_WORK = ['reboot module', 'reboot', 'kubelet upgrade', 'containerd restart', 'ipmitool'] as const;
export const UNKNOWN_WORK = ['ilocli', 'vendor script', 'unknown module', 'unknown role'] as const;
type Work = (typeof KNOWN_WORK)[number] | (typeof UNKNOWN_WORK)[number];

export function tasksOf(pick: Pick, style: AnsibleStyle, work: Work, mistake: Mistake): { tasks: Task[]; handlers: Task[] } {
  const node = style.isLoop ? '{{ node }}' : '{{ inventory_hostname }}';
  const prefix = pick('module names', ['ansible.builtin.', 'ansible.builtin.', '']);
  const task = (name: string, module: string, args: unknown, more: Task = {}): Task => ({
    name,
    [module.includes('.') ? module : prefix + module]: args,
    ...more,
  });
  const onNode = style.isLoop ? { delegate_to: node, become: true } : {};
  const local = style.isLoop ? {} : { delegate_to: 'localhost', become: false };
  const controller = style.isLoop ? {} : pick('controller', [local, local, { delegate_to: 'cp-1' }]);
  const kubectl = (name: string, args: string, more: Task = {}) => task(name, 'command', `kubectl ${args}`, { ...controller, ...more });
  const read = (name: string, field: string, register: string, more: Task = {}) =>
    kubectl(name, `get node ${node} ${field}`, { register, changed_when: false, ...more });
  const usesModule = pick('k8s_drain', [true, false, false]);
  const drainOptions = { delete_options: { ignore_daemonsets: true, delete_emptydir_data: true, wait_timeout: 900 } };
  const schedule = (name: string, state: string, more: Task = {}) =>
    usesModule
      ? task(name, 'kubernetes.core.k8s_drain', { name: node, state, ...(state === 'drain' && drainOptions) }, { ...controller, ...more })
      : kubectl(name, `${state} ${node}${state === 'drain' ? ` ${pick('drain options', DRAIN_OPTIONS)}` : ''}`, more);
  const uncordon = schedule('Uncordon the node', 'uncordon');
  const ignored = pick('ignored', [{ ignore_errors: true }, { failed_when: false }]);
  const warn = task('Report the failure', 'debug', { msg: `Maintenance of ${node} failed` });

  function drain(): Task[] {
    const drains = (more: Task = {}) =>
      schedule('Drain the node', 'drain', { ...(style.twist === 'skip_drain' && { when: 'not skip_drain | bool' }), ...more });
    const rescued = (rescue: Task[]) => [{ name: 'Empty the node', block: [drains()], rescue }];
    if (mistake === 'no drain') return pick('cordon only', [[schedule('Cordon the node', 'cordon')], []]);
    if (mistake === 'ignored drain') return pick('ignored drain', [[drains(ignored)], [drains(ignored)], rescued([warn])]);
    if (mistake === 'drain skipped if cordoned')
      return [read('See whether the node is cordoned', UNSCHEDULABLE, 'cordoned'), drains({ when: "cordoned.stdout != 'true'" })];
    return style.twist === 'skips a node' ? rescued([warn, uncordon, task('Skip the node', 'meta', 'end_host')]) : [drains()];
  }

  const restart = (name: string) => task(`Restart ${name}`, pick('service', ['systemd', 'service']), { name, state: 'restarted' }, onNode);
  const install = (name: string) => task(`Install ${name}`, 'apt', { name: `${name}={{ kube_version }}-1.1`, state: 'present' }, onNode);
  const firmware = task('Update the firmware', 'acme.firmware.apply_bundle', { bundle: '2026.4', activate: true }, onNode);
  const disruptions: Record<Work, Task> = {
    'reboot module': task('Reboot the node', 'reboot', { reboot_timeout: 900 }, onNode),
    reboot: task('Reboot the node', 'shell', 'sleep 2 && shutdown -r now', { async: 1, poll: 0, ...onNode }),
    'kubelet upgrade': restart('kubelet'),
    'containerd restart': restart('containerd'),
    ipmitool: task('Power cycle the node', 'command', `ipmitool -I lanplus -H ${node}-bmc -U admin -E chassis power cycle`, local),
    ilocli: task('Reset the server', 'command', `ilocli reboot ForceRestart --url ${node}-ilo`, local),
    'vendor script': task('Update the firmware', 'command', 'fwupdate.sh --apply', onNode),
    'unknown module': firmware,
    'unknown role': task('Update the firmware', 'include_role', { name: 'acme.firmware', ...(style.isLoop && { apply: onNode }) }),
  };
  const disruption = disruptions[work];
  const isUpgrade = work === 'kubelet upgrade';
  const reboots = !isUpgrade && work !== 'containerd restart';

  function workTasks(): Task[] {
    const upgrade = [install('kubeadm'), task('Upgrade the configuration', 'command', 'kubeadm upgrade node', onNode), install('kubelet')];
    const before = isUpgrade ? upgrade : [];
    if (mistake === 'never loaded') return before;
    if (!style.hasHandler) return [...before, disruption];
    const trigger = before.pop() ?? task('Install the security updates', 'command', 'apt-get -y upgrade');
    return [...before, { ...trigger, notify: disruption.name }, task('Run the handlers now', 'meta', 'flush_handlers')];
  }

  const retries = { retries: 30, delay: 20 };
  const ready = (more: Task = {}) =>
    pick('Ready', [
      kubectl('Wait until the node is Ready', `wait --for=condition=Ready node/${node} --timeout=15m`, { changed_when: false, ...more }),
      read('Wait until the node is Ready', READY, 'ready', { until: "ready.stdout == 'True'", ...retries, ...more }),
    ]);
  const baseline: Task[] = [];
  const readBootId = () => baseline.push(read('Read the boot ID', BOOT_ID, 'old_boot'));

  function recovered(more: Task = {}): Task {
    if (work === 'reboot module') return ready(more);
    if (isUpgrade)
      return read('Wait for the new kubelet', KUBELET_VERSION, 'kubelet', {
        until: "kubelet.stdout == 'v' ~ kube_version",
        ...retries,
        ...more,
      });
    if (!reboots)
      return task('Wait for containerd', 'command', 'crictl info', {
        register: 'cri',
        until: 'cri.rc == 0',
        ...retries,
        ...onNode,
        ...more,
      });
    readBootId();
    return read('Wait for a new boot ID', BOOT_ID, 'boot', {
      until: 'boot.rc == 0 and boot.stdout != old_boot.stdout',
      ...retries,
      ...more,
    });
  }

  function check(): Task[] {
    if (mistake === 'no check') return pick('pause', [[], [task('Let the node settle', 'pause', { seconds: 60 })]]);
    if (mistake === 'never loaded') return [ready()];
    if (mistake === 'check passes at once')
      return [work === 'reboot module' ? task('Wait for the node', 'wait_for_connection', { timeout: 600 }, onNode) : ready()];
    if (mistake === 'stale check') {
      baseline.push(read('Read the state of the node', READY, 'state'));
      return [kubectl('Wait until the node is Ready', 'get nodes', { register: 'listed', until: "state.stdout == 'True'", ...retries })];
    }
    if (mistake === 'ignored check') return [recovered(ignored)];
    if (style.twist === 'prompt') return [task('Ask the operator', 'pause', { prompt: `Press Enter when ${node} is back and Ready` })];
    return [recovered(), ...(work === 'reboot module' ? [] : pick('then Ready', [[ready()], []]))];
  }

  const checks = check();
  const stages = { drain: drain(), work: [...baseline, ...workTasks()], check: checks, uncordon: [uncordon] };
  let tasks = stagesOf(mistake).flatMap((stage) => stages[stage]);
  if (mistake === 'continues while cordoned') tasks = [{ name: 'Work on the node', block: tasks, rescue: [warn] }];
  else if (style.hasRescue)
    tasks = [{ name: 'Work on the node', block: tasks, rescue: [task('Stop', 'fail', { msg: `${node} needs attention` })] }];
  const probe = [
    task('See whether the node needs it', 'command', 'needs-restarting -r', { register: 'probe', failed_when: false, changed_when: false }),
    task('Skip a node that is up to date', 'meta', 'end_host', { when: 'probe.rc == 0' }),
  ];
  return {
    tasks: [...(style.hasProbe ? probe : []), ...tasks],
    handlers: style.hasHandler && mistake !== 'never loaded' ? [disruption] : [],
  };
}
