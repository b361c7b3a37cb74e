/** Every step is simulated on one cluster, so a script that goes on to another kubeconfig, context or cluster is reported. */
import { lazyRegex } from '../../../model/regex.js';
import { fromPlatforms, platformFolders } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, type SimpleCommand, unknownValue } from '../../../source/shell.js';
import { traitsOf } from '../commands/programs.js';
import { kubectlOptions } from '../cluster/kubectl-get.js';
import { displayPath } from './script.js';
import { report, type State } from './state.js';
import { scalarOf } from './variables.js';

/** The context that a call makes current, or uses for itself alone. */
function contextOf({ words: [program = '', ...args] }: SimpleCommand): { name: string | undefined; isSwitch: boolean } {
  if (program === 'kubectx') return { name: args.find((arg) => !/^-./.test(arg)), isSwitch: true };
  if (!traitsOf(program).isKubectl) return { name: undefined, isSwitch: false };
  const { operands, value } = kubectlOptions(args);
  const isSwitch = operands[0] === 'config' && /^use(?:-context)?$/.test(operands[1] ?? '');
  // Installers write the kubeconfig files of components in this way.
  if (operands[0] === 'config' && value('kubeconfig') !== undefined) return { name: undefined, isSwitch: false };
  return { name: isSwitch ? operands[2] : value('context'), isSwitch };
}

function reportOtherCluster(state: State, what: string): void {
  report(
    state,
    'warning',
    `the steps for the ${what} are simulated on the same cluster as those before them`,
    'if it is another cluster, mark its lines with "premortem: skip" and lint them separately',
  );
}

/** `hasActed`: an earlier step has changed the cluster. Until then, the script is still choosing its context. */
export function noteContext(state: State, command: SimpleCommand, hasActed: () => boolean): void {
  const { name, isSwitch } = contextOf(command);
  const { kubeconfig } = state.session;
  if (name === undefined || name === kubeconfig.context) return;
  // The first `--context` may name the one that is current.
  if (!hasActed() || (kubeconfig.context === undefined && !isSwitch)) kubeconfig.context = name;
  else reportOtherCluster(state, `context ${name}`);
}

const DEFAULT_FILE = '~/.kube/config';
/** The files in which a node keeps the credentials for its own cluster. */
const nodeFilePattern = lazyRegex`^(?:/etc/kubernetes|${platformFolders})/`;
const providerCommandPattern = lazyRegex`^${() => fromPlatforms(({ clusterCommand }) => clusterCommand)}`;

/** Call it for commands that change the cluster. Whatever runs on a node, or uses a node's own file, stays in that node's cluster. */
export function noteKubeconfig(state: State, { words: [program = '', ...args] }: SimpleCommand, hasActed: () => boolean): void {
  if (!traitsOf(program).isKubectl || state.hosts) return;
  const option = kubectlOptions(args).value('kubeconfig');
  const path = (option ?? scalarOf(state, 'KUBECONFIG') ?? '').replace(unknownValue('HOME'), '~').replace(/^\.\//, '');
  const file = displayPath(path).replace(/^.*\/\.kube\/config$|^$/, DEFAULT_FILE);
  const { kubeconfig } = state.session;
  if (file === kubeconfig.file || nodeFilePattern().test(file)) return;
  // The default file may be a copy of the one that an option names, or KUBECONFIG may come from the environment.
  const mayBeSame = kubeconfig.file === undefined || (kubeconfig.file === DEFAULT_FILE && option !== undefined);
  if (mayBeSame || !hasActed()) kubeconfig.file = file;
  else if (path !== '') reportOtherCluster(state, `kubeconfig ${file}`);
}

/** The cluster that a provider's command names. */
function clusterOf({ words }: SimpleCommand): string | undefined {
  const line = words.join(' ');
  if (!providerCommandPattern().test(line)) return undefined;
  const isAboutPool = /\bnode-?(?:pool|group)s?\b(?<!--\S*)/.test(line);
  const own = isAboutPool ? undefined : / (?:--name|-n|clusters (?:upgrade|resize))[ =]([^\s-]\S*)/.exec(line)?.[1];
  return /--cluster(?:-name)?[ =](\S+)/.exec(line)?.[1] ?? own;
}

/** Call it for commands that change the cluster. */
export function noteCluster(state: State, command: SimpleCommand): void {
  const name = clusterOf(command);
  if (name === undefined || hasUnknown(name)) return;
  const { kubeconfig } = state.session;
  if ((kubeconfig.cluster ??= name) !== name) reportOtherCluster(state, `cluster ${name}`);
}
