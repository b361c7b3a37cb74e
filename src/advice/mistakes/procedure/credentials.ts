/**
 * New certificates and kubeconfigs must be written, and then loaded by a restart
 * (https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal).
 */
import { hasTrait } from '../../../model/actions.js';
import { callsOf, hasTag } from '../../../model/effects.js';
import { CERTIFICATES_NOT_LOADED, WORK_FAILURE_IGNORED } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { isExcerpt } from '../../../model/plan.js';
import { warningOf } from '../suspect.js';
import type { Fault, Stage, Visit } from './stage.js';
import { stretchFrom, type Turn } from './turns.js';
import { unreadStep } from './unread-lines.js';

export const NOT_LOADED = {
  fault: 'leaves the control plane with its old certificates',
  repair: 'restart the static Pods of the control plane, one node at a time',
} as const;

const renews = ({ step }: Turn): boolean => hasTag(step, 'renews-certificates');
const generates = ({ step }: Turn): boolean => hasTag(step, 'generates-credentials');

const deletesCredentials = ({ step }: Turn): boolean =>
  callsOf(step).some(({ footprint }) => footprint?.deletes?.some((path) => path.startsWith('/etc/kubernetes/')));

/** The setup tool generates only missing files. Without a deletion, it is setting up a new node. */
const regenerates = ({ turns, work }: Visit): boolean => generates(work) && turns.slice(0, work.index).some(deletesCredentials);

const stopsContainers = ({ step }: Turn): boolean =>
  callsOf(step).some(({ footprint }) => footprint?.changes?.some(({ part }) => part === 'containers' || part === 'processes'));

const mayRestart = (turn: Turn): boolean =>
  hasTrait(turn.step.action, 'restartsProcess') ||
  hasTrait(turn.step.action, 'bootsHost') ||
  hasTag(turn.step, 'restarts-static-pods') ||
  stopsContainers(turn);

function ignoredFailure({ work: { step } }: Visit): Fault {
  return {
    rule: WORK_FAILURE_IGNORED,
    place: placeOf(step, 'command'),
    message: 'the restart follows even if this command fails',
    fault: 'ignores a failure to write the new credentials',
    repair: 'stop if the command fails',
    isSimulated: false,
    ...warningOf('any', 'components can restart without their credentials'),
  };
}

/** A failed renewal leaves the old files in place, but here they are gone. */
export const CREDENTIALS_FAILURE: Stage<Turn> = {
  isNeeded: (visit) => regenerates(visit) && stretchFrom(visit, visit.work).stretch.slice(1).some(mayRestart),
  attempts: ({ work }) => [work],
  tooWeak: ({ step }, visit) => (step.onFailure === 'continue' ? ignoredFailure(visit) : undefined),
};

function notLoaded(visit: Visit): Fault {
  const { turns, work } = visit;
  return {
    rule: CERTIFICATES_NOT_LOADED,
    place: placeOf(work.step, 'command'),
    message: 'this command writes new credentials, but no later step restarts the components to load them',
    ...NOT_LOADED,
    unread: unreadStep(visit, turns.slice(work.index)),
    isSimulated: false,
    ...warningOf('any', 'the control plane fails when the old certificates expire'),
  };
}

/** A rule file judges the renewals whose nodes are known. One restart loads all new files. */
function needsRestart(visit: Visit): boolean {
  const { plan, turns, work } = visit;
  const replaces = regenerates(visit) || (renews(work) && work.nodes.length === 0);
  return replaces && !isExcerpt(plan) && turns.findLast((turn) => renews(turn) || generates(turn)) === work;
}

export const CREDENTIALS_LOADED: Stage<Turn> = {
  isNeeded: needsRestart,
  attempts: ({ turns, work }) => turns.slice(work.index).filter(mayRestart),
  missing: notLoaded,
};
