/** Control planes, MachineDeployments and managed topologies of Cluster API, in v1beta1 and v1beta2. */
import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import { apiGroupOf, isKind, kindOf, nameOf, namespaceOf } from '../../../input/read/desired-object.js';
import type {
  VersionDeclaration,
  ObservedCluster,
  Rollout,
  SourceDocument,
  VersionSource,
  VersionSources,
} from '../../../input/runbooks/version-declaration.js';
import {
  amountAt,
  controlPlaneOf,
  durationAt,
  NO_NODES,
  rolloutOf,
  upgradeControlPlane,
  upgradePool,
  workersOf,
} from '../../../gitops/versions/steps.js';
import { type Json, listAt, recordAt, recordOf, textAt, valueAt } from '../../../model/values.js';

const GROUP = 'cluster.x-k8s.io';

type Details = Omit<VersionDeclaration, 'tool' | 'subject'>;

const clusterApi: VersionSource = (document) => {
  const details = detailsOf(document);
  if (!details) return [];
  const fits: VersionDeclaration['fits'] = (observed, previous) => mayBeWorkloadCluster(details.cluster, observed, previous);
  return [{ ...details, tool: 'Cluster API', subject: `${kindOf(document)} ${namespaceOf(document)}/${nameOf(document)}`, fits }];
};

/** These objects live in the management cluster, whose snapshot must not be taken for that of a workload cluster. */
function mayBeWorkloadCluster(name: string | undefined, { inventory, objects }: ObservedCluster, previous: string | undefined): boolean {
  const owners = objects.flatMap((object) => (kindOf(object) === 'Node' && annotationOf(object, 'cluster-name')) || []);
  if (owners.length > 0) return owners.some((owner) => owner === name);
  if (inventory.nodes.some((node) => node.name.startsWith(`${name}-`))) return true;
  if (inventory.workloads.some(({ namespace }) => namespace === 'capi-system')) return false;
  const declared = parseVersion(previous ?? '');
  return inventory.nodes.some(({ kubeletVersion = inventory.kubernetesVersion ?? '' }) => {
    const running = parseVersion(kubeletVersion);
    return running !== undefined && declared !== undefined && compareMinors(running, declared) === 0;
  });
}

const annotationOf = ({ value }: Pick<SourceDocument, 'value'>, name: string): string | undefined =>
  textAt(recordAt(value, 'metadata.annotations')[`${GROUP}/${name}`], '');

/** Referring to another template starts a rollout: https://cluster-api.sigs.k8s.io/tasks/updating-machine-templates */
function machineTemplate({ value }: SourceDocument, ...paths: readonly string[]): Pick<Details, 'image'> {
  const field = paths.map((path) => `${path}.infrastructureRef.name`).find((path) => textAt(value, path) !== undefined);
  return field === undefined ? {} : { image: { field, name: textAt(value, field) } };
}

function detailsOf(document: SourceDocument): Details | undefined {
  if (apiGroupOf(document) === `controlplane.${GROUP}`) return controlPlane(document);
  if (isKind(document, GROUP, 'MachineDeployment')) return machineDeployment(document);
  if (isKind(document, GROUP, 'MachinePool')) return machinePool(document);
  return isKind(document, GROUP, 'Cluster') ? topology(document) : undefined;
}

const strategyOf = (spec: unknown): unknown =>
  valueAt(spec, 'rollout.strategy') ?? valueAt(spec, 'rolloutStrategy') ?? valueAt(spec, 'strategy');
const isOnDelete = (spec: unknown): boolean => textAt(strategyOf(spec), 'type') === 'OnDelete';

function settingsOf(spec: unknown): Json {
  const machine = valueAt(spec, 'template.spec') ?? valueAt(spec, 'machineTemplate.spec') ?? valueAt(spec, 'machineTemplate') ?? spec;
  return {
    platform: 'cluster-api',
    maxSurge: amountAt(strategyOf(spec), 'rollingUpdate.maxSurge'),
    maxUnavailable: amountAt(strategyOf(spec), 'rollingUpdate.maxUnavailable'),
    drainTimeout: durationAt(machine, 'deletion.nodeDrainTimeoutSeconds') ?? durationAt(machine, 'nodeDrainTimeout'),
  };
}

/** The defaults are those of the pool traits in platform.ts. */
function replacementOf(spec: unknown): Details['onNodes'] {
  const { maxSurge = 1, maxUnavailable = 0 } = settingsOf(spec);
  const text = `every machine is drained and replaced, with maxSurge ${String(maxSurge)} and maxUnavailable ${String(maxUnavailable)}`;
  return isOnDelete(spec) || valueAt(spec, 'replicas') === 0 ? undefined : { action: 'replace', text };
}

