/** What a report says about each way to break a property, if no simulated step says more. */
import type { NodeFault } from '../../../engine/checker/outcomes.js';
import {
  FAILURE_IGNORED,
  NO_DRAIN,
  NO_WAIT,
  NOT_UNDONE,
  TOO_MANY,
  UNCORDONED_EARLY,
  WRONG_ORDER,
  WRONG_WAIT,
} from '../../../model/mistake-rules.js';
import { errorOf, type Suspect, warningOf } from '../suspect.js';

type Wording = Pick<Suspect, 'rule' | 'message' | 'fault' | 'repair' | 'reach' | 'consequence'>;

export const PODS_STOP = 'pods stop regardless of their PodDisruptionBudgets, and requests to them fail';
export const SPREADS = 'a change that breaks one node goes on to break all the others';
const ALL_REPLICAS = 'all replicas of an application can be down together';
const STAYS_OUT = 'the cluster loses one more node with each step';
const AWAIT_NODE = 'wait until the node reports a new boot ID or version and is Ready, and stop if it does not';

export const WORDINGS: Readonly<Record<NodeFault, Wording>> = {
  'no-drain': {
    rule: NO_DRAIN,
    message: 'this step works on a node that is not drained',
    fault: 'works on a node that is not drained',
    repair: 'drain each node first',
    ...errorOf('typical', PODS_STOP),
  },
  'only-cordoned': {
    rule: NO_DRAIN,
    message: 'a cordon moves no pods, so the node stops with them',
    fault: 'cordons the node and does not drain it',
    repair: 'drain the node instead',
    ...errorOf('typical', PODS_STOP),
  },
  'cordon-taken-for-drain': {
    rule: NO_DRAIN,
    message: 'a node that is already cordoned is not drained, although a failed drain leaves a node cordoned with its pods',
    fault: 'takes a cordoned node for a drained one',
    repair: 'drain the node even if it is cordoned',
    ...errorOf('any', PODS_STOP),
  },
  'drain-ignored': {
    rule: FAILURE_IGNORED,
    message: 'the work on the node begins even if this drain fails',
    fault: 'ignores a failed drain',
    repair: 'stop if the drain fails',
    ...warningOf('any', 'no PodDisruptionBudget can hold the maintenance back'),
  },
  'uncordoned-early': {
    rule: UNCORDONED_EARLY,
    message: 'this step comes too early: it uncordons the node before its maintenance',
    fault: 'uncordons the node before its maintenance',
    repair: 'uncordon the node when it is back',
    ...warningOf('any', 'pods can be scheduled on the node while it is maintained'),
  },
  'drained-late': {
    rule: NO_DRAIN,
    message: 'this drain comes too late: the work on the node is already done',
    fault: 'drains the node after its maintenance',
    repair: 'move the drain before the work on the node',
    ...warningOf('any', 'the pods are still on the node during the work'),
  },
  'uncordoned-before-return': {
    rule: UNCORDONED_EARLY,
    message: 'this step comes too early: it uncordons the node before it is back',
    fault: 'uncordons the node before it is back',
    repair: 'uncordon the node when it is back',
    ...warningOf('any', 'pods can be scheduled on the node while it is maintained'),
  },
  concurrent: {
    rule: TOO_MANY,
    message: 'this takes all its nodes out of service at once',
    fault: 'takes all its nodes out of service at once',
    repair: 'finish one node before the next',
    ...errorOf('typical', ALL_REPLICAS),
  },
  'all-drained': {
    rule: TOO_MANY,
    message: 'this step drains all its nodes before the work on the first begins',
    fault: 'drains all its nodes before the work on the first begins',
    repair: 'finish one node before the next',
    ...errorOf('typical', 'the evicted pods have no node to run on'),
  },
  'skipped-while-cordoned': {
    rule: TOO_MANY,
    message: 'after a failure, this node stays cordoned while the next one is drained',
    fault: 'leaves its node cordoned after a failure, and goes on to the next',
    repair: 'stop at the failure, or uncordon the node before the next one is drained',
    ...warningOf('any', 'a cause that all nodes share leaves none of them schedulable'),
  },
  'no-check': {
    rule: NO_WAIT,
    message: 'after this step, nothing checks the node before the next one is taken',
    fault: 'is not followed by a check of the node',
    repair: AWAIT_NODE,
    ...warningOf('any', SPREADS),
  },
  'check-passes-at-once': {
    rule: WRONG_WAIT,
    message: 'this wait can pass at once, because a Node stays Ready for most of a minute after its kubelet stops',
    fault: 'passes even if the node does not come back',
    repair: AWAIT_NODE,
    ...warningOf('any', SPREADS),
  },
  'check-ignored': {
    rule: WRONG_WAIT,
    message: 'the next node is taken even if this check fails',
    fault: 'does not stop the run if the node does not come back',
    repair: 'stop if the check fails',
    ...warningOf('any', SPREADS),
  },
  'check-never-ends': {
    rule: WRONG_WAIT,
    message: 'this loop never reads its value again, so it either does not wait or never ends',
    fault: 'never reads its value again',
    repair: 'read the value again in each iteration',
    ...warningOf('any', 'the run hangs with a cordoned node'),
  },
  'never-uncordoned': {
    rule: NOT_UNDONE,
    message: 'this step leaves the node cordoned, and no later step undoes that',
    fault: 'leaves the node cordoned',
    repair: 'uncordon the node after the work',
    ...warningOf('any', STAYS_OUT),
  },
  'left-cordoned': {
    rule: NOT_UNDONE,
    message: 'on one path, the run goes on or ends without undoing this cordon',
    fault: 'leaves the node cordoned on one path',
    repair: 'uncordon the node on every path that does not stop the run',
    ...warningOf('any', STAYS_OUT),
  },
  'never-loaded': {
    rule: WRONG_ORDER,
    message: 'this step only replaces files, and nothing loads the new release before the node is uncordoned',
    fault: 'installs a release that nothing loads',
    repair: 'restart the service after the installation, because a start does nothing to a service that runs',
    ...warningOf('any', 'the node runs the old release until some later, unplanned restart'),
  },
};
