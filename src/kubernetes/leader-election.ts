import type { ClusterObject, LeaderElection } from '../model/cluster-object.js';
import type { Json } from '../model/values.js';

/** `--leader-elect`, `--enable-leader-election`, or a setting of the election such as `--leader-election-namespace`. */
const FLAG = /^--?(?:enable-)?leader-elect(?:ion)?(-[a-z-]+)?(?:=(.*))?$/;

/** What the command lines of some containers say about leader election. One container that turns it off decides. */
export function leaderElectionOf(containers: readonly Json[]): LeaderElection | undefined {
  const words = containers.flatMap(({ command = [], args = [] }) => [command, args].flat());
  const states = words.map((word, index): LeaderElection | undefined => {
    const [flag, setting, value = words[index + 1] === 'false' ? 'false' : 'true'] = (typeof word === 'string' && FLAG.exec(word)) || [];
    if (flag === undefined) return undefined;
    if (setting !== undefined && setting !== '-enabled') return 'configured';
    return value === 'true' ? 'on' : value === 'false' ? 'off' : undefined;
  });
  return (['off', 'on', 'configured'] as const).find((state) => states.includes(state));
}

/** The flag by which a snapshot keeps each state. */
export const ELECTION_FLAGS: Readonly<Record<LeaderElection, string>> = {
  on: '--leader-elect',
  off: '--leader-elect=false',
  configured: '--leader-election-id',
};

export const electsLeader = (object: { readonly leaderElection?: ClusterObject['leaderElection'] } | undefined): boolean =>
  (object?.leaderElection ?? 'off') !== 'off';
