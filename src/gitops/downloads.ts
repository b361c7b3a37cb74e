/** Decides which deployments a change needs the remote charts and bases of. All others are rendered as without `--allow-remote`. */
import { type DesiredObject, kindOf, nameOf, namespaceOf } from '../input/read/desired-object.js';
import { isEqual, recordAt, valueAt } from '../model/values.js';
import type { RepositoryChange } from './change.js';
import type { ClusterChange } from './clusters.js';
import type { Deployer, InstalledChart } from './delivery.js';
import { deploymentId, type Deployments } from './deploy.js';
import { isDeployer } from './deployer-kinds.js';
import { textsIn } from './desired/values.js';
import type { Rendering } from './render/context.js';
import { isBelow } from './tree.js';
import { undeployedFiles } from './unread-files.js';

/** The kinds that cannot be judged without the workload that they select. */
const SCALING = /^(?:PodDisruptionBudget|HorizontalPodAutoscaler)$/;

/** What may shape the remote parts of a deployment, or depend on them. A build with a remote base may hold a whole cluster. */
function inputsOf({ context: { gaps, received, charts, used, tree }, deployer, objects }: Rendering): unknown {
  const chartFiles = [...used].filter((file) => charts.some(({ chart }) => tree.charts.includes(chart) && isBelow(file, chart)));
  return [
    deployer.object?.value.spec,
    received,
    charts.map(({ name, namespace }) => [name, namespace]),
    gaps.map(({ place, content }) => [place.file, content]),
    chartFiles.map((file) => tree.text(file)),
    objects.filter((object) => (charts.length > 0 ? !isDeployer(object) : SCALING.test(kindOf(object)))).map(({ value }) => value),
  ];
}

function remoteInputs({ renderings }: Deployments): Map<string, unknown> {
  const remote = renderings.filter(({ context }) => context.gaps.some(({ needsDownload }) => needsDownload));
  return new Map(remote.map((rendering) => [deploymentId(rendering), inputsOf(rendering)]));
}

const wordsIn = (value: unknown): string[] => [...textsIn(value)].flatMap((text) => [text, ...text.split(/[^\w-]+/)]);

/** The kinds that values refer to by name, and those that select or address the objects of a release. */
const REFERENCED = /^(?:ConfigMap|Secret|PersistentVolumeClaim|Service|ServiceAccount)$/;
const REFERRING = /^(?:PodDisruptionBudget|HorizontalPodAutoscaler|NetworkPolicy|Service|Ingress|\w+Route)$/;

/** The keys and ports that others may rely on. */
const offerOf = ({ value }: DesiredObject): unknown => [
  Object.keys({ ...recordAt(value, 'data'), ...recordAt(value, 'stringData') }),
  valueAt(value, 'spec.ports'),
];

/** Whether the change of an object can be judged only with the objects of an unchanged release. */
function concerns({ base, head }: ClusterChange, key: string, { name, namespace, values }: InstalledChart): boolean {
  const [old, now] = [base.get(key), head.get(key)];
  const object = (now ?? old)!;
  if (kindOf(object) === 'Namespace') return old !== undefined && nameOf(object) === namespace;
  if (namespaceOf(object) !== namespace) return false;
  const isWithdrawn = old && REFERENCED.test(kindOf(old)) && !(now && isEqual(offerOf(old), offerOf(now)));
  if (isWithdrawn && wordsIn(values).includes(nameOf(old))) return true;
  if (!REFERRING.test(kindOf(object)) || object.delivery.deployer.charts.length > 0) return false;
  return wordsIn(object.value.spec).some((word) => `${word}-`.startsWith(`${name}-`));
}

/** A chart of Applications or Kustomizations may deploy files of this repository. */
const mayDeployFiles = ({ values }: InstalledChart): boolean => ['repoURL', 'sourceRef'].some((key) => textsIn(values).has(key));

function concernedDeployers(change: RepositoryChange): Deployer[] {
  const hasUndeployed = undeployedFiles(change).length > 0;
  return change.clusters.flatMap(({ afterPruning, ...merged }) => {
    const cluster = afterPruning ?? merged;
    const isNeeded = (chart: InstalledChart): boolean =>
      (hasUndeployed && mayDeployFiles(chart)) || cluster.changed.some((key) => concerns(cluster, key, chart));
    return [...cluster.deployers.head.values()].filter(({ rendering, charts }) => rendering === 'partial' && charts.some(isNeeded));
  });
}

/** As `deploymentId`. What these deployments render may need further ones. */
export function neededDownloads(change: RepositoryChange): string[] {
  const { base, head } = change;
  const [before, after] = [remoteInputs(base.deployments), remoteInputs(head.deployments)];
  const changed = [...before.keys(), ...after.keys()].filter((id) => !isEqual(before.get(id), after.get(id)));
  const concerned = concernedDeployers(change).map((one) => deploymentId({ ...head.deployments.locationOf(one), owner: one.id }));
  // A build that stops at a remote file has not read the files after it.
  const stopped = head.deployments.gaps.filter((gap) => gap.error !== undefined && after.has(deploymentId(gap)));
  const hasUnread =
    stopped.length > 0 && [...change.changedFiles].some((file) => !head.deployments.used.has(file) && !head.ownFiles.has(file));
  return [...changed, ...concerned, ...(hasUnread ? stopped.map(deploymentId) : [])];
}
