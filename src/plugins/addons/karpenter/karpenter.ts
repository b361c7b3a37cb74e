/**
 * Follows kubernetes-sigs/karpenter v1.14.1: isDrifted (`pkg/controllers/nodeclaim/disruption/drift.go`), NewCandidate and
 * BuildDisruptionBudgetMapping (`pkg/controllers/disruption`). `steps.ts` makes steps of this.
 */
import { amountOf } from '../../../kubernetes/quantity.js';
import type { ConditionMeaning } from '../../../model/condition.js';
import { milliseconds } from '../../../model/duration.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName, type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { type Json, scalarAt, textAt, valuesAt } from '../../../model/values.js';
import { providerOfVersion } from '../../../kubernetes/platforms/detect.js';
import type { Addon } from '../../../kubernetes/addons/addon.js';
import { findResource } from '../../../kubernetes/addons/members.js';
import { shellWord } from '../../../model/shell-words.js';
import { BUDGETS, NODE_CLASS, POOL_LABEL, REQUIREMENTS, rolloutWith } from './node-pool.js';
import { replacementsAfter } from './replacements.js';

export const TERMINATION_GRACE = 'spec.template.spec.terminationGracePeriod';
/** The value that the Terminator gives the label that excludes a node from load balancers. It taints the node, and never cordons it. */
export const TERMINATING = 'karpenter';
/** From `pkg/apis/v1/taints.go`. */
export const DISRUPTED = 'karpenter.sh/disrupted';
const DO_NOT_DISRUPT = 'karpenter.sh/do-not-disrupt';
const LIMITED = ['cpu', 'memory', 'nodes'];

const group = 'karpenter.sh';
export const NODE_POOL: ResourceRequest = {
  group,
  kind: 'NodePool',
  plural: 'nodepools',
  paths: [
    NODE_CLASS,
    TERMINATION_GRACE,
    ...['nodes', 'reasons', 'schedule'].map((field) => `${BUDGETS}.${field}`),
    ...LIMITED.flatMap((name) => [`spec.limits.${name}`, `status.resources.${name}`]),
  ],
  wholePaths: [REQUIREMENTS],
  // Consolidation and expiry happen with or without the plan.
  fields: {
    spec: { modelled: 'disruption limits template', irrelevant: 'weight', unsimulated: 'replicas' },
    'spec.disruption': { modelled: 'budgets', irrelevant: 'consolidateAfter consolidationPolicy' },
    'spec.disruption.budgets': { modelled: 'nodes reasons schedule', irrelevant: 'duration' },
    'spec.template.spec': { modelled: 'nodeClassRef requirements taints terminationGracePeriod', irrelevant: 'expireAfter startupTaints' },
  },
};
export const NODE_CLAIM: ResourceRequest = { group, kind: 'NodeClaim', plural: 'nodeclaims', paths: ['status.nodeName'] };

const EC2_NODE_CLASS: ResourceRequest = {
  group: 'karpenter.k8s.aws',
  kind: 'EC2NodeClass',
  plural: 'ec2nodeclasses',
  paths: ['alias', 'id', 'name'].map((field) => `spec.amiSelectorTerms.${field}`),
};

/** Called for every pod, so it does not parse a path. */
const protectionOf = ({ metadata }: Json): unknown => (metadata as { annotations?: Json } | undefined)?.annotations?.[DO_NOT_DISRUPT];

/** A pod may give a duration. Its age during the plan is unknown, so the protection is taken to last (IsDoNotDisruptActive). */
function isProtected(content: Json): boolean {
  const value = protectionOf(content);
  return value === 'true' || (content['kind'] !== 'Node' && typeof value === 'string' && Boolean(milliseconds(value)));
}
const PROTECTED_PODS: ResourceRequest = { group: '', kind: 'Pod', paths: [], when: isProtected };
const PROTECTED_NODES: ResourceRequest = { group: '', kind: 'Node', paths: [], when: isProtected };

/** Whether Karpenter may replace a node by itself after an upgrade of the control plane. */
export const mayDriftAfterUpgrade = (node: Node): boolean =>
  node.labels?.[POOL_LABEL] !== undefined && providerOfVersion(node.kubeletVersion)?.hasVersionedImages === true;

