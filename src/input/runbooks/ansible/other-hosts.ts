/** Hosts of the Ansible inventory that are not part of the cluster, such as hypervisors and file servers. */
import { lazyRegex } from '../../../model/regex.js';
import { nodePrograms } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { machinesOf } from '../../../model/machines.js';
import { simpleCommands } from '../../../source/shell.js';
import { traitsOf } from '../commands/programs.js';
import { namedNodes } from '../groups.js';
import { resolveHost } from '../hosts.js';
import type { RunbookStep } from '../runbook.js';
import { isDisruptive } from '../shell/steps.js';
import { membersByName, platformWords } from './group-names.js';
import { textOf } from './jinja/values.js';
import type { Call } from './modules/call.js';
import { report } from './state.js';
import { nodeOf } from './variables.js';
import { isExternalServer } from '../../../kubernetes/dependencies/servers.js';

const nodeSoftwarePattern = lazyRegex`kubelet|${nodePrograms}|k8s|etcd|kube-|/etc/kubernetes`;
const nodeGroupPattern = lazyRegex`k8s|kube|worker|${platformWords}`;
const ACTS_ON_HOST: ReadonlySet<unknown> = new Set(['reboot', 'shutdown', 'start', 'restart', 'run', 'gate']);
/** Names that many inventories give to machines of any kind. */
const GENERIC_GROUP = /^(?:(?:all_)?(?:servers?|nodes?)|cluster)$/;

/** A host is probably a node under another name if a group says so, or if no host at all is known as a node. */
function isOtherHost({ run: { inventory, context }, scope }: Call, host: string): boolean {
  const cluster = context.inventory;
  if (!cluster || !inventory.hosts.has(host) || resolveHost(cluster, host) !== undefined || machinesOf(cluster).has(host)) return false;
  if (isExternalServer(cluster, nodeOf(scope.batch, host).toLowerCase())) return false;
  const hasNode = (group: string): boolean =>
    inventory.membersOf(group).some((member) => resolveHost(cluster, nodeOf(scope.batch, member)) !== undefined);
  const namesNodes = (group: string): boolean =>
    membersByName(group) === undefined ? nodeGroupPattern().test(group) && hasNode(group) : !GENERIC_GROUP.test(group);
  return !inventory.groupsOf(host).some(namesNodes) && hasNode('all');
}

function onClusterOnly(call: Call, step: RunbookStep): RunbookStep[] {
  if (step.steps) {
    const steps = step.steps.flatMap((inner) => onClusterOnly(call, inner));
    return steps.length === step.steps.length ? [{ ...step, steps }] : steps;
  }
  const { action, component, command } = step.document;
  const [host, other] = namedNodes(step.document);
  if (host === undefined || other !== undefined || !ACTS_ON_HOST.has(action) || !isOtherHost(call, host)) return [step];
  const traits = simpleCommands(textOf(command)).map((one) => traitsOf(baseName(one.words[0] ?? '')));
  if (!traits[0]?.callsApi && !traits[0]?.namesNodes && nodeSoftwarePattern().test(textOf(component ?? command))) return [step];
  if (traits.some(({ actsRemotely }) => actsRemotely)) {
    const { node: _node, nodes: _nodes, ...document } = step.document;
    return [{ ...step, document }];
  }
  if (isDisruptive(step))
    report(
      call.run,
      'warning',
      call.at,
      `${host} is not part of the cluster, so this task is not simulated there`,
      'if nodes run on it or depend on it, describe the effect in a premortem: comment',
    );
  return [];
}

/** Leaves out what happens on other hosts. A step that involves the software of a node stays, and its host is reported as missing. */
export const withoutOtherHosts = (call: Call, steps: readonly RunbookStep[]): RunbookStep[] =>
  steps.flatMap((step) => onClusterOnly(call, step));
