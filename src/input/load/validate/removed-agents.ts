/** Reports a step that deletes the network plugin or kube-proxy. The simulation stops their pods, but not what depends on them. */
import { networkPluginNamedIn } from '../../../kubernetes/network-plugins.js';
import { agentsOf, isSuperseded, NETWORK_PARTS, NETWORK_REMOVED, type NetworkPart, POD_NETWORK } from '../../../kubernetes/node-network.js';
import { workloadId } from '../../../kubernetes/dependencies/entity.js';
import { ASSUMED } from '../../../model/assumed-cluster.js';
import { callsOf, deletesOf, isHarmlessCall } from '../../../model/effects.js';
import type { Finding } from '../../../model/finding.js';
import { type Inventory, type Workload, workloadsReferredTo } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Pair } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { problem, unusedInput } from '../../read/explain/problem.js';

function deletedBy(step: ActionStep, inventory: Inventory): Workload[] {
  const { namespaces, workloads, affected } = deletesOf(step);
  if (!affected) return [];
  const named = [...workloads, ...(step.affects?.workloads ?? [])].flatMap((reference) => workloadsReferredTo(inventory, reference));
  return [...named, ...inventory.workloads.filter(({ namespace = 'default' }) => namespaces.includes(namespace))];
}

const createsAgent = (part: NetworkPart, step: ActionStep): boolean =>
  callsOf(step).some(({ creates = [] }) => creates.some(({ kind, name }) => kind === 'DaemonSet' && part.hasName(name)));

/** Whether a step applies unknown objects, or changes something that has the name of the part or of a plugin. */
function mayInstall(part: NetworkPart, step: ActionStep): boolean {
  const text = `${step.command} ${step.manifest}`;
  const isNamed = text.includes(part.name) || networkPluginNamedIn(text) !== undefined;
  const appliesManifest = step.action === 'apply' || callsOf(step).some(({ manifest, creates }) => manifest !== undefined && !creates);
  if (appliesManifest && !step.editedObjects) return true;
  return (
    isNamed && callsOf(step).some((call) => !isHarmlessCall(call) && call.objects?.verb !== 'delete' && call.effect.kind !== 'uninstall')
  );
}

/** What a step deletes that may hold a part or install it, although the inventory does not show it as the part's DaemonSet. */
function suspectOf(part: NetworkPart, step: ActionStep, deleted: readonly Workload[], inventory: Inventory): string | undefined {
  const { namespaces, workloads } = deletesOf(step);
  const agents = agentsOf(part, inventory);
  const isOfPlugin = (name: string): boolean => part === POD_NETWORK && networkPluginNamedIn(name) !== undefined;
  const namespace = agents.length === 0 ? namespaces.find((name) => name === 'kube-system' || isOfPlugin(name)) : undefined;
  if (namespace !== undefined) return `the workloads of the namespace ${namespace}`;
  const unlisted = agents.length === 0 ? workloads.find((reference) => part.hasName(reference.split('/').at(-1)!)) : undefined;
  if (unlisted !== undefined) return unlisted;
  const plugins = new Set(agents.map(({ name }) => networkPluginNamedIn(name)));
  const controller = deleted.find(({ kind, name }) => kind !== 'DaemonSet' && isOfPlugin(name) && plugins.has(networkPluginNamedIn(name)));
  return controller && workloadId(controller);
}

function doubtAbout(part: NetworkPart, step: ActionStep, verb: string, subject: string): Finding {
  const place = placeOf(step, 'command');
  const text = `${step.id} ${verb} ${subject}, and it is not known whether ${part.name} or a replacement still works afterwards`;
  return unusedInput('input/plan', place, identified(text, 'step/removed-network', subject, part.name), `may remove ${part.name}`, {
    doubt: { paths: [place.file], isAlwaysAsked: true },
    remediation: 'check that a replacement runs on every node, and accept this doubt',
  });
}

function problemsOf(part: NetworkPart, steps: readonly ActionStep[], inventory: Inventory): Finding[] {
  const agents = agentsOf(part, inventory);
  const remaining = new Set(agents.filter(({ pods }) => pods?.length !== 0));
  return steps.flatMap((step, index) => {
    if (!deletesOf(step).affected) return inventory.name === ASSUMED ? placementDoubts(part, step) : [];
    const deleted = deletedBy(step, inventory);
    const [agent] = deleted.filter((one) => remaining.delete(one));
    const subject = agent ? workloadId(agent) : suspectOf(part, step, deleted, inventory);
    const later = subject === undefined ? [] : steps.slice(index + 1);
    // The editor judges the deletion of a manifest.
    if (subject === undefined || step.editedObjects || later.some((one) => createsAgent(part, one))) return [];
    const place = placeOf(step, 'command');
    const others = steps.filter((one) => one !== step);
    if (agent && remaining.size === 0 && !others.some((one) => mayInstall(part, one))) {
      const text = `${step.id} deletes ${subject}, and no step replaces ${part.name}: ${part.loss}`;
      return problem(NETWORK_REMOVED, place, identified(text, 'manifest/removed-network', subject), `removes ${part.name}`);
    }
    return doubtAbout(part, step, 'deletes', subject);
  });
}

/** On a real cluster, the editor judges such a patch, or it is a doubt like any other. */
function placementDoubts(part: NetworkPart, step: ActionStep): Finding[] {
  const edited = callsOf(step).flatMap(({ objects }) => (objects?.verb === 'edit' ? objects.named : []));
  const agent = edited.find(({ kind, name }) => kind === 'DaemonSet' && part.hasName(name));
  return agent && /nodeSelector|affinity/.test(step.command ?? '') ? [doubtAbout(part, step, 'changes the nodes of', agent.name)] : [];
}

export function removedAgentProblems({ plan, inventory }: Pair): Finding[] {
  const steps = actionsOf(plan.steps);
  const findings = NETWORK_PARTS.flatMap((part) => (isSuperseded(part, inventory) ? [] : problemsOf(part, steps, inventory)));
  return findings.map((finding) => ({ ...finding, plan: plan.name, cluster: inventory.name }));
}
