import { isControlPlane, type Node, type Workload } from '../../../model/inventory.js';
import type { Filter, StaticTemplate, Taint } from '../framework.js';
import { compareIntegers } from '../../selector.js';

export type Toleration = NonNullable<Workload['tolerations']>[number];

/** The taint of cordoned nodes (kubernetes `pkg/controller/nodelifecycle`). Plans add and remove it, so NodeUnschedulable checks it. */
export const CORDON: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const CONTROL_PLANE: Taint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };

/** Unlike node affinity, tolerations accept no leading zero or plus sign (kubernetes/apimachinery, IsDecimalInteger). */
const CANONICAL_INTEGER = /^(?:0|-?[1-9]\d*)$/;

/** Whether a toleration covers a taint (kubernetes `staging/src/k8s.io/api/core/v1/toleration.go`, ToleratesTaint). */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect !== undefined && toleration.effect !== '' && toleration.effect !== taint.effect) return false;
  if (toleration.key !== undefined && toleration.key !== '' && toleration.key !== taint.key) return false;
  if (toleration.operator === 'Exists') return true;
  if (toleration.operator === 'Gt' || toleration.operator === 'Lt')
    return (
      [taint, toleration].every(({ value = '' }) => CANONICAL_INTEGER.test(value)) &&
      compareIntegers(taint.value, toleration.operator, toleration.value)
    );
  return toleration.key !== undefined && (toleration.value ?? '') === (taint.value ?? '');
}

/** Whether a toleration covers kubeadm's control-plane taint, under its current key or the one before 1.24 (kubernetes#107533). */
export const toleratesControlPlane = (toleration: Toleration): boolean =>
  ['control-plane', 'master'].some((role) => tolerates(toleration, { key: `node-role.kubernetes.io/${role}`, effect: 'NoSchedule' }));

const isHard = ({ key, effect }: Taint): boolean => effect !== 'PreferNoSchedule' && key !== CORDON.key;

/** The first taint in the inventory that keeps a pod off a node. A control-plane node with unknown taints is assumed to have kubeadm's. */
export function untoleratedTaint(node: Node, { tolerations }: StaticTemplate, onControlPlane: boolean): Taint | undefined {
  if (node.taints === undefined) return onControlPlane || !isControlPlane(node) ? undefined : CONTROL_PLANE;
  if (tolerations === undefined && onControlPlane && isControlPlane(node)) return undefined;
  return node.taints.find((taint) => isHard(taint) && !tolerations?.some((toleration) => tolerates(toleration, taint)));
}

/** Rejects nodes with a NoSchedule or NoExecute taint that the pod does not tolerate. */
export const TaintToleration: Filter = {
  kind: 'static',
  prepare:
    ({ template, onControlPlane }, cluster) =>
    (named) => {
      const taint = untoleratedTaint(named.node, template, onControlPlane) ?? cluster.addedTaint(named);
      return taint && [`node(s) had untolerated taint {${taint.key}: ${taint.value ?? ''}}`];
    },
};
