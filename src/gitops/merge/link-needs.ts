/** The needs that the tables of references and the health checks of Flux give. */
import { apiGroupOf, type DesiredObject, keyOf, kindOf, nameOf } from '../../input/read/desired-object.js';
import { textAt } from '../../model/values.js';
import { type HealthCheck, healthChecksOf } from '../references/health-checks.js';
import { changedValues } from '../desired/values.js';
import { aliasOf, linksOf, podEntryOf } from '../references/links.js';
import { BUILT_IN_KINDS } from '../validation/schema.js';
import { keysOf, type Need, placeIn } from './manifest-needs.js';
import { type MergeSide, shortName } from './sides.js';

export const HEALTH_CHECKS = 'healthChecks';

function needsOfLinks(object: DesiredObject, side: MergeSide): Need[] {
  return linksOf(object).flatMap(({ link, to, key, keys }): Need[] => {
    const when = link.isWeak ? 'run' : podEntryOf(object) ? 'start' : 'request';
    const via = link.path.replace(/\.(?:name|secretName|configMapName)$/, '');
    const basis = link.isWeak ? 'inferred' : 'stated';
    const need: Need = { from: keyOf(object), to, type: 'reference', basis, when, via, place: placeIn(object, keys) };
    const known = key === undefined || key.includes('${') ? undefined : keysOf(to, side);
    if (!known) return [need];
    return [need, { ...need, part: key!, ...(!known.includes(key!) && { problem: `${to} has no key ${key}` }) }];
  });
}

/** Undefined if neither Kubernetes, Flux nor the repository defines the kind. */
function isNamespaced(check: HealthCheck, objects: readonly DesiredObject[]): boolean | undefined {
  const group = apiGroupOf(check);
  if (group.endsWith('.toolkit.fluxcd.io')) return true;
  const defines = ({ value }: DesiredObject): boolean =>
    textAt(value, 'spec.group') === group && textAt(value, 'spec.names.kind') === kindOf(check);
  const definition = objects.find((object) => kindOf(object) === 'CustomResourceDefinition' && defines(object));
  if (definition) return textAt(definition.value, 'spec.scope') === 'Namespaced';
  return BUILT_IN_KINDS[`${String(check.value.apiVersion)} ${kindOf(check)}`]?.namespaced;
}

/** The schemas have all kinds of `apps`, which is the default of a check, but not all of the core group. */
function hasWrongGroup(check: HealthCheck): boolean {
  const isOfApps = `apps/v1 ${kindOf(check)}` in BUILT_IN_KINDS;
  const group = apiGroupOf(check);
  return group === 'apps' ? !isOfApps : isOfApps && (group === '' || group === 'batch');
}

function needOfCheck(object: DesiredObject, check: HealthCheck, side: MergeSide, before: MergeSide): Need {
  const from = keyOf(object);
  const place = placeIn(object, check.keys);
  const consequence = 'it never becomes Ready';
  const need: Need = { from, to: check.to, type: 'reference', basis: 'stated', when: 'run', via: HEALTH_CHECKS, place, consequence };
  const hasNamespace = textAt(check.value, 'metadata.namespace') !== undefined;
  if (hasWrongGroup(check))
    return { ...need, part: 'apiVersion', problem: `the API ${String(check.value.apiVersion)} has no kind ${kindOf(check)}` };
  if (hasNamespace && side.objects.has(check.to)) return need;
  const objects = [...side.objects.values(), ...before.objects.values()];
  const needsNamespace = isNamespaced(check, objects);
  if (needsNamespace && !hasNamespace)
    return {
      ...need,
      part: 'namespace',
      problem: `${shortName(check.to).split(' ')[0]} ${nameOf(check)} is not found without a namespace`,
    };
  // kustomize gives a namespace to every kind that it does not know, and an Argo Rollout has the key of a Deployment.
  const isNamed = (other: DesiredObject): boolean =>
    kindOf(other) === kindOf(check) &&
    apiGroupOf(other) === apiGroupOf(check) &&
    nameOf(other) === nameOf(check) &&
    (!hasNamespace || needsNamespace === false || textAt(other.value, 'metadata.namespace') === textAt(check.value, 'metadata.namespace'));
  const named = objects.find(isNamed);
  return named ? { ...need, to: keyOf(named) } : need;
}

/** The texts that name a removed object by its alias. Any text may have one, so only an annotation or a `name` is known to be a reference. */
function aliasNeeds(side: MergeSide, before: MergeSide): Need[] {
  const removed = [...before.objects].flatMap(([to, object]) => {
    const alias = side.objects.has(to) ? undefined : aliasOf(object);
    return alias === undefined ? [] : { to, alias };
  });
  if (removed.length === 0) return [];
  const kept = new Set([...side.objects.values()].map(aliasOf));
  const lost = removed.filter(({ alias }) => !kept.has(alias));
  return [...side.objects].flatMap(([from, object]) =>
    changedValues(undefined, object.value).flatMap(({ path, after }) => {
      const words = typeof after === 'string' && after.includes('@') ? after.split(/[^\w.@-]+/) : [];
      const via = path.at(-1)!;
      const basis = path[1] === 'annotations' || via === 'name' ? 'stated' : 'inferred';
      const named = lost.filter(({ alias }) => words.includes(alias));
      return named.map(({ to }): Need => ({ from, to, type: 'reference', basis, when: 'request', via, place: placeIn(object, path) }));
    }),
  );
}

export const linkNeeds = (side: MergeSide, before: MergeSide): Need[] => [
  ...[...side.objects.values()].flatMap((object) => [
    ...needsOfLinks(object, side),
    ...healthChecksOf(object).map((check) => needOfCheck(object, check, side, before)),
  ]),
  ...aliasNeeds(side, before),
];
