/** How each stage accounts for its input: a part is used, is irrelevant for a reason, or leaves a doubt. */

/**
 * The scope of something that could change the result, and that was not seen or not simulated. A doubt counts only if a step of the plan
 * reaches any part of its scope. A doubt without a scope concerns every plan. The finding's remediation says what would settle the doubt.
 */
export interface Doubt {
  /** Steps that stop a pod of these workloads, as namespace/name. */
  readonly workloads?: readonly string[];
  /** Steps that stop a pod in these namespaces. */
  readonly namespaces?: readonly string[];
  /** Steps that act on these nodes, node groups or other hosts. */
  readonly nodes?: readonly string[];
  /** Steps that act on a load balancer or on its members. */
  readonly balancers?: true;
  /** Narrows the scope to steps that call the Eviction API, or to steps that stop a host, a process or a pod. */
  readonly through?: 'eviction' | 'disruption';
  /**
   * With `workloads`: the worst outcome is their downtime, so a toleration of any downtime accepts the doubt. The harm of each workload
   * reads as its name between these two texts.
   */
  readonly downtime?: readonly [before: string, after: string];
}

/** Why a part of the input is not used. `irrelevant` is the reason why that part cannot change the result. */
export type Unused = { readonly irrelevant: string; readonly doubt?: never } | { readonly doubt: Doubt; readonly irrelevant?: never };

const SCOPE_LISTS = ['workloads', 'namespaces', 'nodes'] as const;

/** Whether only the steps with certain targets reach a doubt. */
export const hasTargets = (doubt: Doubt): boolean => doubt.balancers === true || SCOPE_LISTS.some((key) => doubt[key]);

/** One doubt with the scopes of several doubts of the same kind. */
export function joinDoubts(all: readonly Doubt[]): Doubt {
  const general = all.find((doubt) => !hasTargets(doubt));
  if (general) return general;
  const keys = SCOPE_LISTS.filter((key) => all.some((doubt) => doubt[key]));
  const lists = keys.map((key) => [key, [...new Set(all.flatMap((doubt) => doubt[key] ?? []))]]);
  return { ...all[0], ...Object.fromEntries(lists) };
}
