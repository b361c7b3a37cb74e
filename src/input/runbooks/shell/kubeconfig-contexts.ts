/** Reports a script that goes on to another kubeconfig, context or cluster. */
import { lazyRegex } from '../../../model/regex.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { afterCommand, describeOtherCluster } from '../commands/connections.js';
import { isAccountVariable } from '../commands/logins.js';
import { traitsOf } from '../commands/programs.js';
import { nodeOfServer } from '../cluster/health-endpoints.js';
import { resolveKnownHost } from '../hosts.js';
import { viewOf } from './observations.js';
import { displayPath } from './script.js';
import { report, type State } from './state.js';
import { scalarOf } from './variables.js';

function reportOtherCluster(state: State, what: string): void {
  const advice = 'name one context in all commands, or mark the lines for another cluster with "premortem: skip" and lint them separately';
  report(state, 'warning', describeOtherCluster(what), { advice, isOnOtherCluster: true });
}

const accountSettingsOf = (state: State): string[] =>
  [...state.variables.keys()].filter(isAccountVariable).map((name) => `${name}=${scalarOf(state, name)}`);

export const isKubeconfig = (state: State, path: string): boolean =>
  path.endsWith('/.kube/config') || path === displayPath(scalarOf(state, 'KUBECONFIG') ?? '');

export function noteConnection(state: State, command: SimpleCommand): void {
  const { taskConnection, session, hosts, fails } = state;
  const variable = scalarOf(state, 'KUBECONFIG');
  const context = command.words[0] === 'helm' ? scalarOf(state, 'HELM_KUBECONTEXT') : undefined;
  const { history, other } = afterCommand(state.connections, command, {
    defaults: {
      context: taskConnection?.context ?? context,
      kubeconfig: taskConnection?.kubeconfig ?? (variable && displayPath(variable)),
    },
    accountSettings: traitsOf(command.words[0]!).actsRemotely ? accountSettingsOf(state) : [],
    cluster: session.context.inventory?.name,
    isOwnServer: (server) =>
      resolveKnownHost(session.context.inventory, nodeOfServer(server, viewOf(state), undefined) ?? '') !== undefined,
    isOnNode: hosts !== undefined,
    isAwaited: fails !== undefined,
  });
  state.connections = history;
  if (other !== undefined) reportOtherCluster(state, other);
}

const providerCommandPattern = lazyRegex`^${() => fromPlatforms(({ clusterCommand }) => clusterCommand)}`;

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
