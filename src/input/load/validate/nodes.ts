import { vendorsDeployedAs } from '../../../kubernetes/balancers/vendors.js';
import { actionsWith, hasTrait } from '../../../model/actions.js';
import { runsUnknownProgram } from '../../../model/effects.js';
import type { Finding } from '../../../model/finding.js';
import { list } from '../../../model/list.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';
import { machinesOf } from '../../../model/machines.js';
import { isPattern } from '../../../model/pattern.js';
import { balancerHostPattern } from '../../runbooks/host-roles.js';
import { isControlRole, targetMatchesNode } from '../../../model/targets.js';
import { identified, type Wording } from '../../../model/wording.js';
import { didYouMean, nearest } from '../../../source/nearest.js';
import { candidates } from '../../read/explain/candidates.js';
import { overlaps, problem, unusedInput } from '../../read/explain/problem.js';
import { addsItsNodes } from '../plan/new-nodes.js';
import { namesMatching } from '../../runbooks/plan/patterns.js';
import { removedTargetError, missingTargetError } from './references.js';
import { externalServersOf, isExternalServer } from '../../../kubernetes/dependencies/servers.js';

const DISRUPTIVE = actionsWith('stopsHost', 'restartsProcess', 'evictsPods');

/** Reports steps with no node, or with one that does not exist or no longer does. Such a step would silently do nothing. */
export function checkNodeReferences(plan: Plan, inventory: Inventory): Finding[] {
  const found: Finding[] = [];
  /** The nodes that earlier steps added and removed. */
  const added = new Set<string>();
  const removed = new Map<string, Step>();
  /** The hosts on which an earlier step has run a program that may be a join. */
  const mayHaveJoined = new Set<string>();
  const joining = new Set(actionsOf(plan.steps).flatMap(({ action, nodes }) => (action === 'add' ? (nodes?.names ?? []) : [])));
  const machines = machinesOf(inventory);
  let isEmptinessReported = false;

  /** Reports that the inventory has no nodes, only for the first step that refers to a node. */
  function noNodes(place: Place, label: string): Finding[] {
    if (isEmptinessReported) return [];
    isEmptinessReported = true;
    return [problem('input/reference', place, NO_NODES_MESSAGE, label)];
  }

  function visit(step: Step, inEach: boolean): void {
    if (step.kind !== 'action') {
      if (addsItsNodes(step)) for (const name of step.nodes.names) if (!findNode(inventory, name)) added.add(name);
      if (step.kind === 'each') found.push(...targetProblems(step, step.nodes));
      for (const inner of step.steps) visit(inner, inEach || step.kind === 'each');
      return;
    }
    if (step.action === 'add') return visitAdd(step, inEach);
    if (runsUnknownProgram(step)) for (const { host, at } of plan.otherHosts ?? []) if (overlaps(at, step.at)) mayHaveJoined.add(host);
    if (hasTrait(step.action, 'targetsNodeObject'))
      for (const [index, name] of (step.nodes?.names ?? []).entries())
        if ((machines.has(name) && !findNode(inventory, name)) || (!added.has(name) && isExternalServer(inventory, name))) {
          const message = identified(
            `${name} is not a Kubernetes node: ${step.action} applies only to nodes`,
            'not-a-node',
            name,
            step.action,
          );
          found.push(problem('input/contradiction', locateNodeName(step, index), message, 'not a node'));
        }
    if (step.nodes) found.push(...targetProblems(step, step.nodes));
    else if (hasTrait(step.action, 'requiresNodes') && !inEach) found.push(missingTargetError(step, 'a node', 'no node is named'));
    for (const [index, name] of (step.affects?.nodes ?? []).entries())
      found.push(...nameProblems(name, itemPlace(placeOf(step, 'affects/nodes'), index)));
    const replacementNode = step.replacement?.node;
    if (replacementNode !== undefined && step.action === 'replace') added.add(replacementNode);
    else if (replacementNode !== undefined) found.push(...nameProblems(replacementNode, placeOf(step, 'replacement/node')));
    if (step.action === 'remove') for (const name of step.nodes?.names ?? []) removed.set(name, step);
  }

  function visitAdd(step: ActionStep, inEach: boolean): void {
    if (!step.nodes?.names.length && !inEach) found.push(missingTargetError(step, 'which node it adds', 'no name'));
    // A join command may rejoin a host that was reset, so its node may already exist.
    const mayRejoin = step.at.fields?.['action'] === 'command';
    for (const [index, name] of (step.nodes?.names ?? []).entries()) {
      if (isPattern(name)) {
        const message = identified(`${step.id} adds nodes, but ${name} matches only existing nodes`, 'only-existing-nodes', step.id, name);
        found.push(problem('input/reference', locateNodeName(step, index), message, 'no name'));
        continue;
      }
      const node = removed.has(name) ? undefined : findNode(inventory, name);
      if (node && !mayRejoin) {
        const message = identified(`${step.id} adds ${name}, which already exists`, 'existing-node', step.id, name);
        const existing = { place: placeOf(node, 'name'), label: 'already exists' };
        found.push(problem('input/contradiction', locateNodeName(step, index), message, 'added here', 'error', [existing]));
      }
      removed.delete(name);
      added.add(name);
    }
  }

  function targetProblems(step: Step, target: NodeTarget): Finding[] {
    const place = placeOf(step, 'nodes');
    const named = target.names.flatMap((name, index) => [
      ...problemsOfTarget(step, name, index),
      ...(target.names.indexOf(name) < index ? [duplicateName(step, name, index)] : []),
    ]);
    if (target.role === undefined && target.labels === undefined)
      return target.names.length > 0 ? named : [missingTargetError(step, 'a node', 'no node is named', 'nodes')];
    if (inventory.nodes.some((node) => targetMatchesNode(target, node))) return named;
    if (inventory.nodes.length === 0) return [...named, ...noNodes(place, 'matches nothing')];
    return [...named, problem('input/reference', place, noMatchMessage(target, inventory), 'matches nothing')];
  }

  /** A host that a later step joins may be prepared before that, but it has no Node object yet. */
  function problemsOfTarget(step: Step, name: string, index: number): Finding[] {
    const isPreparation = step.kind === 'action' && joining.has(name) && !hasTrait(step.action, 'targetsNodeObject');
    if (isPreparation && isMissing(name)) return step.action === 'remove' ? [resetOfNewHost(step, name, index)] : [];
    if (mayHaveJoined.has(name) && isMissing(name)) return possiblyNewNode(step, name, index);
    return nameProblems(name, locateNodeName(step, index));
  }

  function isMissing(name: string): boolean {
    if (isPattern(name)) return namesMatching(name, inventory).length === 0;
    return !(added.has(name) || machines.has(name) || findNode(inventory, name) || isExternalServer(inventory, name));
  }

  function nameProblems(name: string, place: Place): Finding[] {
    const step = removed.get(name);
    if (step) {
      const message = identified(`node ${name} no longer exists: ${step.id} removed it`, 'removed-node', name, step.id);
      return [removedTargetError(step, place, message, 'no such node')];
    }
    if (!isMissing(name)) return [];
    return inventory.nodes.length === 0 ? noNodes(place, 'unknown node') : [nodeMissing(name, place, inventory)];
  }

  for (const step of plan.steps) visit(step, false);
  return found;
}

