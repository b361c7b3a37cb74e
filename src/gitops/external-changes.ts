/** Names the changes to Flux and Argo CD objects whose effect the repository does not show, such as another source revision. */
import { sourcesOf, isApplication } from './deployer-kinds.js';
import { apiGroupOf, type DesiredObject, kindOf, nameOf, namespaceOf } from '../input/read/desired-object.js';
import { changedValues } from './desired/values.js';
import { isEqual, type Json, omit, recordAt } from '../model/values.js';
import { plural } from '../model/list.js';
import { fieldsOf } from './fields.js';

export const isFluxSource = (object: DesiredObject): boolean => apiGroupOf(object) === 'source.toolkit.fluxcd.io';

/** Other values, such as URLs, may hold credentials. */
const REVISION = /(?:^|\.)(?:ref|targetRevision|revision|version)$/;

function externalFields(object: DesiredObject): Map<string, unknown[]> {
  let spec = recordAt(object.value, 'spec');
  // The revision of a chart is its version, which rendering applies.
  if (isApplication(object) && sourcesOf(object).some(({ chart }) => chart !== undefined)) {
    const sources = sourcesOf(object).map((source) => (source.chart === undefined ? source : omit(source, ['targetRevision'])));
    spec = { ...omit(spec, ['source']), sources };
  }
  const fields = fieldsOf(kindOf(object), apiGroupOf(object), spec).filter(
    ({ use }) => use === 'external' || (use === undefined && isFluxSource(object)),
  );
  return new Map([...Map.groupBy(fields, ({ path }) => path)].map(([path, own]) => [path, own.map(({ value }) => value)]));
}

function describe(path: string, before: unknown, after: unknown): string {
  if (!REVISION.test(path)) return `spec.${path}`;
  const changes = changedValues(before, after);
  const shown = (side: 'before' | 'after'): string => changes.flatMap((change) => change[side] ?? []).join(', ') || 'the default';
  return `spec.${path} from ${shown('before')} to ${shown('after')}`;
}

/** A further source of an Application is rendered, or named as not rendered, as that of a new Application is. */
function withoutAddedSources(before: DesiredObject, after: DesiredObject): DesiredObject {
  if (!isApplication(after) || sourcesOf(after).length <= sourcesOf(before).length) return after;
  const identify = ({ chart, path, ref }: Json): string => JSON.stringify([chart, path, ref]);
  const known = sourcesOf(before).map(identify);
  const sources = sourcesOf(after).filter((source) => known.includes(identify(source)));
  return { ...after, value: { ...after.value, spec: { ...recordAt(after.value, 'spec'), sources } } };
}

/** The changed paths below `spec` whose effect the repository does not show. */
export function changedExternalFields(before: DesiredObject, after: DesiredObject): string[] {
  const old = externalFields(before);
  const now = externalFields(withoutAddedSources(before, after));
  return [...new Set([...old.keys(), ...now.keys()])].filter((path) => !isEqual(old.get(path), now.get(path)));
}

/** Why the change of a deployer or a source was not judged, if it was not. */
export function externalChange(before: DesiredObject | undefined, after: DesiredObject | undefined): string | undefined {
  if (!before) return undefined;
  const subject = `${kindOf(before)} ${namespaceOf(before)}/${nameOf(before)}`;
  if (!after) return isFluxSource(before) ? `${subject} is deleted, so whatever is deployed from it is no longer updated` : undefined;
  const [old, now] = [externalFields(before), externalFields(withoutAddedSources(before, after))];
  const [first, ...others] = changedExternalFields(before, after).toSorted((a, b) => Number(REVISION.test(b)) - Number(REVISION.test(a)));
  if (first === undefined) return undefined;
  const more = others.length === 0 ? '' : ` and ${plural(others.length, 'other field')}`;
  return `${subject} changes ${describe(first, old.get(first), now.get(first))}${more}, whose effect the repository does not show`;
}
