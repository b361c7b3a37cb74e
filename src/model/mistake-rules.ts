/** The rules that name a line to change. `advice/mistakes/` finds them. */
import type { Property } from './procedure.js';
import type { Description } from './rule-description.js';

export const NO_DRAIN = 'plan/no-drain';
export const DRAIN_REFUSED = 'drain/refused';
export const DRAIN_TIMEOUT = 'drain/timeout-too-short';
export const NO_WAIT = 'plan/no-wait';
export const WRONG_WAIT = 'plan/wrong-wait';
export const TOO_MANY = 'plan/too-many-at-once';
export const WRONG_ORDER = 'plan/wrong-order';
export const NOT_UNDONE = 'plan/not-undone';
export const WORK_FAILURE_IGNORED = 'plan/failure-ignored';
export const INVALID_COMMAND = 'plan/invalid-command';

/** These have rule files too, which judge the simulated steps. */
export const FAILURE_IGNORED = 'drain/failure-ignored';
export const IGNORES_BUDGETS = 'drain/ignores-budgets';
export const GRACE_CUT_SHORT = 'drain/grace-cut-short';
export const CERTIFICATES_NOT_LOADED = 'certificate/renewed-not-loaded';
export const UNCORDONED_EARLY = 'plan/uncordoned-too-early';
export const DEAD_MEMBER = 'etcd/dead-member-listed';

const PROPERTY_OF: ReadonlyMap<string, Property> = new Map([
  ...[NO_DRAIN, FAILURE_IGNORED, DRAIN_REFUSED, DRAIN_TIMEOUT, IGNORES_BUDGETS, GRACE_CUT_SHORT].map(
    (id) => [id, 'drained-first'] as const,
  ),
  [TOO_MANY, 'one-at-a-time'],
  ...[NO_WAIT, WRONG_WAIT, 'plan/deadline-too-short', 'plan/call-fails'].map((id) => [id, 'checked-before-next'] as const),
  [NOT_UNDONE, 'put-back'],
  [UNCORDONED_EARLY, 'put-back'],
]);

/** The property that a mistake of this rule breaks. A step that cannot work lacks what it depends on. */
export const propertyOf = (id: string): Property => PROPERTY_OF.get(id) ?? 'in-order';

const rule = (id: string, what: string, why: string, fix: string): Description => ({
  id,
  severity: 'that of its worst consequence',
  grade: 'error',
  meaning: 'harm',
  confidence: 'high',
  what,
  why,
  fix,
  sources: [],
});

export const MISTAKE_RULES: readonly Description[] = [
  rule(
    NO_DRAIN,
    'A node stops with its pods',
    'The plan has no drain, or has a cordon, a dry run or a drain of another node in its place. The pods stay in their Services until the node is NotReady, and no PodDisruptionBudget protects them.',
    'Drain each node before it stops, and uncordon it when it is back.',
  ),
  rule(
    DRAIN_REFUSED,
    'kubectl refuses a drain',
    'kubectl evicts nothing if the node has DaemonSet pods or emptyDir volumes and the flag for them is missing. The node stays cordoned.',
    'Add the flag. With --delete-emptydir-data, the data in those volumes is lost.',
  ),
  rule(
    DRAIN_TIMEOUT,
    'The timeout of a drain is shorter than the grace period of a pod',
    'kubectl waits until the evicted pods are gone, and a pod may take its whole grace period to terminate. If the timeout expires first, the drain fails and the node stays cordoned.',
    'Raise the timeout above the longest grace period on the node.',
  ),
  rule(
    NO_WAIT,
    'Nothing waits for a node, the control plane, the pods or their storage',
    'The plan goes on while the last step has not recovered, so two things are down together. A pause is no wait for a condition.',
    'Wait for the condition, and stop if it does not hold in time.',
  ),
  rule(
    WRONG_WAIT,
    'A wait passes at once, or watches something else',
    'A Node stays Ready for some time after its host goes down, an old static Pod still answers, and old pods keep a Deployment Available. A wait for such a condition ends before the change has begun.',
    'Wait for a sign of the change, such as a new boot ID, and then for the condition.',
  ),
  rule(
    TOO_MANY,
    'Too many nodes are out of service at once',
    'A play without serial, background jobs or a large batch take down more nodes than the workloads or the control plane can lose.',
    'Finish the work on one node before the next begins. premortem waves finds larger batches that are safe.',
  ),
  rule(
    WRONG_ORDER,
    'A step has the wrong order or hosts',
    'Kubelets are upgraded before the API servers, or the steps for workers also select control-plane nodes. In a restore of etcd, the data of a running member is removed, or the snapshot is restored into a directory that is not empty.',
    'Change the list, the selector or the hosts of the play. For a restore, stop the API servers and etcd, and then move the old data away.',
  ),
  rule(
    NOT_UNDONE,
    'A cordon, a disabled member or a stopped service is not undone, or too late',
    'The host is still out of service when the next one is maintained, so the cluster loses more with each host.',
    'Undo the step when the work on its host is done.',
  ),
  rule(
    WORK_FAILURE_IGNORED,
    'The plan goes on after a failed upgrade of a node, or without its new credentials',
    'A component is upgraded or restarted although the setup tool has failed. It can then be newer than the API server, or lack its configuration or credentials.',
    'Stop if the command fails: use set -e in a script, and remove ignore_errors from a task.',
  ),
  rule(
    INVALID_COMMAND,
    'A command cannot work as it is written',
    'The program refuses the call, or does something else than it seems to. The plan stops half done, or goes on without that step.',
    'Correct the command as the finding says.',
  ),
];
