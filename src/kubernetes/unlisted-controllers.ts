/** Finds the controllers that no AddonSupport table covers. A dump does not say who uses the API, so this goes by conventions. */
import type { Inventory, Workload } from '../model/inventory.js';
import { regex } from '../model/regex.js';
import { qualifiedName } from '../model/resource.js';
import { isRepository } from './addon-images.js';
import { applicationOf } from './application-labels.js';
import { serviceId, workloadId } from './dependencies/entity.js';
import { objectsOfKind } from './dependencies/objects.js';
import { backendsOf } from './dependencies/selected-pods.js';
import { splitImage } from './image-tags.js';
import { runningAddons } from './installed-addons.js';
import { addonsDefining, addonsIn } from './versions/addons.js';
import { versionTablesOf } from './versions/tables.js';
import { electsLeader } from './leader-election.js';

const LONG_RUNNING = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);
/** Kubernetes' own components, and the DNS server that comes with it. */
const OWN_IMAGE = /(?:^|[/-])(?:kube-(?:apiserver|controller-manager|scheduler|proxy)|hyperkube|coredns)(?:-amd64|-arm64)?$/;
/** The sidecars of a CSI driver's controller (https://kubernetes-csi.github.io/docs/sidecar-containers.html). */
const CSI_SIDECAR = /(?:^|[/-])csi-(?:provisioner|attacher|resizer|snapshotter)$/;
const CONTROLLER_IMAGE = /(?:^|[/-])(?:operator|controller-manager|ingress-controller)$/;
/** Applications have such names too, so these count only in a namespace such as `kube-system`. */
const SYSTEM_CONTROLLER_IMAGE = /(?:^|[/-])(?:controllers?|provisioner|autoscaler)$/;
/** The groups of the Kubernetes project, such as the Gateway API, are served by the controllers of others. */
const PROJECT_GROUP = /\.k8s\.io$/;

const repositoriesOf = ({ images = [] }: Workload): string[] => images.map((image) => splitImage(image).repository);

function isNamedLikeController(workload: Workload): boolean {
  const isSystem = workload.namespace?.endsWith('-system') ?? false;
  return (
    workload.name.endsWith('controller-manager') ||
    repositoriesOf(workload).some(
      (name) => CONTROLLER_IMAGE.test(name) || CSI_SIDECAR.test(name) || (isSystem && SYSTEM_CONTROLLER_IMAGE.test(name)),
    )
  );
}

/** Some storage systems run each sidecar as a workload of its own. */
function isOnlySidecar(workload: Workload): boolean {
  const repositories = repositoriesOf(workload);
  return repositories.length > 0 && repositories.every((name) => CSI_SIDECAR.test(name));
}

const isMarkedAsController = (inventory: Inventory, workload: Workload): boolean =>
  electsLeader(inventory.objects?.get(workloadId(workload))) || applicationOf(inventory, workload).component === 'operator';

/** Matches a workload whose name or first image has the name of an add-on that was not found. */
function matchMissingAddons(inventory: Inventory): (workload: Workload) => boolean {
  const found = new Set(runningAddons(inventory).map(({ addon }) => addon));
  const missing = addonsIn(versionTablesOf(inventory)).filter((addon) => !found.has(addon));
  const name = regex`-${missing.flatMap(({ tables }) => tables.flatMap(({ components = [] }) => components))}-`;
  return (workload) => name.test(`-${workload.name}- -${repositoriesOf(workload)[0]?.split('/').at(-1)}-`);
}

/** The workloads behind admission webhooks, conversion webhooks and aggregated APIs. */
function apiBackends(inventory: Inventory): Set<Workload> {
  const extensions = ['APIService', 'CustomResourceDefinition'].flatMap((kind) => objectsOfKind(inventory, kind));
  const ids = new Set([
    ...inventory.webhooks.map(({ service }) => `Service ${service}`),
    ...extensions.flatMap(({ references }) => references.map(({ target }) => target)),
  ]);
  const services = inventory.services.filter((service) => ids.has(serviceId(service)));
  return new Set(services.flatMap((service) => backendsOf(inventory, service).map(({ workload }) => workload)));
}

/** The workloads that extend the API, are known API clients or look like controllers, except those of add-ons with a table. */
export function controllersWithoutTable(inventory: Inventory): Workload[] {
  const running = runningAddons(inventory);
  const listed = new Set(running.map(({ object }) => object));
  const otherImages = [...new Set(running.flatMap(({ addon }) => addon.tables))].flatMap(({ otherImages = [] }) => otherImages);
  const isAccountedFor = (repository: string): boolean =>
    OWN_IMAGE.test(repository) || otherImages.some((name) => isRepository(repository, name));
  const backends = apiBackends(inventory);
  const isNamedLikeAddon = matchMissingAddons(inventory);
  const clientImages = new Set(inventory.clients.map(({ image }) => image));
  const isController = (workload: Workload): boolean =>
    backends.has(workload) ||
    workload.images?.some((image) => clientImages.has(image)) ||
    isNamedLikeController(workload) ||
    isNamedLikeAddon(workload) ||
    isMarkedAsController(inventory, workload);
  return inventory.workloads
    .filter((workload) => LONG_RUNNING.has(workload.kind ?? 'Deployment') && !listed.has(workload))
    .filter((workload) => isController(workload) && !isOnlySidecar(workload) && !repositoriesOf(workload).some(isAccountedFor))
    .sort((a, b) => (qualifiedName(a) < qualifiedName(b) ? -1 : 1));
}

/** The API groups of the CRDs that belong to no add-on with a table. They reveal a controller that looks like an application. */
export function apiGroupsWithoutTable(inventory: Inventory): string[] {
  const names = objectsOfKind(inventory, 'CustomResourceDefinition').map(({ name }) => name);
  const unlisted = names.filter((name) => !PROJECT_GROUP.test(name) && addonsDefining(versionTablesOf(inventory), name).length === 0);
  return [...new Set(unlisted.map((name) => name.slice(name.indexOf('.') + 1)))].sort();
}
