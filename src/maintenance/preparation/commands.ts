/** The commands and plan steps of remedies. */
import { installationsByWorkload } from '../../kubernetes/addons/installations.js';
import { isCordoned } from '../../kubernetes/scheduler/filters/node-unschedulable.js';
import { groupBy } from '../../model/group-by.js';
import { findNode, type Inventory, type Workload, workloadPath } from '../../model/inventory.js';
import type { RemedyKind } from '../../model/maintenance.js';
import { kubectlIn, shellWord } from '../../model/shell-words.js';
import type { StepDocument } from '../plans.js';
import type { Remedy } from './remedies.js';

/** How long the printed commands wait. The project's own choices. */
const [ROLLOUT_TIMEOUT, JOB_TIMEOUT] = ['10m', '1h'];

export const workloadsWith = (remedies: readonly Remedy[], kind: RemedyKind): Workload[] =>
  remedies.flatMap((remedy) => (remedy.kind === kind ? remedy.workload : []));

/** What depends on where the pods of the input run. A Job that is awaited does not move, and a primary moves only as it is told to. */
export interface FixedCommands {
  /** They precede the cordon, which would start a switchover of the operator's own. */
  readonly switchovers: readonly string[];
  readonly jobWaits: readonly string[];
}

/** For groups of nodes that are drained one after the other. */
export function fixedCommands(inventory: Inventory, remedies: readonly Remedy[], groups: readonly (readonly string[])[]): FixedCommands[] {
  const installations = workloadsWith(remedies, 'switchover').map((one) => installationsByWorkload(inventory).get(workloadPath(one))!);
  const switchovers = [...new Set(installations)].map(({ switchover }) => switchover!(groups));
  const jobs = workloadsWith(remedies, 'job');
  return groups.map((nodes, index) => ({
    switchovers: switchovers.flatMap((own) => own[index]!),
    jobWaits: jobs
      .filter(({ pods }) => pods?.some(({ node }) => nodes.includes(node!)))
      .map(
        ({ namespace, name }) =>
          `${kubectlIn(namespace)} wait --for=condition=Complete ${shellWord(`job/${name}`)} --timeout=${JOB_TIMEOUT}`,
      ),
  }));
}

export const runSteps = (name: string, suffix: string, commands: readonly string[]): StepDocument[] =>
  commands.map((command, index) => ({ id: `${name}${index + 1}-${suffix}`, action: 'run', command }));

/** The steps that precede the drain of these nodes, apart from the surge. */
export const fixedSteps = ({ switchovers, jobWaits }: FixedCommands, nodes: readonly string[], suffix: string): StepDocument[] => [
  ...runSteps('switchover', suffix, switchovers),
  ...(jobWaits.length > 0 ? [{ id: `close-${suffix}`, action: 'cordon', nodes }, ...runSteps('job', suffix, jobWaits)] : []),
];

/** Without `nodes`, the step applies to the batch of its loop. */
export const surgeSteps = (workloads: readonly Workload[], suffix: string, nodes?: readonly string[]): StepDocument[] =>
  workloads.length > 0 ? [{ id: `surge-${suffix}`, action: 'surge', pods: workloads.map(workloadPath), ...(nodes && { nodes }) }] : [];

const objectOf = ({ kind, name }: Workload): string => shellWord(`${kind!.toLowerCase()}/${name}`);

export const rolloutStatus = (workload: Workload): string =>
  `${kubectlIn(workload.namespace)} rollout status ${objectOf(workload)} --timeout=${ROLLOUT_TIMEOUT}`;

/** What an operator runs before draining these nodes now. */
export function commandsBeforeDrain(inventory: Inventory, remedies: readonly Remedy[], nodes: readonly string[]): string[] {
  const { switchovers, jobWaits } = fixedCommands(inventory, remedies, [nodes])[0]!;
  const surged = workloadsWith(remedies, 'surge');
  const open = nodes.filter((name) => !isCordoned(findNode(inventory, name)!));
  return [
    ...switchovers,
    ...(surged.length + jobWaits.length > 0 && open.length > 0 ? [`kubectl cordon ${open.map(shellWord).join(' ')}`] : []),
    ...[...groupBy(surged, ({ namespace }) => namespace)].map(
      ([namespace, own]) => `${kubectlIn(namespace)} rollout restart ${own.map(objectOf).join(' ')}`,
    ),
    ...surged.map(rolloutStatus),
    ...jobWaits,
  ];
}
