/** Names and addresses of a node that the inventory does not have. `--var ALIAS=NODE` supplies them. */
import { nodeApiClients } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { resolveKnownHost } from '../hosts.js';
import { isEtcdMachine } from '../../../model/inventory.js';
import type { State } from './state.js';

export function nodeBehind({ session: { context } }: State, destination: string): string | undefined {
  const host = destination.slice(destination.lastIndexOf('@') + 1);
  return resolveKnownHost(context.inventory, host) ?? resolveKnownHost(context.inventory, context.variables.get(host) ?? host);
}

export function suggestAlias(state: State, host: string): void {
  const { inventory } = state.session.context;
  if (inventory && !hasUnknown(host) && !isEtcdMachine(inventory, host))
    state.problems.push({
      at: state.at,
      severity: 'info',
      message: `${host} is not the name or the address of a node`,
      advice: `if it stands for one, pass --var ${host}=NODE`,
      unknownHost: host,
    });
}

export const HYPERVISOR = /^(?:qm|pct|virsh)$/;

/** Replaces aliases in the arguments of programs that address a node or its virtual machine. */
export function withoutAliases(state: State, program: string, command: SimpleCommand): SimpleCommand {
  const { context, machines } = state.session;
  const { words } = command;
  if (HYPERVISOR.test(program)) {
    const id = words[2] ?? '';
    const node = context.variables.has(id) ? nodeBehind(state, id) : machines.get(id);
    return node === undefined ? command : { ...command, words: words.with(2, node) };
  }
  if (context.variables.size === 0 || ![...nodeApiClients(), 'ping', 'nc'].includes(program)) return command;
  const replace = (item: string): string => (context.variables.has(item) && !/^\d+$/.test(item) && nodeBehind(state, item)) || item;
  return { ...command, words: words.map((word) => word.replaceAll(/[^,=]+/g, replace)) };
}
