import { distributionOn, isAllOfKubernetes } from '../../../kubernetes/platforms/components.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { relation } from '../relation.js';
import { coversName } from '../facts/targets.js';
import { groupOfWorkload } from '../facts/pod-groups.js';
import { remainingPods } from '../facts/pods.js';

const fields = {
  workload: { type: 'string', what: 'the workload, as namespace/name' },
  label: { type: 'string', what: 'the selected label that a node lacks', fact: 'nodeSelector' },
  node: { type: 'string', what: 'the first such node' },
  pods: { type: 'int', what: 'how many of its pods are on such nodes' },
  step: { type: 'string', what: 'the first step that restarts the kubelet on such a node while the pod is there; empty if none' },
} as const;

export const misfit = relation({
  name: 'misfit',
  what: 'A workload with pods on nodes whose known labels do not match its nodeSelector.',
  example: 'misfit.step == step.id',
  fields,
  rows: (world) =>
    misfits(world.inventory).map(({ values, place, nodes, group }) => {
      const findsPod = (one: TimelineStep): boolean => {
        const reached = nodes.filter(coversName(one, world.inventory));
        return reached.length > 0 && remainingPods(world, group, one).some(({ node = '' }) => reached.includes(node));
      };
      const execution = (world.whole ?? world).timeline.steps.find((one) => startsKubelet(one) && findsPod(one));
      return { values: { ...values, step: execution?.id ?? '' }, place, of: values.workload, ...(execution && { steps: [execution.id] }) };
    }),
});

const misfits = memoize((inventory: Inventory) =>
  inventory.workloads.flatMap((workload) => {
    const wanted = Object.entries(workload.nodeSelector ?? {});
    if (wanted.length === 0) return [];
    const lacking = (workload.pods ?? []).flatMap(({ node: name }) => {
      const labels = name === undefined ? undefined : findNode(inventory, name)?.labels;
      const missing = labels && wanted.find(([key, value]) => (labels[key] ?? labels[SUCCESSOR_LABELS[key] ?? '']) !== value);
      return missing ? [{ name: name!, label: missing[0] }] : [];
    });
    const [first] = lacking;
    if (!first) return [];
    const name = [workload.namespace, workload.name].filter(Boolean).join('/');
    const values = { workload: name, label: first.label, node: first.name, pods: lacking.length };
    const nodes = [...new Set(lacking.map((one) => one.name))];
    return [{ values, place: placeOf(workload, 'nodeSelector'), nodes, group: groupOfWorkload(inventory, workload) }];
  }),
);

/** Deprecated labels that Kubernetes sets to the value of their successors. A dump may omit them. */
const SUCCESSOR_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
};

const startsKubelet = ({ action, step: { component } }: TimelineStep): boolean =>
  action === 'reboot' ||
  (action === 'restart' && component === 'kubelet') ||
  (action === 'upgrade' && (component === 'kubelet' || isAllOfKubernetes(component) || distributionOn(component) !== undefined));