/** An error if the step is disruptive, because the name may as well be mistyped. The unknown program has a doubt of its own. */
function possiblyNewNode(step: Step, name: string, index: number): Finding[] {
  if (step.kind === 'action' && runsUnknownProgram(step)) return [];
  const disrupts = actionsOf([step]).some(({ action }) => DISRUPTIVE.has(action));
  const message = identified(
    `${name} is no node unless an earlier command on that host joins it, so this step is not simulated`,
    'plan/possibly-new-node',
    name,
  );
  const remediation = `correct the name, or describe that command with the comment "# premortem: { action: add, node: ${name} }"`;
  return [
    unusedInput('input/plan', locateNodeName(step, index), message, 'not a known node', {
      severity: disrupts ? 'error' : 'warning',
      doubt: {},
      remediation,
    }),
  ];
}

/** A reset and a join are also how an existing node is rebuilt, which the runbook may know by another name. */
function resetOfNewHost(step: Step, name: string, index: number): Finding {
  const message = identified(`${name} is no node of this cluster yet, so its reset is not simulated`, 'plan/reset-of-new-host', name);
  const remediation = `if ${name} stands for an existing node, pass --var ${name}=NODE`;
  return unusedInput('input/plan', locateNodeName(step, index), message, 'not a known node', {
    severity: 'warning',
    doubt: {},
    remediation,
  });
}

function duplicateName(step: Step, name: string, index: number): Finding {
  const message = identified(`${step.id} names ${name} twice: was another node meant?`, 'repeated-node', step.id, name);
  return unusedInput('input/contradiction', locateNodeName(step, index), message, 'again here', {
    irrelevant: 'the step is simulated as written',
  });
}

const itemPlace = (place: Place, index: number): Place => ({ ...place, pointer: `${place.pointer}/${index}` });

/** The source location of a step's node name at `index`, in `node: a`, `nodes: [a, b]`, `nodes: {names: [a, b]}` or a command. */
function locateNodeName(step: Step, index: number): Place {
  const place = placeOf(step, 'nodes');
  if (/\/(?:node|command)$/.test(place.pointer)) return place;
  return itemPlace(place, index);
}

