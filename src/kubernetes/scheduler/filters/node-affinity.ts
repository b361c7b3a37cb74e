import type { Filter, StaticTemplate } from '../framework.js';
import { HOSTNAME } from '../topology.js';
import { matchesExtendedRequirement } from '../../selector.js';
import { type Requirement } from '../../../model/cluster-object.js';
import { labelOf, type Node, type Workload } from '../../../model/inventory.js';

const REJECTED = ["node(s) didn't match Pod's node affinity/selector"];

/** Labels that every node has, whether an inventory lists them or not. */
export const BUILT_IN_NODE_LABELS: ReadonlySet<string> = new Set(['kubernetes.io/os', 'beta.kubernetes.io/os']);

/** A node's value for a key of a node affinity: null if absent, undefined if unknown. `name` is that of a group's member. */
function valueOf(node: Node, key: string, name: string | undefined): string | null | undefined {
  const known = key === 'metadata.name' ? undefined : labelOf(node, key);
  if (known !== undefined) return known;
  // The hostname label equals the Node's name unless it is overridden.
  if (key === HOSTNAME || key === 'metadata.name') return node.count === undefined ? node.name : name;
  return node.labels === undefined ? undefined : null;
}

function satisfies(node: Node, requirement: Requirement, name: string | undefined): boolean {
  const value = valueOf(node, requirement.key, name);
  return value === undefined || matchesExtendedRequirement(value ?? undefined, requirement);
}

/** Whether all expressions of some term match. Unknown labels match (kubernetes `component-helpers/scheduling/corev1/nodeaffinity`). */
export const matchesNodeAffinity = (node: Node, terms: Workload['nodeAffinity'], name?: string): boolean =>
  terms === undefined || terms.some((term) => term.every((expression) => satisfies(node, expression, name)));

/** Whether a node matches a nodeSelector and required node affinity. See `IncomingPod` for `selectorIsKnown`. */
export function matchesNodeSelection(
  node: Node,
  { nodeSelector, requiredLabels, nodeAffinity }: StaticTemplate,
  selectorIsKnown: boolean,
): boolean {
  for (const key in nodeSelector) {
    const own = labelOf(node, key);
    if (own === nodeSelector[key] || (own === undefined && BUILT_IN_NODE_LABELS.has(key))) continue;
    if (own !== undefined || node.labels !== undefined || selectorIsKnown) return false;
  }
  if (node.labels && requiredLabels?.some((key) => !BUILT_IN_NODE_LABELS.has(key) && !Object.hasOwn(node.labels!, key))) return false;
  return matchesNodeAffinity(node, nodeAffinity);
}

/** The node labels that a pod's nodeSelector and required node affinity read. */
export const selectedLabelKeys = ({ nodeSelector = {}, requiredLabels = [], nodeAffinity = [] }: StaticTemplate): string[] => [
  ...Object.keys(nodeSelector),
  ...requiredLabels,
  ...nodeAffinity.flat().map(({ key }) => key),
];

/** Rejects nodes that do not match the pod's nodeSelector or required node affinity. */
export const NodeAffinity: Filter = {
  kind: 'static',
  prepare:
    ({ template, selectorIsKnown }) =>
    ({ node }) =>
      matchesNodeSelection(node, template, selectorIsKnown) ? undefined : REJECTED,
};
