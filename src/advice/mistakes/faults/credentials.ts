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
import { memoize } from '../../../model/memoize.js';
import type { Need } from '../../../model/procedure.js';
import type { Relations } from '../unrolled/procedure.js';
import { type Describe, factsOn } from './found.js';
import type { Visit } from '../unrolled/visits.js';
import type { Turn } from '../unrolled/turns.js';
import { unreadStep } from '../unrolled/unread-lines.js';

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

/** A failed renewal leaves the old files in place, but here they are gone. */
export const describeIgnoredCredentials: Describe = ({ work: { step } }) => {
  return {
    rule: WORK_FAILURE_IGNORED,
    place: placeOf(step, 'command'),
    message: 'the restart follows even if this command fails',
    fault: 'ignores a failure to write the new credentials',
    repair: 'stop if the command fails',
    isSimulated: false,
    ...warningOf('any', 'components can restart without their credentials'),
  };
};

export const describeUnloadedCredentials: Describe = (visit) => {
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
};

/** A rule file judges the renewals whose nodes are known. One restart loads all new files. */
function needsRestart(visit: Visit): boolean {
  const { plan, turns, work } = visit;
  const replaces = regenerates(visit) || (renews(work) && work.nodes.length === 0);
  return replaces && !isExcerpt(plan) && turns.findLast((turn) => renews(turn) || generates(turn)) === work;
}

const CREDENTIALS = 'credentials';
const RESTART = 'restart';

const generatesAny = memoize((turns: readonly Turn[]): boolean => turns.some((turn) => renews(turn) || generates(turn)));

export const credentialRelations: Relations = (visit, nodes) => {
  if (!generatesAny(visit.turns)) return {};
  const restarts = mayRestart(visit.work);
  const loading: Need = { facts: [RESTART], isLater: true, ifMissing: 'credentials-not-loaded' };
  const writing: Need = { facts: [CREDENTIALS], node: nodes[0], ifFailed: 'credentials-failure-ignored' };
  return {
    provides: [...(regenerates(visit) ? factsOn(CREDENTIALS, nodes) : []), ...(restarts ? [{ name: RESTART }] : [])],
    needs: [...(needsRestart(visit) ? [loading] : []), ...(restarts && !regenerates(visit) ? [writing] : [])],
  };
};
