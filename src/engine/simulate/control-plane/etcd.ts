import type { Cause } from '../../../model/timeline.js';

/** The etcd cluster of one run. A restarted member rejoins within a range of time, which is only resolved if the quorum depends on it. */
export interface Etcd {
  /** The inventory does not describe etcd. It may be stacked, which matters only if most control-plane nodes are down at once. */
  readonly isUndeclared: boolean;
  /** Each member runs on a control-plane host, next to the API server that uses it. */
  readonly stacked: boolean;
  /** The members that count toward quorum, by host, or by member name if the host is unknown. */
  readonly members: () => readonly string[];
  /** The member now belongs to another cluster. It still counts toward quorum, but no longer votes. */
  readonly detachMember: (host: string, cause: Cause) => void;
  /** Whether any member is detached. */
  readonly isDivided: () => boolean;
  /** Once every member is detached, they form one cluster again. A member that does not run waits for its start. */
  readonly rejoinMembers: (runs: (host: string) => boolean) => void;
  /** Members that vote but serve no requests, and the API servers that hang because of them. */
  readonly blocked: Set<string>;
  readonly hangingApiservers: Set<string>;
  readonly memberStopped: (host: string, cause: Cause) => void;
  /** Transfers leadership without an election. While that member leads, losing another causes no election. */
  readonly transferLeadership: (host: string) => void;
  readonly hostReady: (host: string) => void;
  /** The member counts toward quorum at once, which may raise it (etcd FAQ). It votes once it is ready, or at once if it has caught up. */
  readonly add: (host: string, cause: Cause, learned?: boolean) => void;
  readonly remove: (host: string) => void;
  /** The member's machine is replaced, and the plan does not say that the member was removed first. */
  readonly markReplaced: (host: string, cause: Cause) => void;
  /** A command has run that may remove the members of replaced machines. */
  readonly removeReplacedMembers: () => void;
  /** The members of replaced machines that are still listed in this run. */
  readonly dead: () => readonly string[];
  /** The number of voting members, and why the others are out. Resolves rejoin times if the quorum depends on them. */
  readonly quorum: () => { readonly has: boolean; readonly up: number; readonly needs: number; readonly causes: readonly Cause[] };
  /** The members that do not vote now. Resolves rejoin times. */
  readonly out: () => readonly string[];
  /** Whether the others would have no quorum without this voting member, in which case etcd refuses to remove it. */
  readonly isNeeded: (host: string) => boolean;
  /** A check has shown that the member on a host serves. That settles its rejoin time, if it may have rejoined by now. */
  readonly confirmRejoined: (host: string) => void;
  /** The future times at which a member may rejoin. */
  readonly rejoinTimes: () => readonly number[];
  /** When all members will have rejoined in this run. Undefined while one is down. */
  readonly allRejoinedAt: () => number | undefined;
  /** The election that the last lost member caused, if it was the leader. */
  readonly election: () => { readonly from: number; readonly until: number; readonly cause: Cause } | undefined;
}
