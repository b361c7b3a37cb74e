/** How each stage accounts for its input: a part is used, is irrelevant for a reason, or leaves a doubt. */
import type { Place } from './place.js';
import type { Use } from './use.js';

/**
 * The scope of something that could change the result, and that was not seen or not simulated. A doubt counts only if a step of the plan
 * reaches any part of its scope. A doubt without a scope concerns every plan. The finding's remediation says what would settle the doubt.
 */
export interface Doubt {
  /**
   * Why it is unknown, unless a part of the input is not simulated. `unread-text`: prose or a table could not be read. `guess`: its reading
   * is not confirmed. `condition`: the plan relies on something that the input does not show. `unjudged-edit`: nothing assesses a change to
   * a repository. `rule`: a rule with the meaning `doubt` has found it.
   */
  readonly cause?: 'unread-text' | 'guess' | 'condition' | 'unjudged-edit' | 'rule';
  /** What was not read may take a node down, or destroy a part of the cluster, so it is asked about even without a cluster. */
  readonly isAlwaysAsked?: true;
  /** For a part of a plan, or an edit of a repository: what an acceptance of the doubt is bound to. */
  readonly content?: DoubtContent;
  /** The ids of the steps that do routine work on their hosts. The doubt ends if the plan contains the loss of those hosts. */
  readonly hostWork?: readonly string[];
  /** Steps that stop a pod of these workloads, as namespace/name. */
  readonly workloads?: readonly string[];
  /** Steps that stop a pod in these namespaces. */
  readonly namespaces?: readonly string[];
  /** Steps that act on these nodes, node groups or other hosts. */
  readonly nodes?: readonly string[];
  /** Steps that act on a load balancer or on its members. */
  readonly balancers?: true;
  /** Steps that act on an API server, an etcd member or a host of the API's load balancer. The join adds those hosts to `nodes`. */
  readonly controlPlane?: true;
  /** Narrows the scope to the clusters that have a file at or below each of these paths. */
  readonly paths?: readonly string[];
  /**
   * Narrows the scope to steps that call the Eviction API, or to steps that stop a host, a process or a pod. `stop` is any such disruption
   * that does more than move pods. `terminating-pod` is one after which only a terminating pod of the workloads serves.
   */
  readonly through?: 'eviction' | 'disruption' | 'stop' | 'terminating-pod';
  /**
   * With `workloads`: the worst outcome is their downtime, so a toleration of any downtime accepts the doubt. The harm of each workload
   * reads as its name between these two texts.
   */
  readonly downtime?: readonly [before: string, after: string];
  /** As `downtime`, where the worst outcome is lost data or lost work. */
  readonly dataLoss?: readonly [before: string, after: string];
}

export interface DoubtContent {
  /** What stays the same when the content is edited, such as the name of a program or of a file. */
  readonly subject: string;
  /** The commands, input and files, without comments. The policy masks and hashes them, and leaves this list empty. */
  readonly texts: readonly string[];
  /** The commands that produce its unknown values. They are hashed with the texts. */
  readonly origins?: readonly string[];
  /** The same with the name of the plan's only node, if they have its role. Stored ids may be bound to these. */
  readonly namedOrigins?: readonly string[];
  /** The commands that an entry shows, and the texts without the arguments of these commands. */
  readonly inWords?: {
    readonly commands: readonly string[];
    readonly texts: readonly string[];
    /** The commands with their node names. An ordinary word is known as a credential only in these. */
    readonly resolved: readonly string[];
  };
  readonly use?: Use;
  /** Where the work stands in its plan, as `formatPosition` words it. It is no part of the id. */
  readonly position?: string;
  /** The local files among the texts. */
  readonly files?: readonly string[];
  /** The tasks for which a merged doubt stands. */
  readonly members?: readonly { readonly name: string; readonly place: Place }[];
}

/** Why a part of the input is not used. `irrelevant` is the reason why that part cannot change the result. */
export type Unused = { readonly irrelevant: string; readonly doubt?: never } | { readonly doubt: Doubt; readonly irrelevant?: never };

/** What a stage made of one part of its input. */
export type Outcome<T> = { readonly used: T } | Unused;

/** The steps that can interrupt the path to the API. A drain cannot, because it leaves static Pods running. */
export const API_PATH: Doubt = { controlPlane: true, balancers: true, through: 'stop' };

/** A doubt about steps on some nodes, unless there is no such node. */
export const doubtOnNodes = (nodes: readonly string[], through: NonNullable<Doubt['through']>): Unused =>
  nodes.length > 0 ? { doubt: { nodes, through } } : { irrelevant: 'no node can be meant' };

const SCOPE_LISTS = ['workloads', 'namespaces', 'nodes'] as const;

/** Whether only the steps with certain targets reach a doubt. */
export const hasTargets = (doubt: Doubt): boolean => doubt.balancers === true || SCOPE_LISTS.some((key) => doubt[key]);

/** Whether a doubt holds whatever the plan does. */
export const isGeneral = (doubt: Doubt): boolean => !hasTargets(doubt) && doubt.through === undefined;

/** One doubt with the scopes of several doubts of the same kind. */
export function joinDoubts(all: readonly Doubt[]): Doubt {
  const general = all.find((doubt) => !hasTargets(doubt));
  if (general) return general;
  const keys = SCOPE_LISTS.filter((key) => all.some((doubt) => doubt[key]));
  const lists = keys.map((key) => [key, [...new Set(all.flatMap((doubt) => doubt[key] ?? []))]]);
  return { ...all[0], ...Object.fromEntries(lists) };
}
