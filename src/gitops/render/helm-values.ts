/** Reads chart values as Helm does. */
import { uniqueBy } from '../../model/collections.js';
import { asYaml11 } from '../../source/yaml/yaml-1-1.js';
import { mergeValues, setValue } from '../desired/values.js';
import { type Json, recordOf } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseYaml } from '../../source/yaml/parse.js';
import type { Parameter, RenderContext } from './context.js';
import { requireFile } from './kustomize-stage.js';
import { RenderError } from './tools.js';
import { memoize } from '../../model/memoize.js';

function valuesIn(name: string, { documents, problems, source }: Parsed | ReturnType<typeof parseYaml>): Json {
  if (problems[0] && documents.length === 0 && /^\s*[^\s#-]/m.test(source.text)) throw new RenderError(`${name}: ${problems[0].message}`);
  return documents.map((document, index) => recordOf(asYaml11(document, `/${index}`, source))).reduce(mergeValues, {});
}

const valuesOfFile = memoize((parsed: Parsed): Json => valuesIn(parsed.file, parsed));

/** Merges values files in order. Throws a RenderError. */
export function readValues(context: RenderContext, files: readonly string[]): Json {
  const read = (file: string): Json => {
    requireFile(context, file);
    return context.tree.role(file) === 'encrypted' ? {} : valuesOfFile(context.tree.parsed(file));
  };
  return files.length === 1 ? read(files[0]!) : files.map(read).reduce(mergeValues, {});
}

/** Reads values that an object holds as text. Throws a RenderError. */
export const parseValues = (text: string | undefined): Json => (text === undefined ? {} : valuesIn('values', parseYaml('values', text)));

/** `typedVal` in helm/helm `pkg/strvals/parser.go`. */
function typed(text: string): unknown {
  if (/^(?:true|false|null)$/i.test(text)) return JSON.parse(text.toLowerCase());
  return /^(?:0|[-+]\d{1,15}|[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
}

function parameterValue({ flag, value }: Parameter): unknown {
  if (flag === 'set-literal') return value;
  const scalar = (text: string): unknown => {
    const unescaped = text.replace(/\\(.)/gs, '$1');
    return flag === 'set' ? typed(unescaped) : unescaped;
  };
  if (!/^\{.*\}$/s.test(value)) return scalar(value);
  return value
    .slice(1, -1)
    .split(/(?<!\\),/)
    .map(scalar);
}

/** The values after `--set` and its variants. */
export const withParameters = (values: Json, parameters: readonly Parameter[]): Json =>
  parameters.reduce((all, parameter) => setValue(all, parameter.path, parameterValue(parameter)), values);

/** A values file holds every number as a float, while `--set` gives an integer, and templates can tell them apart. */
export const integerFlags = (parameters: readonly Parameter[]): string[] =>
  uniqueBy(parameters, (parameter) => parameter.path)
    .filter((parameter) => typeof parameterValue(parameter) === 'number')
    .map(({ path, value }) => `--set=${path}=${value}`);
