/** Commands whose effect follows from their input. */
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { CONTAINER_DOWNTIME, SIGNAL_DOWNTIME } from '../commands/idioms.js';
import { traitsOf } from '../commands/programs.js';
import { resolveHost } from '../hosts.js';
import type { StepDocument } from '../../../model/step-document.js';
import type { State } from './state.js';
import { scalarOf } from './variables.js';

const LISTS_STATIC_POD =
  /^\S*(?:crictl (?:ps|pods) .*name[ =]|(?:pidof|pgrep) (?:-[fx] )?)(etcd|kube-(?:apiserver|scheduler|controller-manager))\b/;
/** The signal 0 only tests whether a process exists. */
const STOPS_LISTED = /^\S*(?:crictl (?:stopp?|rmp?)|kill(?! -0)) /;

/** The kubelet restarts a static Pod whose container or process is stopped, as in `crictl ps --name etcd -q | xargs crictl stop`. */
function stoppedStaticPod({ hosts, producer = '', commandText }: State, { words }: SimpleCommand): StepDocument | undefined {
  const listing = /\$\((?:sudo )?([^()]*)\)/.exec(commandText)?.[1] ?? producer;
  const component = LISTS_STATIC_POD.exec(listing)?.[1];
  if (!component || !STOPS_LISTED.test(words.join(' ')) || !words.some(hasUnknown) || !hosts || hosts.some(hasUnknown)) return undefined;
  const duration = words[0] === 'kill' && component === 'kube-apiserver' ? SIGNAL_DOWNTIME : CONTAINER_DOWNTIME;
  return { action: 'restart', component, nodes: hosts, duration, async: true };
}

/** A privileged Pod or Job that is bound to one node and whose command is a reboot or a shutdown. */
function hostStoppingPod(state: State, { words, input = '' }: SimpleCommand): StepDocument | undefined {
  if (!traitsOf(words[0]!).isKubectl || !words.some((word) => /^(?:apply|create|run)$/.test(word))) return undefined;
  const manifest = [...words, input].join(' ').slice(0, 10_000);
  const runs = (command: string): boolean => new RegExp(`(?:nsenter|chroot)[^]{0,200}\\b${command}(?![\\w-])`).test(manifest);
  const action = runs(String.raw`(?:reboot|shutdown\W+-r)`) ? 'reboot' : runs('(?:shutdown|poweroff)') ? 'shutdown' : undefined;
  if (!action || /DaemonSet|CronJob|--dry-run/.test(manifest)) return undefined;
  const names = [...manifest.matchAll(/(?:nodeName|kubernetes\.io\/hostname)["']?: *["']?([^\s"',}]+)/g)].map((match) => match[1]!);
  const node = names.length === 1 ? resolveHost(state.session.context.inventory, names[0]!) : undefined;
  if (node === undefined) return undefined;
  const job = /\bkind["']?: *["']?Job\b[^]*?\bname["']?: *["']?([^\s"',}]+)/.exec(manifest)?.[1];
  if (job !== undefined && FAILS_AFTER_REBOOT.test(manifest)) state.session.rebootJobs.set(job, node);
  return { async: true, action, nodes: [node] };
}

/** The attempt that reboots does not succeed, so only one after the boot can complete the Job. */
const FAILS_AFTER_REBOOT = /\breboot(?: -[\w-]+)*\s*[;\n]\s*(?:sleep \d+\s*[;\n]\s*)?(?:exit [1-9]|false\b|sleep infinity)/;

/** The gate for a command or a loop that waits until such a Job is complete. */
export function rebootJobGate(state: State, text: string): StepDocument | undefined {
  const { rebootJobs } = state.session;
  if (rebootJobs.size === 0 || !/\.status\.succeeded|\bcomplete\b/i.test(text)) return undefined;
  const words = text.replaceAll(/\$\{?(\w+)\}?/g, (_, name: string) => scalarOf(state, name) ?? '').split(/[\s"'/]+/);
  const nodes = words.flatMap((word) => rebootJobs.get(word) ?? []);
  return nodes.length === 0 ? undefined : { action: 'gate', gate: 'node-rebooted', nodes };
}

export const idiomStep = (state: State, command: SimpleCommand): StepDocument | undefined =>
  stoppedStaticPod(state, command) ??
  hostStoppingPod(state, command) ??
  (command.words.includes('wait') ? rebootJobGate(state, command.words.join(' ')) : undefined);
