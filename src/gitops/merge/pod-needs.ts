/** The names in a pod spec that refer to another part of the same pod, or to a file of one of its volumes. */
import { type DesiredObject, keyOf, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import { listAt, textAt, valueAt, valuesAt } from '../../model/values.js';
import { type Entry, entriesAt, podEntryOf } from '../references/links.js';
import { keysOf, type Need, placeIn } from './manifest-needs.js';
import type { MergeSide } from './sides.js';

/** A name that is looked up. `problem` is set if it is not found. */
interface Lookup extends Pick<Need, 'via' | 'basis' | 'consequence'> {
  readonly name: string;
  readonly at: Entry;
  readonly problem: string | undefined;
}

const containersOf = (pod: Entry): Entry[] => [...entriesAt(pod, 'initContainers'), ...entriesAt(pod, 'containers')];
const namesOf = (entries: readonly Entry[]): unknown[] => entries.map(({ value }) => textAt(value, 'name'));

function lookUps(holder: Entry, path: string, names: readonly unknown[], missing: string): Lookup[] {
  return entriesAt(holder, path).flatMap((at) => {
    const name = at.value;
    if (typeof name !== 'string' || /^\d*$|\$/.test(name)) return [];
    return { name, at, via: path, basis: 'stated', problem: names.includes(name) ? undefined : `${missing} ${name}` };
  });
}

function localNames(object: DesiredObject, pod: Entry): Lookup[] {
  const containers = containersOf(pod);
  const volumes = [...valuesAt(pod.value, 'volumes.name'), ...valuesAt(object.value, 'spec.volumeClaimTemplates.metadata.name')];
  const ofContainer = (holder: Entry, path: string): Lookup[] =>
    lookUps(holder, `${path}.resourceFieldRef.containerName`, namesOf(containers), 'the pod has no container');
  return [
    ...['volumes.downwardAPI.items', 'volumes.projected.sources.downwardAPI.items'].flatMap((path) => ofContainer(pod, path)),
    ...containers.flatMap((container) => {
      const ports = valuesAt(container.value, 'ports.name');
      const noPort = `container ${textAt(container.value, 'name')} has no port named`;
      return [
        ...ofContainer(container, 'env.valueFrom'),
        ...['volumeDevices.name', 'env.valueFrom.fileKeyRef.volumeName'].flatMap((path) =>
          lookUps(container, path, volumes, 'the pod has no volume'),
        ),
        ...lookUps(container, 'resources.claims.name', valuesAt(pod.value, 'resourceClaims.name'), 'the pod has no resource claim'),
        ...lookUps(container, 'lifecycle.postStart.httpGet.port', ports, noPort),
        ...lookUps(container, 'lifecycle.preStop.httpGet.port', ports, noPort).map(
          (one): Lookup => ({ ...one, basis: 'inferred', consequence: 'the hook fails' }),
        ),
      ];
    }),
  ];
}

interface VolumeFiles {
  readonly paths: readonly string[];
  /** Begins a sentence that ends with a path. */
  readonly missing: string;
}

/** The files of a volume of ConfigMaps and Secrets. Undefined for any other volume, and if a source is not known. */
function filesOf(volume: unknown, namespace: string, side: MergeSide): VolumeFiles | undefined {
  const sources = valueAt(volume, 'projected') ? listAt(volume, 'projected.sources') : [volume];
  const parts = sources.map((source): VolumeFiles | undefined => {
    const [kind, own] = valueAt(source, 'configMap') ? ['ConfigMap', valueAt(source, 'configMap')] : ['Secret', valueAt(source, 'secret')];
    const name = textAt(own, 'name') ?? textAt(own, 'secretName');
    if (name === undefined || valueAt(own, 'optional') === true) return undefined;
    const paths = listAt(own, 'items').flatMap((item) => textAt(item, 'path') ?? []);
    if (paths.length > 0) return { paths, missing: `volume ${textAt(volume, 'name')} has no item with the path` };
    const key = objectKey(kind, namespace, name);
    const keys = keysOf(key, side);
    return keys && { paths: keys, missing: `${key} has no key` };
  });
  if (!parts.every((part) => part !== undefined)) return undefined;
  return parts.length === 1
    ? parts[0]
    : { paths: parts.flatMap(({ paths }) => paths), missing: `volume ${textAt(volume, 'name')} has no file` };
}

/** The kubelet creates a folder for a `subPath` that does not exist: `makeMounts` in kubernetes `pkg/kubelet/kubelet_pods.go`. */
function subPaths(object: DesiredObject, pod: Entry, side: MergeSide): Lookup[] {
  const volumes = listAt(pod.value, 'volumes');
  return containersOf(pod).flatMap((container) =>
    entriesAt(container, 'volumeMounts').flatMap((mount): Lookup[] => {
      const [at] = entriesAt(mount, 'subPath');
      const name = textAt(mount.value, 'subPath')?.replace(/^\.(?:\/|$)|\/$/g, '');
      if (!at || !name || name.includes('$') || name.startsWith('..')) return [];
      const volume = volumes.find((one) => textAt(one, 'name') === textAt(mount.value, 'name'));
      const files = filesOf(volume, namespaceOf(object), side);
      if (!files) return [];
      const exists = files.paths.some((path) => `${path}/`.startsWith(`${name}/`) || path.includes('$'));
      const via = `subPath of ${textAt(mount.value, 'mountPath')}`;
      const consequence = 'new pods get an empty folder in place of the file';
      return [{ name, at, via, basis: 'stated', consequence, problem: exists ? undefined : `${files.missing} ${name}` }];
    }),
  );
}

/** `$(NAME)` stays as it is if the variable is not defined. That is also how a shell runs a command, so only a former variable is missed. */
function variables(pod: Entry, oldPod: Entry | undefined): Lookup[] {
  return containersOf(pod).flatMap((container) => {
    if (listAt(container.value, 'envFrom').length > 0) return [];
    const own = textAt(container.value, 'name');
    const old = oldPod && containersOf(oldPod).find(({ value }) => textAt(value, 'name') === own);
    const defined = valuesAt(container.value, 'env.name');
    const known = [...defined, ...valuesAt(old?.value, 'env.name')];
    const texts = ['command', 'args', 'env.value'].flatMap((path) => entriesAt(container, path));
    return texts.flatMap((at) =>
      [...String(at.value).matchAll(/(?<!\$)\$\(([\w.-]+)\)/g)].flatMap(([, name = '']): Lookup[] => {
        if (!known.includes(name)) return [];
        const problem = defined.includes(name) ? undefined : `container ${own} has no variable ${name}`;
        return [{ name, at, via: `$(${name})`, basis: 'inferred', consequence: 'the reference is not expanded', problem }];
      }),
    );
  });
}

export function podNeeds(side: MergeSide, before: MergeSide): Need[] {
  return [...side.objects].flatMap(([id, object]) => {
    const pod = object.partial ? undefined : podEntryOf(object);
    if (!pod) return [];
    const old = before.objects.get(keyOf(object));
    const lookups = [...localNames(object, pod), ...subPaths(object, pod, side), ...variables(pod, old && podEntryOf(old))];
    return lookups.map(({ name, at, problem, ...rest }): Need => {
      const place = placeIn(object, at.keys);
      return { from: id, to: id, type: 'reference', when: 'start', part: name, place, ...rest, ...(problem && { problem }) };
    });
  });
}
