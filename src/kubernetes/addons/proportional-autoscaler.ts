/** cluster-proportional-autoscaler resets the replicas of its target at each poll (kubernetes-sigs/cluster-proportional-autoscaler, README). */
import { type Inventory, isDns, type Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type Json, stringOf } from '../../model/values.js';
import { workloadId } from '../dependencies/entity.js';

const PROGRAM = /cluster-proportional-autoscaler/;

/** The flags that name the target, in lower case. Empty for any other program. */
export function proportionalTargetFlags({ image, command, args }: Json): string[] {
  const line =
    (command ?? args)
      ? [image, command, args]
          .flat()
          .map((word) => stringOf(word))
          .join(' ')
      : '';
  const flags = PROGRAM.test(line) || /--configmap[= ]/.test(line) ? [...line.matchAll(/--(target|namespace)[= ]([\w./,-]+)(?= |$)/g)] : [];
  const hasTarget = flags.some(([, name, value]) => name === 'target' && /^(?:deployment|replicaset|statefulset)/i.test(value!));
  return hasTarget ? ['--configmap=', ...flags.map(([, name, value]) => `--${name}=${value!.toLowerCase()}`)] : [];
}

/** The workloads that a container scales, as namespace/kind/name in lower case. */
export function proportionalTargetsOf(container: Json, ownNamespace: string): string[] {
  const flags = new Map(proportionalTargetFlags(container).map((flag) => flag.split('=') as [string, string]));
  return (
    flags
      .get('--target')
      ?.split(',')
      .map((target) => `${flags.get('--namespace') ?? ownNamespace}/${target}`) ?? []
  );
}

const autoscalersOf = memoize(({ workloads, objects }: Inventory) =>
  workloads
    .map((workload) => ({ workload, targets: objects?.get(workloadId(workload))?.scales }))
    .filter(({ workload, targets }) => workload.replicas !== 0 && (targets ?? workload.images?.some((image) => PROGRAM.test(image)))),
);

/** If the input lacks an autoscaler's arguments, its name has to show the target. */
export function proportionalAutoscalerOf(inventory: Inventory, target: Workload): Workload | undefined {
  const { namespace, kind, name } = target;
  const word = inventory.dns && isDns(target, inventory.dns) ? 'dns' : name;
  return autoscalersOf(inventory).find(
    ({ workload, targets }) =>
      targets?.includes(`${namespace}/${kind}/${name}`.toLowerCase()) ??
      (workload !== target && workload.namespace === namespace && workload.name.includes(word)),
  )?.workload;
}
