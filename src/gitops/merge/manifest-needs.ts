/** Edges that only whole manifests show, because the dependency graph keeps no values: keys, ports and fields of custom resources. */
import type { Edge, EntityId } from '../../model/edge.js';
import { entityId, nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { generatedSecretsOf } from '../../kubernetes/linked-kinds.js';
import { edgesOf } from '../../kubernetes/dependencies/graph.js';
import { placeBelow } from '../../model/cluster-object.js';
import { memoize } from '../../model/memoize.js';
import { token, tokens } from '../../model/place.js';
import { apiGroupOf, type DesiredObject, keyOf, kindOf, namespaceOf } from '../../input/read/desired-object.js';
import { isPodAutoscaler, scaleTargetOf } from '../desired/replicas.js';
import { changedValues } from '../desired/values.js';
import { isEqual, listAt, recordAt, textAt, valueAt, valueAtKeys } from '../../model/values.js';
import { type MergeSide, shortName } from './sides.js';

/** An edge, or one to a part of its target, such as a key. */
export interface Need extends Edge {
  readonly part?: string;
  /** What happens if it is not met, as a clause about `from`. */
  readonly consequence?: string;
  /** How something outside the input may meet it, as a clause. Its failure is then only a doubt. */
  readonly unless?: string;
}

const STATED = { type: 'reference', basis: 'stated' } as const;

export const placeIn = ({ place }: DesiredObject, path: readonly (string | number)[]): Need['place'] => ({
  file: place.file,
  pointer: `${place.pointer}/${path.map(token).join('/')}`,
});

/** `before` tells what worked before the change, where a manifest alone does not show what is needed. */
export const manifestNeeds = (side: MergeSide, before: MergeSide): Need[] => [
  ...keyNeeds(side),
  ...targetPortNeeds(side, before),
  ...versionNeeds(side, before),
  ...[...side.objects.values()].flatMap((object) => [...namedNeeds(object, before), ...scaleNeeds(object)]),
];

/** The keys of the ConfigMap or Secret with this id. Undefined if a controller or another manager may add others. */
export function keysOf(id: EntityId, { providers }: MergeSide): readonly string[] | undefined {
  const object = providers.get(id)?.object;
  if (!object) return undefined;
  const kind = kindOf(object);
  if (kind !== 'ConfigMap' && kind !== 'Secret')
    return generatedSecretsOf(object.value)?.find(({ name }) => name === nameOfEntity(id).name)?.keys;
  const keys = ['data', 'binaryData', 'stringData'].flatMap((path) => Object.keys(recordAt(object.value, path)));
  return keys.length > 0 || kind === 'ConfigMap' ? keys : undefined;
}

function keyNeeds(side: MergeSide): Need[] {
  const { inventory, providers } = side;
  return [...(inventory?.objects?.values() ?? [])].flatMap((user) =>
    user.references.flatMap(({ target, key, pointer, via, optional, type }) => {
      const keys = type === 'reference' && !optional ? keysOf(target, side) : undefined;
      if (!keys) return [];
      const holder = valueAtKeys(providers.get(user.id)?.object.value, tokens(pointer).slice(0, -1));
      const wanted = key === undefined ? listAt(holder, 'items').flatMap((item) => textAt(item, 'key') ?? []) : [key];
      return wanted.map((part): Need => {
        const need = { from: user.id, to: target, ...STATED, when: 'start', via, part, place: placeBelow(user, pointer) } as const;
        return keys.includes(part) ? need : { ...need, problem: `${target} has no key ${part}` };
      });
    }),
  );
}

/** A container may listen on a port that it does not declare, so only one that it declared before is missed. */
function targetPortNeeds({ inventory }: MergeSide, before: MergeSide): Need[] {
  if (!inventory) return [];
  const selections = edgesOf(inventory, 'selection').filter(({ type, port }) => type === 'selection' && port === undefined);
  return selections.flatMap((edge) => {
    const [old, now] = [before.inventory, inventory].map((one) => one?.objects?.get(edge.to)?.ports?.map(({ port }) => port) ?? []);
    const served = before.inventory?.objects?.get(edge.from)?.ports ?? [];
    return (inventory.objects?.get(edge.from)?.ports ?? []).flatMap(({ port, targetPort = port }): Need[] => {
      const previous = served.find((one) => one.port === port);
      const oldTarget = previous && (previous.targetPort ?? previous.port);
      if (typeof targetPort !== 'number' || oldTarget === undefined || (typeof oldTarget === 'number' && !old!.includes(oldTarget)))
        return [];
      const need = { ...edge, basis: 'inferred', via: `targetPort of port ${port}`, port: targetPort, anyOf: `port ${port}` } as const;
      return [
        now!.length === 0 || now!.includes(targetPort) ? need : { ...need, problem: `${edge.to} declares no container port ${targetPort}` },
      ];
    });
  });
}

/** A custom resource can be applied only in a version that its definition serves. */
function versionNeeds({ objects }: MergeSide, before: MergeSide): Need[] {
  const declared = [...objects.values()].filter((object) => kindOf(object) === 'CustomResourceDefinition');
  const definitions = declared.map((one) => (one.delivery.update === 'never' && before.objects.get(keyOf(one))) || one);
  if (definitions.length === 0) return [];
  const byKind = new Map(definitions.map((one) => [`${textAt(one.value, 'spec.group')} ${textAt(one.value, 'spec.names.kind')}`, one]));
  return [...objects].flatMap(([from, object]): Need[] => {
    const definition = byKind.get(`${apiGroupOf(object)} ${kindOf(object)}`);
    const versions = listAt(definition?.value, 'spec.versions');
    if (!definition || versions.length === 0) return [];
    const [to, part] = [keyOf(definition), textAt(object.value, 'apiVersion')?.split('/')[1] ?? ''];
    const need = { from, to, ...STATED, when: 'request', via: 'apiVersion', part, place: placeIn(object, ['apiVersion']) } as const;
    const isServed = versions.some((version) => textAt(version, 'name') === part && valueAt(version, 'served') !== false);
    const cause = isEqual(definition.value, objects.get(to)?.value) ? '' : ', because its deployer does not update it';
    return [isServed ? need : { ...need, problem: `${to} does not serve the version ${part}${cause}` }];
  });
}

function scaleNeeds(object: DesiredObject): Need[] {
  if (!isPodAutoscaler(object)) return [];
  const place = placeIn(object, ['spec', 'scaleTargetRef']);
  return [
    { from: keyOf(object), to: scaleTargetOf(object), type: 'reference', basis: 'inferred', when: 'run', via: 'scaleTargetRef', place },
  ];
}

/** How fields that name an object are commonly called, in chart values and custom resources. */
const NAMING_FIELDS: readonly (readonly [kind: string, pattern: RegExp])[] = [
  ['Secret', /secret(?:Name|(?:Key)?Ref|s)?(?:\.\d+)?(?:\.name)?$/i],
  ['ConfigMap', /configMap(?:Name|(?:Key)?Ref|s)?(?:\.\d+)?(?:\.name)?$/i],
  ['PersistentVolumeClaim', /claim(?:Name)?$/i],
];

/** An unchanged manifest has the same value on both sides, so it is searched once. */
const namingFieldsOf = memoize(({ spec }: DesiredObject['value']) =>
  changedValues(undefined, spec).flatMap(({ path, after }) => {
    const kind = typeof after === 'string' && NAMING_FIELDS.find(([, pattern]) => pattern.test(path.slice(-3).join('.')))?.[0];
    return kind ? [{ path, kind, name: after }] : [];
  }),
);

/** A value of a custom resource that equals the name of an object which was declared in its namespace. */
function namedNeeds(object: DesiredObject, { providers }: MergeSide): Need[] {
  const from = keyOf(object);
  if (shortName(from) === from || kindOf(object) === 'CustomResourceDefinition') return [];
  const namespace =
    textAt(object.value, 'spec.targetNamespace') ?? textAt(object.value, 'spec.destination.namespace') ?? namespaceOf(object);
  return namingFieldsOf(object.value).flatMap(({ path, kind, name }): Need[] => {
    const to = entityId(kind, namespace, name);
    if ((providers.get(to)?.key ?? from) === from) return [];
    const via = ['spec', ...path].join('.');
    return [{ from, to, type: 'reference', basis: 'inferred', when: 'run', via, place: placeIn(object, ['spec', ...path]) }];
  });
}
