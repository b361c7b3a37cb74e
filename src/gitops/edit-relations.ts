/** The builds that an edit makes relevant, beside those that relate to the edited objects themselves. */
import { type DesiredObject, keyOf, namespaceOf } from '../input/read/desired-object.js';
import { nameOfEntity } from '../kubernetes/dependencies/entity.js';
import { isDeployer } from './deployer-kinds.js';
import { isFluxSource } from './external-changes.js';
import { uniqueBy } from '../model/collections.js';
import { changedValues } from './desired/values.js';
import { isDescriptive, ownerOfLabel } from './labels/readers.js';
import { labelsOfObject } from './labels/selectors.js';
import { healthChecksOf } from './references/health-checks.js';
import { factsOf } from './desired/apply.js';
import { aliasOf, linksOf } from './references/links.js';
import { movedWorkloads } from './desired/moved-workloads.js';
import type { Relation } from './object-relations.js';

/** Any object in a namespace shows that the namespace exists. */
function ofMoves(before: readonly DesiredObject[], after: readonly DesiredObject[]): Relation[] {
  const without = (objects: readonly DesiredObject[], others: readonly DesiredObject[]): DesiredObject[] => {
    const keys = new Set(others.map(keyOf));
    return objects.filter((object) => !keys.has(keyOf(object)));
  };
  const moves = movedWorkloads(without(before, after), without(after, before));
  return [...new Set(moves.map(({ now }) => namespaceOf(now)))].map((namespace) => (sources) => sources.mentions(namespace));
}

const FLUX_SOURCE = /source\.toolkit\.fluxcd\.io\/v\d/;

const targetsOf = (objects: readonly DesiredObject[]): Set<string> =>
  new Set(
    objects
      .filter(isDeployer)
      .flatMap((object) => [...linksOf(object), ...healthChecksOf(object)].map(({ to }) => `${keyOf(object)}\n${to}`)),
  );

/** What a deployer begins or ceases to refer to. Its other references are resolved when it is rendered. */
function ofReferences(before: readonly DesiredObject[], after: readonly DesiredObject[], rendered: readonly DesiredObject[]): Relation[] {
  const old = targetsOf(before);
  const now = targetsOf(after);
  const edited = [...old, ...now].filter((reference) => !old.has(reference) || !now.has(reference));
  return [...new Set(edited.map((reference) => reference.split('\n')[1]!))].map((id) => {
    const { kind, name } = nameOfEntity(id);
    // Whether a missing source is reported depends on whether the repository has any.
    if (kind.includes('.source.toolkit.') && !rendered.some(isFluxSource)) return (sources) => sources.matches(FLUX_SOURCE);
    // Other kinds generate Secrets.
    return (sources) => (kind === 'Secret' ? sources.mentions(name) : sources.declares(name, kind.split('.')[0]));
  });
}

const namedBy = (object: DesiredObject): string[] => [
  ...linksOf(object).map(({ to }) => to),
  ...factsOf(object).flatMap(({ objects = [] }) => objects.flatMap(({ references }) => references.map(({ target }) => target))),
];

/** Whether a new reference leads to nothing depends on all that is deployed to the namespace of its target. */
function ofNewTargets(before: readonly DesiredObject[], after: readonly DesiredObject[], rendered: readonly DesiredObject[]): Relation[] {
  const known = new Set([...before.flatMap(namedBy), ...rendered.map(keyOf)]);
  const targets = new Set(after.filter((object) => !isDeployer(object)).flatMap(namedBy));
  return [...targets.difference(known)].map((id) => {
    const { namespace = '', name } = nameOfEntity(id);
    return (sources) =>
      sources.mentions(namespace) || (/^(?:Secret|ConfigMap) /.test(id) ? sources.mentions(name) : sources.declares(name));
  });
}

const ofAliases = (before: readonly DesiredObject[]): Relation[] =>
  before.flatMap((object) => aliasOf(object) ?? []).map((alias) => (sources) => sources.mentions(alias));

/** A selector that can name a label without its value. */
const EXPRESSIONS = /matchExpressions/;

/** What may select or read a label that an object gains, loses or changes. */
function ofLabels(before: readonly DesiredObject[], after: readonly DesiredObject[]): Relation[] {
  const former = new Map(before.map((object) => [keyOf(object), labelsOfObject(object)]));
  const edits = after.flatMap((object) => {
    const old = former.get(keyOf(object));
    return old ? changedValues(old, labelsOfObject(object)) : [];
  });
  return uniqueBy(edits, JSON.stringify).map(({ path: [label = ''], before: old, after: now }): Relation => {
    if (!isDescriptive(label)) return (sources) => sources.mentions(label) || sources.mentions(ownerOfLabel(label));
    const values = [old, now].filter((value) => typeof value === 'string');
    return (sources) => sources.mentions(label) && (sources.matches(EXPRESSIONS) || values.some((value) => sources.mentions(value)));
  });
}

/** Takes the versions of the objects that differ between the sides, and all that is rendered of the head. */
export function relationsOfEdits(
  before: readonly DesiredObject[],
  after: readonly DesiredObject[],
  rendered: readonly DesiredObject[],
): Relation[] {
  return [
    ...ofMoves(before, after),
    ...ofReferences(before, after, rendered),
    ...ofNewTargets(before, after, rendered),
    ...ofAliases(before),
    ...ofLabels(before, after),
  ];
}
