/**
 * Makes a chart render the same bytes on every run, so that what it generates or looks up is no change. The functions that generate
 * are replaced by constants. A checksum then still changes with everything else that it covers.
 */
import { isEqual, isRecord, type Json, omit, recordAt, textAt } from '../../model/values.js';
import { keyOf, kindOf, nameOf } from '../../input/read/desired-object.js';
import { type Replacement, replaceCalls } from './template-calls.js';
import { type StagedFiles, textOf, unlessRefused } from './tools.js';

/** Runs `helm template` on the folder `chart`. */
export type Template = (files: StagedFiles) => readonly Json[];

/** Valid as base64, as a name and as a label value. */
const PLACEHOLDER = 'xxxxxxxx';

const each = (names: string, replacement: Replacement): [string, Replacement][] => names.split(' ').map((name) => [name, replacement]);

/** The functions of Masterminds/sprig (`functions.go`) whose result differs between runs. Their constants depend on the arguments. */
const GENERATORS: ReadonlyMap<string, Replacement> = new Map([
  ...each('randAlphaNum randAlpha randAscii', { name: 'include "premortem.letters"' }),
  ['randNumeric', { name: 'include "premortem.digits"' }],
  ['randBytes', { name: 'include "premortem.letters"', pipe: 'b64enc' }],
  ['randInt', { name: 'min', pipe: 'int' }],
  ['uuidv4', { name: '(print "00000000-0000-4000-8000-000000000000")' }],
  ['now', { name: '(toDate "2006-01-02Z07:00" "2000-01-01Z")' }],
  ['shuffle', { name: 'print' }],
  ['keys', { name: 'keys', pipe: 'sortAlpha' }],
  ...each('bcrypt htpasswd encryptAES genPrivateKey', { name: 'list', pipe: 'toJson | sha256sum' }),
  ...each('genCA genCAWithKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey', {
    name: 'list',
    pipe: `toJson | sha256sum | dict "Key" "${PLACEHOLDER}" "Cert"`,
  }),
]);
const HELPERS = `{{- define "premortem.letters" }}{{ repeat (int .) "x" }}{{ end }}{{ define "premortem.digits" }}{{ repeat (int .) "1" }}{{ end -}}`;
const GENERATOR_NAME = new RegExp(`(?<![\\w.$])(?:${[...GENERATORS.keys()].join('|')})\\b`);
/** In the text of an action: a generator that is left in a string for `tpl`, or a function without a constant form. */
const MAY_VARY = new RegExp(`\\{\\{[^{}]{0,200}(?:${GENERATOR_NAME.source}(?![^{}]*sortAlpha)|[(|\\s](?:values [.$(]|ago\\b))`);
const COMMENT = /\{\{-? ?\/\*[^]*?\*\/|^[ \t]*#.*/gm;

export const isTemplate = (file: string): boolean => /^chart\/(?:charts\/[^/]+\/)*templates\//.test(file);

/** The files with calls replaced and helpers added. They are returned as they are if no template has such a call. */
function withCalls(files: StagedFiles, hint: RegExp, calls: ReadonlyMap<string, Replacement>, name: string, helpers: string): StagedFiles {
  const edited = [...files].flatMap(([file, content]): [string, string][] => {
    const text = isTemplate(file) ? textOf(content) : '';
    const replaced = hint.test(text) ? replaceCalls(text, (called) => calls.get(called)) : text;
    return replaced === text ? [] : [[file, replaced]];
  });
  return edited.length === 0 ? files : new Map([...files, ...edited, [`chart/templates/_premortem-${name}.tpl`, helpers]]);
}

export const withoutGenerators = (files: StagedFiles): StagedFiles => withCalls(files, GENERATOR_NAME, GENERATORS, 'constants', HELPERS);

/** Renders a chart. If it may still generate something, it is rendered twice, and what differs is replaced by a placeholder. */
export function renderConstant(template: Template, files: StagedFiles): readonly Json[] {
  const mayVary = [...files].some(
    ([file, content]) => !/\.md$|\/crds\/|NOTES\.txt$/.test(file) && MAY_VARY.test(textOf(content).replace(COMMENT, '')),
  );
  const first = template(files);
  // The extra file keeps the second result from being taken from the cache.
  return mayVary ? (withoutDifferences(first, template(new Map([...files, ['second-render', '']]))) as Json[]) : first;
}

function withoutDifferences(one: unknown, other: unknown): unknown {
  if (isEqual(one, other)) return one;
  if (Array.isArray(one) && Array.isArray(other)) return one.map((item, index) => withoutDifferences(item, other[index] ?? item));
  if (isRecord(one) && isRecord(other)) {
    const shared = Object.keys(one).filter((key) => Object.hasOwn(other, key));
    return Object.fromEntries(shared.map((key) => [key, withoutDifferences(one[key], other[key])]));
  }
  if (typeof one !== 'string' || typeof other !== 'string') return typeof one === 'number' ? 1 : PLACEHOLDER;
  // The other lines of a configuration file can still be compared.
  const lines = new Set(other.split('\n'));
  return one.replace(/^.+$/gm, (line) => (lines.has(line) ? line : PLACEHOLDER));
}

const LOOKUP = new Map([['lookup', { name: 'list', pipe: 'include "premortem.lookup" | fromJson' }]]);

/** A Secret or ConfigMap as `lookup` would find it after an earlier release, whatever its values were then. */
function asInstalled(value: Json): Json {
  const keys = Object.keys({ ...recordAt(value, 'data'), ...recordAt(value, 'stringData') });
  const content = value.kind === 'Secret' ? btoa(PLACEHOLDER.repeat(4)) : PLACEHOLDER;
  return { ...omit(value, ['stringData']), data: Object.fromEntries(keys.map((key) => [key, content])) };
}

/**
 * `helm template` finds nothing with `lookup`. This renders again with the chart's own Secrets and ConfigMaps installed, so that a value
 * which the chart keeps from the cluster is a constant.
 */
export function withLookups(template: Template, files: StagedFiles, objects: readonly Json[], namespace: string): readonly Json[] {
  const installed = objects
    .filter(({ kind }) => kind === 'Secret' || kind === 'ConfigMap')
    .map((value) => [
      `v1/${kindOf({ value })}/${textAt(value, 'metadata.namespace') ?? namespace}/${nameOf({ value })}`,
      asInstalled(value),
    ]);
  const store = JSON.stringify(JSON.stringify(Object.fromEntries(installed)));
  const helper = `{{- define "premortem.lookup" }}{{ get (fromJson ${store}) (join "/" .) | default dict | toJson }}{{ end -}}`;
  const answering = installed.length === 0 ? files : withCalls(files, /\blookup\b/, LOOKUP, 'lookup', helper);
  const upgraded = answering === files ? undefined : unlessRefused(() => renderConstant(template, answering));
  const byKey = new Map(upgraded?.map((value) => [keyOf({ value }), value]));
  return objects.map((value) => byKey.get(keyOf({ value })) ?? value);
}
