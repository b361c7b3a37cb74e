import { documentPath } from '../../../model/configure.js';
import type { Finding } from '../../../model/finding.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { machinesOf } from '../../../model/machines.js';
import { isPattern } from '../../../model/pattern.js';
import { token } from '../../../model/place.js';
import { type ActionStep, actionsOf, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';
import { valueAtKeys } from '../../../model/values.js';
import type { Source } from '../../../source/source.js';
import { inventoryWith } from '../validate/settings.js';
import { normalize } from '../../read/native/normalize.js';
import { canonicalComponent } from '../../read/native/spellings.js';
import { namesMatching } from '../../runbooks/plan/patterns.js';
import { externalServersOf } from '../../../kubernetes/dependencies/servers.js';

/** The actions that kubectl performs. It refuses a node name in the wrong case, so names in such commands are not corrected. */
const KUBECTL_ACTIONS: ReadonlySet<string> = new Set(['cordon', 'uncordon', 'drain', 'label', 'taint']);

/** Resolves the spellings that depend on the cluster: node names in another case, and the values that `configure` sets. */
export function canonicalPlan(plan: Plan, inventory: Inventory, sources: ReadonlyMap<string, Source>): { plan: Plan; notes: Finding[] } {
  const notes: Finding[] = [];
  const resolveName = nameResolver(plan, inventory);
  const resolveTarget = (target: NodeTarget): NodeTarget => ({ ...target, names: target.names.map(resolveName) });

  function normalizeSetting({ at }: ActionStep, path: string, value: unknown): unknown {
    const parts = documentPath(inventory, path);
    if (parts === undefined) return value;
    const prefix = `/spec/${parts.map(token).join('/')}`;
    const result = normalize('ClusterInventoryDocument', inventoryWith(parts, value), sources.get(at.file), (pointer) => ({
      file: at.file,
      pointer: `${at.pointer}/set/${token(path)}${pointer.slice(prefix.length)}`,
    }));
    notes.push(...result.notes.map((note) => ({ ...note, plan: plan.name, cluster: inventory.name })));
    return valueAtKeys(result.document, ['spec', ...parts]);
  }

  function resolve(step: Step): Step {
    if (step.kind === 'parallel' || step.kind === 'sequence') return { ...step, steps: step.steps.map(resolve) };
    if (step.kind === 'each') return { ...step, nodes: resolveTarget(step.nodes), steps: step.steps.map(resolve) };
    const { action, nodes, affects, member, replacement, to, set } = step;
    if (KUBECTL_ACTIONS.has(action) && step.at.fields?.['nodes'] === 'command') return step;
    return {
      ...step,
      ...(nodes && { nodes: resolveTarget(nodes) }),
      ...(affects && {
        affects: {
          ...affects,
          ...(affects.nodes && { nodes: affects.nodes.map(resolveName) }),
          ...(affects.components && { components: affects.components.map(canonicalComponent) }),
        },
      }),
      ...(member !== undefined && !inventory.etcd?.members?.some(({ name }) => name === member) && { member: resolveName(member) }),
      ...(action === 'failover' && to !== undefined && { to: resolveName(to) }),
      ...(replacement?.node !== undefined && { replacement: { ...replacement, node: resolveName(replacement.node) } }),
      ...(set && { set: Object.fromEntries(Object.entries(set).map(([path, value]) => [path, normalizeSetting(step, path, value)])) }),
    };
  }

  const steps = plan.steps.map(resolve);
  // An unchanged plan is returned as the same object, so that several clusters can still share it.
  return { plan: JSON.stringify(steps) === JSON.stringify(plan.steps) ? plan : { ...plan, steps }, notes };
}

/** Returns a function that corrects the letter case of a host name, if exactly one known host matches. Other names are kept. */
function nameResolver(plan: Plan, inventory: Inventory): (name: string) => string {
  const added = actionsOf(plan.steps).flatMap(({ action, nodes }) => (action === 'add' ? (nodes?.names ?? []) : []));
  const otherHosts = new Set([...machinesOf(inventory), ...added]);
  return (name) => {
    if (findNode(inventory, name) || otherHosts.has(name)) return name;
    const lower = name.toLowerCase();
    if (isPattern(name)) return [name, lower].find((pattern) => namesMatching(pattern, inventory).length > 0) ?? name;
    const number = /-\d+$/.exec(name)?.[0] ?? '';
    const nodes = inventory.nodes.flatMap((node) => [node.name, `${node.name}${number}`]).filter((known) => findNode(inventory, known));
    const matches = [...new Set([...nodes, ...otherHosts, ...externalServersOf(inventory).keys()])].filter(
      (known) => known.toLowerCase() === lower,
    );
    return matches.length === 1 ? matches[0]! : name;
  };
}