function controlPlaneSteps(spec: unknown, to: string, inventory: Inventory): Json[] {
  const nodes = controlPlaneOf(inventory);
  return nodes.length === 0 ? [upgradeControlPlane(to)] : upgradePool('control-plane', nodes, to, settingsOf(spec));
}

function controlPlane(document: SourceDocument): Details {
  const owner = document
    .others()
    .find((other) => textAt(other.value, 'spec.controlPlaneRef.name') === nameOf(document) && namespaceOf(other) === namespaceOf(document));
  return {
    scope: 'control-plane',
    ...(valueAt(document.value, 'spec.machineTemplate') !== undefined && {
      onNodes: { action: 'replace', text: 'every control-plane machine is drained and replaced, 1 at a time' },
    }),
    field: 'spec.version',
    ...machineTemplate(document, 'spec.machineTemplate', 'spec.machineTemplate.spec'),
    cluster: owner ? nameOf(owner) : nameOf(document).replace(/-(?:control-?plane|k?cp)$/, ''),
    rollout: (to, { inventory }) => ({ steps: controlPlaneSteps(document.value.spec, to, inventory) }),
  };
}

/** The workers whose MachineSet, or else own name, starts with the name of a deployment. The only deployment has all workers. */
function machinesOf(deployment: string, deployments: readonly string[], { inventory, objects }: ObservedCluster): Node[] {
  if (deployments.length === 1) return workersOf(inventory);
  const nodes = objects.filter((object) => kindOf(object) === 'Node');
  const owners = new Map(nodes.map((node) => [nameOf(node), annotationOf(node, 'owner-name')]));
  const longestFirst = deployments.toSorted((a, b) => b.length - a.length);
  return workersOf(inventory).filter(({ name }) => {
    const owner = owners.get(name) ?? name;
    return longestFirst.find((candidate) => owner.startsWith(`${candidate}-`)) === deployment;
  });
}

function machineDeployment(document: SourceDocument): Details {
  const { spec } = document.value;
  const cluster = textAt(spec, 'clusterName');
  const rollout = (to: string, observed: ObservedCluster): Rollout => {
    if (isOnDelete(spec)) return { notSimulated: 'the OnDelete strategy replaces no machine by itself' };
    const all = document
      .others()
      .filter((other) => isKind(other, GROUP, 'MachineDeployment') && textAt(other.value, 'spec.clusterName') === cluster);
    return rolloutOf(upgradePool(nameOf(document), machinesOf(nameOf(document), all.map(nameOf), observed), to, settingsOf(spec)));
  };
  return {
    scope: 'nodes',
    field: 'spec.template.spec.version',
    ...machineTemplate(document, 'spec.template.spec'),
    cluster,
    rollout,
    onNodes: replacementOf(spec),
  };
}

const machinePool = ({ value }: SourceDocument): Details => ({
  scope: 'nodes',
  field: 'spec.template.spec.version',
  cluster: textAt(value, 'spec.clusterName'),
  rollout: () => ({ notSimulated: 'the rollout of a MachinePool depends on its infrastructure provider' }),
});

function topology(document: SourceDocument): Details {
  const spec = recordAt(document.value, 'spec.topology');
  const className = textAt(spec, 'classRef.name') ?? textAt(spec, 'class');
  const clusterClass = document.others().find((other) => isKind(other, GROUP, 'ClusterClass') && nameOf(other) === className)?.value;
  const deployments = listAt(spec, 'workers.machineDeployments').map((own) => {
    const inherited = listAt(clusterClass, 'spec.workers.machineDeployments').find(
      (entry) => textAt(entry, 'class') === textAt(own, 'class'),
    );
    return { ...recordOf(inherited), ...recordOf(own), template: undefined, name: `${nameOf(document)}-${textAt(own, 'name')}` };
  });
  const rollout = (to: string, observed: ObservedCluster): Rollout => {
    const names = deployments.map(({ name }) => name);
    const rolling = deployments.filter((deployment) => !isOnDelete(deployment));
    const workers = rolling.flatMap((deployment) =>
      upgradePool(deployment.name, machinesOf(deployment.name, names, observed), to, settingsOf(deployment)),
    );
    if (rolling.length > 0 && workers.length === 0) return NO_NODES;
    return { steps: [...controlPlaneSteps(spec.controlPlane, to, observed.inventory), ...workers] };
  };
  const chained = (valueAt(clusterClass, 'spec.kubernetesVersions') ?? valueAt(clusterClass, 'spec.upgrade.external')) !== undefined;
  const pools = deployments.map(
    (deployment) => `then in ${deployment.name} ${replacementOf(deployment)?.text ?? 'no machine is replaced'}`,
  );
  const onNodes = { action: 'replace', text: ['the control plane is upgraded first', ...pools].join('; ') } as const;
  return { scope: 'cluster', field: 'spec.topology.version', cluster: nameOf(document), chained, rollout, onNodes };
}

export const versions: VersionSources = { objects: [clusterApi] };
