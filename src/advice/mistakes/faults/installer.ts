/** In order: the setup tool upgrades the static Pods of a node, and the configuration of its kubelet, before the new kubelet starts. */
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { callsOf } from '../../../model/effects.js';
import { findNode } from '../../../model/inventory.js';
import { WORK_FAILURE_IGNORED, WRONG_ORDER } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Need } from '../../../model/procedure.js';
import { registered } from '../../../model/registry.js';
import { errorOf, warningOf } from '../suspect.js';
import type { Relations } from '../unrolled/procedure.js';
import { isServer, stretchBefore, type Turn } from '../unrolled/turns.js';
import { unreadStep } from '../unrolled/unread-lines.js';
import { type Fault, type PlanRule, stepRule, type Visit } from '../unrolled/visits.js';
import { type Describe, factsOn } from './found.js';
import { isOfServers, NEWER } from './upgrade-order.js';

const installerCalls = (step: ActionStep): { readonly applies: boolean }[] =>
  callsOf(step).flatMap(({ effect }) => (effect.kind === 'installer-upgrade' ? effect : []));

const runsInstaller = ({ step }: Turn): boolean => step.installer !== undefined || installerCalls(step).length > 0;

function onWorker({ inventory, work }: Visit): Fault | undefined {
  if (!work.nodes.some((node) => findNode(inventory, node) && !isServer(inventory, node))) return undefined;
  const { upgradeFirst, upgradeOthers } = platformOf(inventory)?.setupTool ?? registered('defaultPlatform').setupTool!;
  const fault = `runs ${upgradeFirst} on a worker`;
  return {
    rule: WRONG_ORDER,
    place: placeOf(work.step, 'command'),
    message: `this ${fault}, which lacks the files of a control-plane node`,
    fault,
    repair: `run ${upgradeOthers} on workers`,
    isSimulated: false,
    ...errorOf('any', 'the command fails, and the node is not upgraded'),
  };
}

export const APPLY_ON_SERVER: PlanRule = stepRule((visit) =>
  installerCalls(visit.work.step).some(({ applies }) => applies) ? onWorker(visit) : undefined,
);

export const describeOmittedInstaller: Describe = (visit) => {
  const { work } = visit;
  const { upgradeOthers } = platformOf(visit.inventory)!.setupTool!;
  const fault = `upgrades the kubelet of a node on which nothing runs ${upgradeOthers}`;
  return {
    rule: WRONG_ORDER,
    place: placeOf(work.step, 'to'),
    message: `this step ${fault}`,
    fault,
    repair: `run ${upgradeOthers} on the node first`,
    unread: unreadStep(visit, [undefined, ...visit.turnsOn(work.nodes[0]!).filter(({ index }) => index < work.index)]),
    isSimulated: false,
    ...(isOfServers(visit) ? NEWER : warningOf('typical', 'the new kubelet runs with the configuration of the old one')),
  };
};

const isKubeletPackage = ({ step, nodes }: Turn): boolean => step.action === 'upgrade' && step.component === 'kubelet' && nodes.length > 0;

/** `work` is the command of the setup tool. */
export const describeIgnoredInstaller: Describe = ({ work: { step } }, { other }) => ({
  rule: WORK_FAILURE_IGNORED,
  place: placeOf(step, 'command'),
  message: `the kubelet is ${isKubeletPackage(other!) ? 'upgraded' : 'restarted'} even if this command fails`,
  fault: 'ignores a failed upgrade',
  repair: 'stop if the command fails',
  isSimulated: false,
  ...warningOf('any', 'a node that is only half upgraded gets pods again'),
});

/** Its package may have been installed, and have started it once, before the setup tool. */
function startsNewKubelet(visit: Visit): boolean {
  const { step } = visit.work;
  const restarts = step.component === 'kubelet' && step.action === 'restart' && step.operation !== 'stop';
  return isKubeletPackage(visit.work) || (restarts && stretchBefore(visit, visit.work).stretch.some(isKubeletPackage));
}

const INSTALLER = 'installer';
const ON_NODE = 'installer on a known node';

/** With a snapshot, the versions show whether the setup tool has run. */
export const installerRelations: Relations = (visit, nodes) => {
  const { inventory, work } = visit;
  if (runsInstaller(work)) return { provides: [...factsOn(INSTALLER, nodes), ...nodes.map((node) => ({ name: ON_NODE, node }))] };
  if (!startsNewKubelet(visit)) return {};
  const [node] = nodes;
  const needs: Need[] = [{ facts: [INSTALLER], node, ifFailed: 'installer-failure-ignored' }];
  const isRequired = inventory.assumed !== undefined && isKubeletPackage(work) && platformOf(inventory)?.setupTool !== undefined;
  return { needs: isRequired ? [...needs, { facts: [ON_NODE], node, ifMissing: 'installer-omitted' }] : needs };
};