/** From `pkg/apis/v1/nodeclaim_status.go`. The consistency controller adds its condition at a scan after the NodeClaim has become Ready. */
const CLAIM_CONDITIONS: ReadonlyMap<string, ConditionMeaning> = new Map([
  ['Launched', 'good'],
  ['ConsistentStateFound', 'good'],
  ['DisruptionReason', 'activity'],
  ['Drained', 'activity'],
  ['VolumesDetached', 'activity'],
]);

export const CONTROLLER = { name: 'karpenter', image: '/karpenter/controller' } as const;

export const karpenter: Addon = {
  name: 'Karpenter',
  // v1.0.0 has the taint karpenter.sh/disrupted, and budgets for each reason (`pkg/apis/v1`).
  modelled: { table: 'Karpenter', version: '1.14', since: '1.0' },
  requests: [NODE_POOL, NODE_CLAIM, EC2_NODE_CLASS, PROTECTED_PODS, PROTECTED_NODES],
  conditions: { kind: `NodeClaim.${group}`, meaningOf: (type) => CLAIM_CONDITIONS.get(type) },
  workController: { ...CONTROLLER, mayRunElsewhere: true },
  provisioner: {
    title: 'Karpenter',
    rolloutWith,
    poolLabel: POOL_LABEL,
    leavingTaint: DISRUPTED,
    annotation: DO_NOT_DISRUPT,
    controller: CONTROLLER,
    mayReplaceAfterUpgrade: mayDriftAfterUpgrade,
    replacementsAfter,
  },
  detect: (inventory) =>
    resourcesOf(inventory, NODE_POOL).map((pool) => ({
      addon: 'Karpenter',
      name: pool.name,
      namespace: undefined,
      place: placeOf(pool),
      members: [],
      remedy: 'Limit spec.disruption.budgets of the NodePool to one node, and let load balancers target pod addresses instead of nodes.',
      recovery: {
        command: `drifted=$(kubectl get nodeclaims -l ${POOL_LABEL}=${shellWord(pool.name)} -o jsonpath='{.items[*].status.conditions[?(@.type=="Drifted")].type}') && test -z "$drifted"`,
        patterns: [/nodeclaim/i, /Drifted/],
      },
    })),
};

/** A resource of which a pool uses its whole limit, so that it can launch no replacement. */
export const exhaustedLimit = (pool: Resource | undefined): string | undefined =>
  LIMITED.find((name) => {
    const [limit, used] = [`spec.limits.${name}`, `status.resources.${name}`].map((path) => amountOf(name, scalarAt(pool?.content, path)));
    return limit !== undefined && used !== undefined && used >= limit;
  });

/** Whether a pool's AMI follows the version of the control plane (`faq.md`, "How do I upgrade an EKS Cluster"); undefined if unknown. */
export function followsControlPlane(pool: Resource | undefined, inventory: Inventory): boolean | undefined {
  const nodeClass = findResource(inventory, EC2_NODE_CLASS, undefined, textAt(pool?.content, NODE_CLASS) ?? '');
  if (!nodeClass) return undefined;
  const terms = valuesAt(nodeClass.content, 'spec.amiSelectorTerms');
  return terms.length === 0 || terms.some((term) => textAt(term, 'alias') !== undefined);
}

export const protectedNodes = (inventory: Inventory): Set<string> =>
  new Set(
    resourcesOf(inventory, PROTECTED_NODES)
      .filter(({ content }) => isProtected(content))
      .map(({ name }) => name),
  );

/** A running do-not-disrupt pod of each node that has one. */
export function protectedPods(inventory: Inventory): Map<string | undefined, string> {
  const isActive = ({ content }: Resource): boolean =>
    isProtected(content) &&
    !/Succeeded|Failed/.test(textAt(content, 'status.phase') ?? '') &&
    !textAt(content, 'metadata.deletionTimestamp');
  return new Map(
    resourcesOf(inventory, PROTECTED_PODS)
      .filter(isActive)
      .map((pod) => [textAt(pod.content, 'spec.nodeName'), qualifiedName(pod)]),
  );
}