const NO_NODES_MESSAGE = 'no node is known: save the output of kubectl get nodes -o json next to the plan';

function noMatchMessage({ role, labels }: NodeTarget, { nodes }: Inventory): string {
  const pairs = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
  if (pairs.length > 0)
    return `no node has the ${pairs.length === 1 ? 'label' : 'labels'} ${pairs.join(', ')}${role === undefined ? '' : ` and the role ${role}`}`;
  if (isControlRole(role!)) return 'no node of the control plane is known';
  if (role === 'worker')
    return nodes.some((node) => !isControlPlane(node)) ? 'no node has the role worker' : 'every known node belongs to the control plane';
  return `no node has the role ${role}${didYouMean(role!, ['control-plane', 'worker', ...nodes.flatMap((node) => node.roles ?? [])])}`;
}

const firstNodeHint = ({ nodes }: Inventory): string =>
  nodes.length === 0 ? '' : `: the first is ${nodes[0]!.name}${nodes[0]!.count === undefined ? '' : '-1'}`;

/** Maps words that users mistake for node names, such as `all` or `workers`, to a hint with the correct selector. */
const NODE_SELECTOR_HINTS: ReadonlyMap<string, string> = new Map([
  ...['all', 'every', 'any'].map((word) => [word, 'every node is "*"'] as const),
  ...['worker', 'workers'].map((word) => [word, 'all workers are { role: worker }'] as const),
  ...['master', 'masters', 'control-plane', 'controlplane'].map(
    (word) => [word, 'the nodes of the control plane are { role: control-plane }'] as const,
  ),
]);

function nodeMissing(name: string, place: Place, inventory: Inventory): Finding {
  const noMatch = (message: Wording) => problem('input/reference', place, message, 'matches no node');
  const noNode = (hint: string, suggestion?: string): Finding => ({
    ...problem('input/reference', place, identified(`there is no node ${name}${hint}`, 'unknown-node', name, hint), 'no such node'),
    ...(suggestion !== undefined && { fix: { say: `write ${suggestion}`, place, text: suggestion } }),
  });
  if (isPattern(name))
    return noMatch(
      identified(`no node matches ${name}${firstNodeHint(inventory)}`, 'unmatched-node-pattern', name, firstNodeHint(inventory)),
    );
  if (/[[\]{}?]/.test(name))
    return noMatch(identified(`no node matches ${name}: the only supported wildcard is *`, 'unsupported-wildcard', name));
  const words = NODE_SELECTOR_HINTS.get(name.toLowerCase());
  if (words !== undefined) return noNode(`: ${words}`);
  const group = inventory.nodes.find(
    (node) => node.count !== undefined && name.startsWith(`${node.name}-`) && /^\d+$/.test(name.slice(node.name.length + 1)),
  );
  const intended = inventory.nodes.find(
    (node) => node.internalIP === name || isQualifiedName(name, node.name) || isQualifiedName(node.name, name),
  );
  if (intended?.internalIP === name) return noNode(`: that is the address of ${intended.name}`, intended.name);
  if (intended) return noNode(`; did you mean "${intended.name}"?`, intended.name);
  if (group) return noNode(`: the group ${group.name} ends at ${group.name}-${group.count}`);
  const host = inventory.etcd?.members?.find((member) => member.name === name)?.host;
  if (host !== undefined) return noNode(`: the etcd member of that name runs on ${host}`, host);
  const servers = [...externalServersOf(inventory).keys()];
  const server = servers.find((one) => isQualifiedName(name, one) || isQualifiedName(one, name));
  if (server !== undefined) return noNode(`; did you mean "${server}"?`, server);
  const known = [...candidates(name, inventory.nodes), ...machinesOf(inventory), ...servers];
  return noNode(didYouMean(name, known) || balancerHostHint(name, inventory), nearest(name, known));
}

/** The load balancer vendors that have no hosts of their own, because a provider runs them or they run as pods. */
const hostlessBalancerVendors = lazy((): ReadonlySet<string | undefined> => new Set(vendorsDeployedAs('managed', 'pod')));

/** A hint for a name that may be a balancer host, which no cluster dump contains. */
function balancerHostHint(name: string, { loadBalancers }: Inventory): string {
  const unknown = loadBalancers.filter(({ hosts, vendor }) => hosts === undefined && !hostlessBalancerVendors().has(vendor));
  const own = unknown.find((balancer) => balancer.name === name);
  if (own) return `: ${name} is a load balancer; list its machines under hosts`;
  return unknown.length === 0 || !balancerHostPattern().test(name)
    ? ''
    : `: if it is a machine of ${list(unknown.slice(0, 3).map((one) => one.name))}, list it there under hosts`;
}

const isQualifiedName = (full: string, short: string): boolean => full.toLowerCase().startsWith(`${short.toLowerCase()}.`);
