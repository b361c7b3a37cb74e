/** Renders what no Flux or Argo CD object describes. */
import { posix } from 'node:path';
import { type DesiredObject, namespaceOf, withNamespace } from '../../input/read/desired-object.js';
import { textAt } from '../../model/values.js';
import { type Release, type RenderContext, startOf } from './context.js';
import { renderRelease } from './helm.js';
import { readValues } from './helm-values.js';
import { renderResources } from './kustomize.js';
import { chartNamedBy, type Unit } from './units.js';

export function renderUnit(context: RenderContext, { kind, path, file, values }: Unit): DesiredObject[] {
  const place = startOf(file);
  if (kind === 'values') return renderValuesFile(context, file);
  if (kind !== 'chart') return renderResources(context, { resources: [path], place });
  const name = textAt(context.tree.parsed(file).documents[0], 'name') ?? posix.basename(path);
  const inputs = values === undefined ? [] : [values];
  return renderUnnamed(context, { name: name.toLowerCase(), values: readValues(context, inputs), chart: path, place, inputs });
}

function renderValuesFile(context: RenderContext, file: string): DesiredObject[] {
  const chart = { name: chartNamedBy(file)!, repository: undefined, version: undefined };
  return renderUnnamed(context, { name: chart.name, values: readValues(context, [file]), chart, place: startOf(file), inputs: [file] });
}

/** Renders a release whose namespace only the command that installs it knows. */
const renderUnnamed = (context: RenderContext, release: Omit<Release, 'namespace'>): DesiredObject[] =>
  renderRelease(context, { ...release, namespace: 'default' }).map((object) =>
    namespaceOf(object) === 'default' ? withNamespace(object, '') : object,
  );
