/** The values files beside a chart, and the environments that they stand for. */
import { posix } from 'node:path';
import { type Json, recordOf, valueAtKeys } from '../model/values.js';
import { leavesOf, type Path } from './overrides/value-paths.js';
import type { Unit } from './render/units.js';
import { joinPath, type Tree } from './tree.js';

type Variant = Unit & { readonly values: string };

const SAMPLE_NAME = /^(?:example|sample|schema)s?$/;
const LAYER_NAME = /^(?:_?base|common|shared|all|default|global)s?$/;

/** The NAME of `values-NAME.yaml`, `NAME-values.yaml` or `values/NAME.yaml`. */
export function valuesName({ kind, file, values = kind === 'values' ? file : '' }: Unit): string | undefined {
  const [, before, after] = /(?:^|\/)(?:([^/]+)[-._]values|values[-._/]([^/]+))\.ya?ml$/.exec(values) ?? [];
  return before ?? after;
}

export const variantsOf = (charts: readonly Unit[], files: readonly string[]): Variant[] =>
  charts.flatMap((chart) =>
    files
      .filter((file) => [chart.path, joinPath(chart.path, 'values')].includes(posix.dirname(file)))
      .map((values) => ({ ...chart, values })),
  );

/**
 * The variants that are installed by themselves. A file with the name of a shared layer is an environment too, if the file gives that name
 * under a key where another environment gives its own.
 */
export function selectEnvironments(tree: Tree, variants: readonly Variant[]): Variant[] {
  const named = variants.filter((unit) => valuesName(unit) !== undefined && !SAMPLE_NAME.test(valuesName(unit)!));
  const certain = named.filter((unit) => !LAYER_NAME.test(valuesName(unit)!));
  const keys = findNameKeys(tree, certain).map(String);
  return named.filter((unit) => certain.includes(unit) || findNameKeys(tree, [unit]).some((path) => keys.includes(String(path))));
}

/** Whether a chart's defaults leave a key empty under which all of its environments give their names. Such defaults describe no cluster. */
export function needsEnvironment(tree: Tree, chart: Unit, files: readonly string[]): boolean {
  const environments = chart.kind === 'chart' ? selectEnvironments(tree, variantsOf([chart], files)) : [];
  return findNameKeys(tree, environments).some(
    (path) =>
      environments.length > 1 &&
      !valueAtKeys(readValues(tree, joinPath(chart.path, 'values.yaml')), path) &&
      environments.every(({ values }) => valueAtKeys(readValues(tree, values), path)),
  );
}

const readValues = (tree: Tree, file: string): Json => recordOf(tree.parsed(file).documents[0]);

/** The keys whose value is the NAME of the values file that sets them. */
const findNameKeys = (tree: Tree, variants: readonly Variant[]): Path[] =>
  variants.flatMap((unit) => {
    const values = readValues(tree, unit.values);
    return leavesOf(values).filter((path) => valueAtKeys(values, path) === valuesName(unit));
  });
