/** Finds the command that another command runs, here or on another host. */
import { lazyRegex } from '../../../model/regex.js';
import { kubectlSubcommandsOf, systemdDistributions, snapPlatforms } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { type SimpleCommand, unknownValue } from '../../../source/shell.js';
import { parseArguments } from './flags.js';
import { declaredFlags } from './program.js';
import { programOf, traitsOf, unwrapLocally } from './programs.js';
import { isNodeContainer } from './programs/containers.js';
import { KUBECTL_FLAGS } from './programs/kubectl/kubectl.js';

export const SSH_FLAGS = 'B= b= c= D= E= e= F= I= i= J= L= l= m= o= p= R= S= 4 6 A a C f g K k n q T t v X x Y y';
export const XARGS_FLAGS = 'n|max-args= P|max-procs= I= L= d= s= E= r|no-run-if-empty t 0';
const EXEC_FLAGS = `${declaredFlags(KUBECTL_FLAGS)} c|container= i|stdin t|tty T|no-tty q|quiet image= to-namespace=`;
const distributionScriptPattern = lazyRegex`bin/${systemdDistributions}-[\w-]+\.sh$`;

/** What a wrapper runs: a command, or text for a shell. */
export interface Wrapped {
  readonly runs: SimpleCommand | string;
  readonly host?: string;
}

/** The words of a command that is started under another name. */
function underOwnName(program: string, args: readonly string[]): readonly string[] | undefined {
  const [first = '', ...rest] = args;
  const subcommands = program === 'k8s' ? ['kubectl'] : kubectlSubcommandsOf(program);
  if (subcommands?.includes(first)) return ['kubectl', ...rest];
  if (subcommands && /^(?:crictl|helm)$/.test(first)) return args;
  const snap = snapPlatforms().find((name) => program.startsWith(`${name}.`));
  if (snap !== undefined) return [snap, program.slice(snap.length + 1), ...args];
  if (program.startsWith('/etc/init.d/')) return ['service', baseName(program), ...args];
  return undefined;
}

/** Removes one wrapper. Undefined if the command is none, or has an unknown flag. */
export function unwrap(command: SimpleCommand): Wrapped | undefined {
  const program = programOf(command);
  const args = command.words.slice(1);
  if (program === 'ssh') return overSsh(args);
  if (traitsOf(program).isKubectl) return throughApi(command);
  if (/^(?:docker|podman|incus|lxc)$/.test(program) && args[0] === 'exec') return inNodeContainer(program, command);
  const words = underOwnName(program, args);
  if (words) return { runs: { ...command, words } };
  if (traitsOf(program).isShell) {
    const { operands, has, unknown } = parseArguments(args, 'c l|login e u x o=', true);
    if (!has('c') && distributionScriptPattern().test(operands[0] ?? '')) return { runs: { ...command, words: operands } };
    return has('c') && operands.length === 1 && unknown.length === 0 ? { runs: operands[0]! } : undefined;
  }
  const runs = program === 'xargs' ? withInput(command) : unwrapLocally(command);
  return runs && { runs: runs.words.length > 0 ? runs : ':' };
}

function withInput(command: SimpleCommand): SimpleCommand | undefined {
  const { operands, unknown, value } = parseArguments(command.words.slice(1), XARGS_FLAGS, true);
  const [input, marker] = [unknownValue('output'), value('I')];
  if (unknown.length > 0 || operands.length === 0) return undefined;
  return { ...command, words: marker ? operands.map((word) => word.replaceAll(marker, input)) : [...operands, input] };
}

/** ssh accepts options on both sides of the destination. */
function overSsh(args: readonly string[]): Wrapped | undefined {
  const before = parseArguments(args, SSH_FLAGS, true);
  const [destination = '', ...rest] = before.operands;
  const after = parseArguments(rest, SSH_FLAGS, true);
  if (before.unknown.length + after.unknown.length > 0 || after.operands.length === 0) return undefined;
  return { host: destination.slice(destination.lastIndexOf('@') + 1), runs: after.operands.join(' ') };
}

function inNodeContainer(program: string, command: SimpleCommand): Wrapped | undefined {
  const { operands, unknown } = parseArguments(command.words.slice(2), 'i|interactive t|tty u|user= privileged', true);
  const [host = '', ...rest] = operands;
  const words = rest[0] === '--' ? rest.slice(1) : rest;
  const isNode = program === 'incus' || program === 'lxc' || isNodeContainer(host);
  return isNode && unknown.length === 0 && words.length > 0 ? { host, runs: { ...command, words } } : undefined;
}

/** `oc rsh POD COMMAND` is `oc exec POD -- COMMAND`. */
function inRemoteShell(command: SimpleCommand): Wrapped | undefined {
  const { operands, unknown } = parseArguments(command.words.slice(command.words.indexOf('rsh') + 1), EXEC_FLAGS, true);
  const [pod, ...words] = operands;
  return pod === undefined || unknown.length > 0 ? undefined : throughApi({ ...command, words: ['oc', 'exec', pod, '--', ...words] });
}

/** etcdctl in the static Pod of a member, which is named after its node, or a command in the root file system of a node. */
function throughApi(command: SimpleCommand): Wrapped | undefined {
  if (!command.words.includes('--')) return command.words.includes('rsh') ? inRemoteShell(command) : undefined;
  const { operands, unknown } = parseArguments(command.words.slice(1), EXEC_FLAGS);
  const [verb, target = '', ...words] = operands;
  if (unknown.length > 0) return undefined;
  const runs = { ...command, words };
  if (verb === 'exec' && words.some((word) => /\betcdctl\b/.test(word)))
    return { host: /^(?:pods?\/)?etcd-(.+)$/.exec(target)?.[1] ?? unknownValue('output'), runs };
  const host = verb === 'debug' && words[0] === 'chroot' ? /^(?:no|nodes?)\/(.+)$/.exec(target)?.[1] : undefined;
  return host === undefined ? undefined : { host, runs };
}
