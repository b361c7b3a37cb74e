/** `talhelper gencommand` prints talosctl commands for a shell to run (budimanjojo/talhelper#211, #214). */
import { baseName } from '../../source/paths.js';
import { showUnknown, type SimpleCommand, simpleCommands } from '../../source/shell.js';
import { parseArguments } from '../../runbooks/commands/flags.js';

/** These print one command. The others print one for each node, in the order of a file that is not read. */
const FOR_CLUSTER = /^(?:upgrade-k8s|health|kubeconfig)$/;

/** The talosctl command that a call prints; undefined if it is another call, or may print several. */
export function generatedCommand({ words: [program = '', ...args] }: SimpleCommand): SimpleCommand | undefined {
  if (baseName(program) !== 'talhelper') return undefined;
  const { operands, all, unknown, value } = parseArguments(args, 'n|node= extra-flags= c|config-file= o|out-dir= e|env-file=');
  const [subcommand, verb = '', ...others] = operands;
  const node = value('node');
  if (subcommand !== 'gencommand' || unknown.length + others.length > 0 || (node === undefined && !FOR_CLUSTER.test(verb)))
    return undefined;
  const [extra, ...more] = simpleCommands(`talosctl ${showUnknown(all('extra-flags').join(' '))}`);
  if (!extra || more.length > 0) return undefined;
  return {
    words: ['talosctl', verb, ...(node === undefined ? [] : ['--nodes', node]), ...extra.words.slice(1)],
    environment: {},
    writes: [],
  };
}
