/** Adds to a talosctl command what it takes from files. Without `--nodes`, it acts on the nodes of its context (siderolabs/talos, cmd/talosctl/cmd/talos/config.go). */
import { type SimpleCommand, unknownValue } from '../../../source/shell.js';
import { parseArguments } from '../../../input/runbooks/commands/flags.js';
import { readFile } from '../../../input/runbooks/shell/script.js';
import type { State } from '../../../input/runbooks/shell/state.js';
import { scalarOf } from '../../../input/runbooks/shell/variables.js';
import { machineTypeIn } from './machine-type.js';

/** Where the nodes are kept among the files that the script has written. */
const CONTEXT = '<talosconfig>';

/** Repeats the type of a new machine as a patch, which changes nothing. The rest of its file holds credentials. */
function withMachineType(state: State, command: SimpleCommand): SimpleCommand {
  const { has, value } = parseArguments(command.words.slice(1), 'i|insecure f|file= p|config-patch= n= e= m= *');
  if (!has('insecure') || has('config-patch')) return command;
  const type = machineTypeIn(readFile(state, value('file') ?? '') ?? '');
  return type ? { ...command, words: [...command.words, '--config-patch', JSON.stringify({ machine: { type } })] } : command;
}

/** Follows `talosctl config node`, and adds the nodes to a command of a script that needs them. */
export function shell(state: State, command: SimpleCommand): SimpleCommand {
  const [program, ...args] = command.words;
  if (program !== 'talosctl') return command;
  const { operands, has } = parseArguments(args, 'n= nodes= e= endpoints= talosconfig= context= *');
  const [verb = '', subject = '', ...nodes] = operands;
  if (verb === 'apply-config' || verb === 'apply') return withMachineType(state, command);
  if (state.session.scripts.size === 0) return command;
  if (verb === 'config' && /^nodes?$/.test(subject)) state.written = new Map(state.written).set(CONTEXT, nodes.join());
  if (has('n', 'nodes', 'help') || !/^(?:upgrade|reboot|rollback|shutdown|reset)$/.test(verb)) return command;
  const value = state.written.get(CONTEXT) ?? scalarOf(state, 'TALOS_NODES') ?? unknownValue('TALOS_NODES');
  return { ...command, words: [...command.words, '--nodes', value] };
}
