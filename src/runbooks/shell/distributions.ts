/** Scripts that serve several roles or distributions try what a node has. */
import type { SimpleCommand } from '../../source/shell.js';
import { distributionUnitOf, type NodeRole, roleOf, runsUnit } from '../cluster/roles.js';
import { parseArguments } from '../commands/flags.js';
import type { State } from './state.js';

const roleOfHost = ({ hosts, session }: State): NodeRole | undefined =>
  hosts?.length === 1 ? roleOf(session.context.inventory, hosts[0]!) : undefined;

/** As in `systemctl restart k3s || systemctl restart k3s-agent`, where the first command fails on an agent. */
export function triesOtherUnit(state: State, { words: [program, ...args] }: SimpleCommand): boolean {
  if (program !== 'systemctl' || !state.isTested) return false;
  const role = roleOfHost(state);
  const [verb = '', unit = '', ...others] = parseArguments(args, '*').operands;
  if (!role || others.length > 0 || !/^(?:restart|stop|start)$/.test(verb) || runsUnit(role, unit) !== false) return false;
  return new RegExp(`${verb} ${distributionUnitOf(role)}(?![\\w-])`).test(state.script.text);
}

const DISTRIBUTION_CHECK = /(?:command -v|which) (k3s|rke2|k0s|kubeadm)\b/g;

/** Whether a script that tells distributions apart by their programs looks for one that the node does not have. */
export function lacksDistribution(state: State, program: string): boolean {
  const role = /^(?:k3s|rke2|k0s|kubeadm)$/.test(program) ? roleOfHost(state) : undefined;
  const own = role?.distribution ?? 'kubeadm';
  return role !== undefined && own !== program && [...state.script.text.matchAll(DISTRIBUTION_CHECK)].some(([, name]) => name === own);
}
