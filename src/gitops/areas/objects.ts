/** What one object shows of its area, without the rest of its cluster. The lists are the project's own. */
import { apiGroupOf, type DesiredObject, isKind, kindOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { fromAddons } from '../../kubernetes/addons/installations.js';
import { isCustomGroup } from '../../kubernetes/dependencies/entity.js';
import { isSystemNamespace } from '../../kubernetes/platforms/detect.js';
import { fromPlatforms } from '../../kubernetes/platforms/names.js';
import { findResult } from '../../model/collections.js';
import { lazy } from '../../model/memoize.js';
import { listAt, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import { type Area, areaNamedIn, areaOfGroup, areaOfImage, isApplicationImage } from './names.js';
import { hasMaintenanceCommand } from './runbooks.js';

type AreaPatterns = readonly (readonly [Area, RegExp])[];

/** These match built-in kinds, and the kinds of API groups about which nothing is known. */
const KINDS: AreaPatterns = [
  ['nodes', /Node|Machine|Kubelet|^(?:Runtime|Priority|Device)Class$/],
  ['control-plane', /ControlPlane|^(?:APIService|FlowSchema|PriorityLevelConfiguration)$/],
  ['dns', /DNS/],
  ['network', /Network|Subnet|CIDR|KubeProxy|^Endpoint(?:s|Slice)$/],
  ['ingress', /^(?:Ingress(?:Class|Controller)|Gateway(?:Class)?)$/],
  ['storage', /Storage|Volume|^CSI/],
  ['admission', /WebhookConfiguration$|Admission|^(?:ResourceQuota|LimitRange|PodSecurityPolicy)$/],
  ['maintenance', /Disruption|Upgrade/],
];

/** The fields by which an application reaches into an area. */
const FIELDS: AreaPatterns = [
  ['nodes', /^(?:node(?:Selector|Name)|affinity|tolerations|topologySpreadConstraints|schedulerName|(?:runtime|priority)ClassName)$/],
  ['nodes', /^(?:host(?:Port|Path|Network|PID|IPC)|privileged)$|\/node-selector$/],
  ['storage', /^(?:persistentVolumeClaim\w*|volumeClaimTemplates?|storage(?:Class(?:Name)?)?|persistence|nfs|iscsi|csi)$/],
  ['ingress', /^(?:ingress|gateway)ClassName$|\/ingress\.class$|-snippets?$/],
  ['admission', /^pod-security\.kubernetes\.io\/enforce/],
];

const areaMatching = (patterns: AreaPatterns, text: string): Area | undefined => patterns.find(([, pattern]) => pattern.test(text))?.[0];

/** The area that a changed field touches, in an object that has none itself. */
export function areaOfField(object: DesiredObject, path: readonly string[]): Area | undefined {
  if (path[0] !== 'spec' && path[0] !== 'metadata') return undefined;
  // A preference keeps no pod from being scheduled.
  if (path.includes('preferredDuringSchedulingIgnoredDuringExecution')) return undefined;
  const kind = kindOf(object);
  if (kind === 'CustomResourceDefinition') return path[1] === 'conversion' ? 'admission' : undefined;
  const isExposure = path[0] === 'spec' ? path[1] !== 'ports' : path[1] === 'annotations' && areaNamedIn(path[2] ?? '') !== undefined;
  if (kind === 'Service' && apiGroupOf(object) === '' && isExposure) return 'network';
  return findResult(path, (key) => areaMatching(FIELDS, key));
}

/** Undefined for an object that has no pods. */
export function podSpecOf({ value }: DesiredObject): unknown {
  const specs = ['spec.template.spec', 'spec.jobTemplate.spec.template.spec', 'spec'].map((path) => valueAt(value, path));
  return specs.find((spec) => listAt(spec, 'containers').length > 0);
}

const isPrivileged = (container: unknown): boolean =>
  valueAt(container, 'securityContext.privileged') === true ||
  textsAt(container, 'securityContext.capabilities.add').some((name) => /^(?:NET_ADMIN|SYS_(?:ADMIN|BOOT|MODULE))$/.test(name));

function areaOfPods(object: DesiredObject): Area | 'application' | undefined {
  const pod = podSpecOf(object);
  const containers = [...listAt(pod, 'containers'), ...listAt(pod, 'initContainers')];
  const images = containers.flatMap((container) => textAt(container, 'image') ?? []);
  const area = findResult(images, areaOfImage);
  if (area) return area;
  const reachesHosts = kindOf(object) === 'DaemonSet' || valueAt(pod, 'hostPID') === true;
  if (reachesHosts && containers.some(isPrivileged)) return 'nodes';
  const commands = containers.map((container) => [...textsAt(container, 'command'), ...textsAt(container, 'args')].join(' '));
  if (commands.some(hasMaintenanceCommand)) return 'maintenance';
  return images.length > 0 && images.every(isApplicationImage) ? 'application' : undefined;
}

const routeKinds = lazy(() => [...fromAddons(({ routes }) => routes), ...fromPlatforms(({ routes }) => routes)]);

const isRoute = (kind: string, group: string): boolean =>
  (/^Ingress$|Route$/.test(kind) && !isCustomGroup(group)) || routeKinds().some((route) => route.kind === kind && route.group === group);

/** A policy of the Gateway API affects only its targets. */
function isPolicyOfRoutes({ value }: DesiredObject): boolean {
  const targets = ['targetRef', 'targetRefs', 'targetSelectors'].flatMap((key) => valueAt(value.spec, key) ?? []);
  return targets.length > 0 && targets.every((target) => textAt(target, 'kind')?.endsWith('Route'));
}

/** A Gateway that admits only the routes of its own namespace is as much a part of an application as an Ingress. */
const isPrivateGateway = (object: DesiredObject): boolean =>
  isKind(object, 'gateway.networking.k8s.io', 'Gateway') &&
  valueAt(object.value, 'spec.allowedListeners') === undefined &&
  listAt(object.value, 'spec.listeners').every((listener) => (recordAt(listener, 'allowedRoutes.namespaces').from ?? 'Same') === 'Same');

function areaOfKind(object: DesiredObject): Area | 'application' | undefined {
  const kind = kindOf(object);
  const group = apiGroupOf(object);
  if (kind === 'CustomResourceDefinition') {
    const defined = textAt(object.value, 'spec.group') ?? '';
    return isCustomGroup(defined) ? areaOfGroup(defined) : 'control-plane';
  }
  if (isRoute(kind, group) || isPolicyOfRoutes(object)) return 'application';
  if (isPrivateGateway(object)) return undefined;
  const area = areaOfGroup(group) ?? areaMatching(KINDS, kind);
  // An unknown resource outside all namespaces may configure anything.
  const isClusterWide = isCustomGroup(group) && textAt(object.value, 'metadata.namespace') === undefined;
  return area ?? (isClusterWide ? 'control-plane' : undefined);
}

/** `application` if the object is known to have no area, wherever it is deployed. Undefined if it shows nothing. */
export function ownAreaOf(object: DesiredObject): Area | 'application' | undefined {
  const namespace = kindOf(object) === 'Namespace' ? nameOf(object) : namespaceOf(object);
  const area = areaOfKind(object) ?? areaOfPods(object) ?? areaNamedIn(namespace);
  const isOfSystem = isSystemNamespace(namespace) || nameOf(object).startsWith('system:');
  return area ?? (isOfSystem ? 'control-plane' : undefined);
}
