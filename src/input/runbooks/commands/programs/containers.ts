/** crictl, docker and compatible programs. */
import { parseArguments } from '../flags.js';
import { defineProgram, type Program, type Subcommand, tagged, UNKNOWN, touching, INERT, READ_ONLY } from '../program.js';
import type { PowerVerb } from '../../../../model/power.js';
import { onMachines } from './power.js';
import { changing } from '../../../../model/footprint.js';

const stop: Subcommand = {
  irrelevant: 'f|force',
  read: () => tagged({ effect: { kind: 'stop-containers' }, footprint: changing('containers') }, { 'restarts-static-pods': true }),
};
const signal: Subcommand = { irrelevant: 'f|force', read: () => tagged(touching(changing('processes')), { 'restarts-static-pods': true }) };

/** Only `--prune` is limited to the images that no container uses. */
const removeImages: Subcommand = {
  modelled: 'q|prune',
  read: (args) => (args.has('prune') && args.operands.length === 0 ? INERT : UNKNOWN),
};

export const crictl: Program = defineProgram({
  irrelevant: 'r|runtime-endpoint= i|image-endpoint= c|config= t|timeout= D|debug',
  readOnly: 'ps, pods, images, info, logs, inspect, inspecti, inspectp, stats, version, imagefsinfo',
  inert: 'pull',
  subcommands: { stop, stopp: stop, rm: stop, rmp: stop, rmi: removeImages },
});

/** The names that kind, k3d and minikube give to the containers that are their nodes. */
export const isNodeContainer = (name: string): boolean =>
  /^[\w.-]+-(?:control-plane|worker)\d*$|^k3d-.+-(?:server|agent)-\d+$|^minikube(?:-m\d+)?$/.test(name);

const onContainers = (verb: PowerVerb, otherwise = signal): Subcommand => ({
  irrelevant: 't|time|timeout=',
  read: (args) =>
    args.operands.length > 0 && args.operands.every(isNodeContainer) ? onMachines(args.operands, verb) : otherwise.read(args),
});

export const docker: Program = defineProgram({
  irrelevant: 'n|namespace=',
  readOnly: 'ps, images, info, logs, inspect, version, image ls, image inspect, network ls, network inspect, system df',
  inert: 'pull, build, tag, save, login, image prune',
  subcommands: {
    stop: onContainers('shuts down and waits'),
    restart: onContainers('reboots'),
    kill: onContainers('powers off'),
    start: onContainers('starts', { read: () => UNKNOWN }),
    rm: signal,
  },
});

/** The signal 0 only tests whether a process exists (kill(1)). */
export const kill: Program = ([first]) =>
  first === '-0' ? READ_ONLY : tagged(touching(changing('processes')), { 'restarts-static-pods': true });

const SIGTERM = /^(?:(?:SIG)?TERM|15)$/;

/** SIGTERM to the process of a static Pod stops its container, as `crictl stop` does. */
export const pkill: Program = (words, command) => {
  const others = words.filter((word) => !word.startsWith('-') || !SIGTERM.test(word.slice(1)));
  const args = parseArguments(others, 'x|exact f|full s|signal=');
  const terminates = args.unknown.length === 0 && SIGTERM.test(args.value('signal') ?? 'TERM');
  return terminates && /^kube-(?:apiserver|scheduler)$/.test(args.operands.join())
    ? { ...stop.read(args), footprint: changing('processes') }
    : kill(words, command);
};
