/** The objects that a pod spec names (https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/). */
import { entityId } from '../../../../kubernetes/dependencies/entity.js';
import type { Port, Reference } from '../../../../model/cluster-object.js';
import { children, childrenAt, type Cursor, integer, intOrString, pointerOf, text } from '../../../../model/cursor.js';

/** The path below a volume, a variable or an `envFrom` item; the kind that it names; and the field with the name. */
type Source = readonly [path: string, kind: string, key: string];

const VOLUMES: readonly Source[] = [
  ['configMap', 'ConfigMap', 'name'],
  ['secret', 'Secret', 'secretName'],
  ['projected.sources.configMap', 'ConfigMap', 'name'],
  ['projected.sources.secret', 'Secret', 'name'],
  ['csi.nodePublishSecretRef', 'Secret', 'name'],
  ['persistentVolumeClaim', 'PersistentVolumeClaim', 'claimName'],
];
const VARIABLES: readonly Source[] = [
  ['valueFrom.configMapKeyRef', 'ConfigMap', 'name'],
  ['valueFrom.secretKeyRef', 'Secret', 'name'],
];
const WHOLE_ENVIRONMENTS: readonly Source[] = [
  ['envFrom.configMapRef', 'ConfigMap', 'name'],
  ['envFrom.secretRef', 'Secret', 'name'],
];
const CLASSES = [
  ['priorityClassName', 'PriorityClass'],
  ['runtimeClassName', 'RuntimeClass'],
] as const;

/** Admission adds this volume to every pod, and a controller keeps its ConfigMap in every namespace. */
const isTokenVolume = (volume: Cursor): boolean => text(volume, 'name')?.startsWith('kube-api-access-') === true;

const containersOf = (spec: Cursor): Cursor[] => [...children(spec, 'initContainers'), ...children(spec, 'containers')];

export function podReferences(spec: Cursor, namespace: string): Reference[] {
  const found: Reference[] = [];
  function add(holder: Cursor, sources: readonly Source[], via: string, isOptional = false): void {
    for (const [path, kind, nameKey] of sources)
      for (const source of childrenAt(holder, path)) {
        const [name, key] = [text(source, nameKey), text(source, 'key')];
        if (name === undefined) continue;
        const isClaim = kind === 'PersistentVolumeClaim';
        found.push({
          target: entityId(kind, namespace, name),
          type: isClaim ? 'storage' : 'reference',
          when: isClaim ? 'run' : 'start',
          via,
          pointer: pointerOf(source, nameKey),
          ...((isOptional || source.value.optional === true) && { optional: true }),
          ...(key !== undefined && { key }),
        });
      }
  }
  const addNamed = (key: string, kind: string, scope: string | undefined): void => {
    const name = text(spec, key);
    if (name)
      found.push({ target: entityId(kind, scope, name), type: 'reference', when: 'start', via: key, pointer: pointerOf(spec, key) });
  };
  for (const volume of children(spec, 'volumes')) if (!isTokenVolume(volume)) add(volume, VOLUMES, `volume ${text(volume, 'name') ?? ''}`);
  for (const container of containersOf(spec)) {
    for (const variable of children(container, 'env'))
      if (variable.value.valueFrom) add(variable, VARIABLES, `env ${text(variable, 'name') ?? ''}`);
    if (container.value.envFrom) add(container, WHOLE_ENVIRONMENTS, 'envFrom');
  }
  // The kubelet pulls without a pull secret that is missing, which fails only for private images.
  add(spec, [['imagePullSecrets', 'Secret', 'name']], 'imagePullSecrets', true);
  if (spec.value.serviceAccountName !== 'default') addNamed('serviceAccountName', 'ServiceAccount', namespace);
  for (const [key, kind] of CLASSES) addNamed(key, kind, undefined);
  return found;
}

/** The ports of a Service, or of a container. */
export const portsOf = (holder: Cursor, key: 'port' | 'containerPort'): Port[] =>
  children(holder, 'ports').flatMap((field) => {
    const port = integer(field, key);
    if (port === undefined) return [];
    const targetPort = intOrString(field, 'targetPort');
    return {
      name: text(field, 'name'),
      port,
      protocol: text(field, 'protocol') ?? 'TCP',
      targetPort,
      nodePort: integer(field, 'nodePort'),
    };
  });

export const containerPorts = (spec: Cursor): Port[] => containersOf(spec).flatMap((container) => portsOf(container, 'containerPort'));
