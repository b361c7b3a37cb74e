/** Every step is simulated on one cluster. This finds the commands that may reach another one. */
import { platformFolders } from '../../../kubernetes/platforms/names.js';
import { isHarmlessCall } from '../../../model/effects.js';
import { lazyRegex } from '../../../model/regex.js';
import { formatCommand, type SimpleCommand, unknownNames, unknownValue } from '../../../source/shell.js';
import { selectsAccount, type Switch, switchOf } from './logins.js';
import { parseCommand } from './parse.js';
import { traitsOf } from './programs.js';

/** How a command finds its cluster. A field is undefined where the command uses what is current. */
export interface Connection {
  readonly context?: string | undefined;
  readonly kubeconfig?: string | undefined;
}

export interface ConnectionHistory {
  /** The context that a command has made current. */
  readonly current?: string;
  /** The commands that have selected an account or a project, with the latest last. */
  readonly accounts?: readonly string[];
  /** That of the first command that acted on a cluster. */
  readonly first?: Connection;
  /** The commands that name no connection have been reported. */
  readonly isDefaultReported?: true;
}

export interface Surroundings {
  /** What the environment or a task sets. */
  readonly defaults: Connection;
  /** The variables that select the account of a login, each as `NAME=VALUE`. */
  readonly accountSettings?: readonly string[];
  /** The name of the simulated cluster. A context of that name is taken for it. */
  readonly cluster: string | undefined;
  /** The command runs on a node, whose own kubeconfig reaches its cluster. */
  readonly isOnNode: boolean;
  /** Whether the value of `--server` is an address of the simulated cluster. */
  readonly isOwnServer?: (server: string) => boolean;
  /** A later step waits for the result of the command. */
  readonly isAwaited: boolean;
}

export interface ConnectionResult {
  readonly history: ConnectionHistory;
  /** The connection as a noun phrase, if it differs from the first one. */
  readonly other?: string;
}

export const describeOtherCluster = (other: string): string =>
  `the steps for the ${other} are simulated on the same cluster as those before them`;

/** The files in which a node keeps the credentials for its own cluster. */
const nodeFilePattern = lazyRegex`^(?:/etc/kubernetes|${platformFolders})/`;

function valueOfFlag(words: readonly string[], flag: RegExp): string | undefined {
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const index = own.findLastIndex((word) => flag.test(word.split('=')[0]!));
  if (index < 0) return undefined;
  const [, attached] = /=(.*)/.exec(own[index]!) ?? [];
  return (attached ?? own[index + 1]) || undefined;
}

/** Undefined for the default file. */
function normalizedFile(path: string | undefined): string | undefined {
  const file = path?.replace(unknownValue('HOME'), '~').replace(/^\.\//, '');
  return file === undefined || /(?:^|\/)\.kube\/config$|^$/.test(file) ? undefined : file;
}

/** Whether a command changes the cluster or waits for it. */
const acts = (command: SimpleCommand): boolean =>
  parseCommand(formatCommand(command)).calls.some(
    (call) =>
      !isHarmlessCall(call) || call.waits || call.toggles || call.addonSetting || /^(?:workloads|cluster-step)$/.test(call.effect.kind),
  );

/** The output of a program may differ each time. */
const isSameContext = (earlier: string | undefined, name: string): boolean => earlier === name && !unknownNames(name).includes('output');

function afterSwitch(history: ConnectionHistory, name: string, other: string, cluster: string | undefined): ConnectionResult {
  const { first } = history;
  if (!first || isSameContext(first.context ?? cluster, name)) return { history: { ...history, current: name } };
  return { history: { ...history, current: name, isDefaultReported: true }, other };
}

/** Installers write the kubeconfig files of components, and a host has a file of its own. */
function reachesSteps({ files, isPlainWrite }: Switch, { first }: ConnectionHistory, { defaults, isOnNode }: Surroundings): boolean {
  if (isPlainWrite && isOnNode) return false;
  const inUse = [undefined, normalizedFile(defaults.kubeconfig), first?.kubeconfig];
  return files.some((file) => inUse.includes(normalizedFile(file)));
}

/** Stands for the context that a command selects without naming it. Only the same command in the same account selects it again. */
const contextSelectedBy = (command: SimpleCommand, { accounts = [] }: ConnectionHistory, { accountSettings = [] }: Surroundings): string =>
  JSON.stringify([accounts, accountSettings, command.environment, command.words]);

function afterSelectingAccount(history: ConnectionHistory, command: SimpleCommand): ConnectionHistory {
  const text = command.words.join(' ');
  return { ...history, accounts: [...(history.accounts ?? []).filter((earlier) => earlier !== text), text] };
}

/** For a step that acts on the cluster through the given connection. */
export function afterConnecting(history: ConnectionHistory, named: Connection, cluster: string | undefined): ConnectionResult {
  const own = { context: named.context ?? history.current, kubeconfig: normalizedFile(named.kubeconfig) };
  const { first, isDefaultReported } = history;
  if (!first) return { history: { ...history, first: own } };
  const field = (own.context ?? cluster) === (first.context ?? cluster) ? 'kubeconfig' : 'context';
  if (field === 'kubeconfig' && own.kubeconfig === first.kubeconfig) return { history };
  const name = field === 'context' ? named.context : own.kubeconfig;
  if (name !== undefined) return { history, other: `${field} ${name}` };
  return isDefaultReported ? { history } : { history: { ...history, isDefaultReported: true }, other: `current ${field}` };
}

export function afterCommand(history: ConnectionHistory, command: SimpleCommand, around: Surroundings): ConnectionResult {
  const { words, environment } = command;
  const [program = ''] = words;
  const switched = switchOf(command);
  if (switched && reachesSteps(switched, history, around)) {
    const other = switched.context === undefined ? 'context that this command selects' : `context ${switched.context}`;
    return afterSwitch(history, switched.context ?? contextSelectedBy(command, history, around), other, around.cluster);
  }
  if (selectsAccount(command)) return { history: afterSelectingAccount(history, command) };
  // argocd has a server of its own.
  if (!traitsOf(program).callsApi || program === 'argocd' || words.includes('config')) return { history };
  const named = traitsOf(program).isKubectl ? valueOfFlag(words, /^(?:--server|-s|--cluster)$/) : undefined;
  const server = named !== undefined && around.isOwnServer?.(named) ? undefined : named;
  const context = valueOfFlag(words, /^--(?:kube-)?context$/) ?? around.defaults.context;
  const kubeconfig = valueOfFlag(words, /^--kubeconfig$/) ?? environment['KUBECONFIG'] ?? around.defaults.kubeconfig;
  const usesNodeFile = around.isOnNode || nodeFilePattern().test(kubeconfig ?? '');
  if ((usesNodeFile && context === undefined) || !(around.isAwaited || acts(command))) return { history };
  const file = usesNodeFile ? history.first?.kubeconfig : kubeconfig;
  return afterConnecting(history, { context: context ?? server, kubeconfig: file }, around.cluster);
}
