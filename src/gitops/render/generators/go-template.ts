/** Evaluates the Go templates of an ApplicationSet with helm, which has the same engine and the same library of functions, Sprig. */
import { type Json, textsAt } from '../../../model/values.js';
import { RenderError, TimedOut, type Tools } from '../tools.js';
import { type Dialect, NotExpanded } from './parameters.js';

export interface Evaluation {
  readonly text: string;
  readonly parameters: Json;
}

const QUOTED = /"(?:\\.|[^"\\])*"|`[^`]*`/.source;
const ACTION = new RegExp(String.raw`\{\{(?!-? ?/\*)(?:${QUOTED}|[^"\x60{}])*\}\}`, 'g');
/** A string, a chain of fields, a variable or a word. */
const TOKEN = new RegExp(String.raw`${QUOTED}|\)?[\w$.]+`, 'g');

/** The functions that only one of helm and Argo CD has, and those whose result varies. */
const FOREIGN =
  /^(?:slugify|include|tpl|required|lookup|getHostByName|\w+Toml|toYamlPretty|fromJsonArray|now|ago|date\w*|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|rand\w+|gen[A-Z]\w+)$/;

/** `normalize` follows `SanitizeName` in argoproj/argo-cd `applicationset/utils/template_functions.go`. */
const HELPERS = `{{ define "normalize" }}{{ regexReplaceAll "[^-a-z0-9.]" (lower .) "-" | trunc 253 | trimAll "-." }}{{ end }}
{{ define "require" }}{{ if kindIs "invalid" . }}{{ fail "<no value>" }}{{ end }}{{ end }}`;

/** JSON escapes the `<no value>` that helm would remove. */
const OUTPUT = `{{- $results := list }}
{{- range mustFromJson .Values.calls }}{{ $results = append $results (include .name .parameters) }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata: { name: results }
results: {{ toJson $results }}
`;

const MISSING = 'uses a parameter that has no value';

function forHelm(text: string, { isStrict }: Dialect): string {
  const translate = (token: string): string => {
    if (FOREIGN.test(token)) throw new NotExpanded(`uses the function ${token}, which is not supported`);
    if (token === 'normalize') return 'include "normalize"';
    return isStrict && /^(?:\$\w*)?\.[A-Za-z_]/.test(token) ? `(first (list ${token} (include "require" ${token})))` : token;
  };
  return text.replace(ACTION, (action) => action.replace(TOKEN, translate));
}

/** Only a syntax error is certain to fail in Argo CD too: helm treats the field of a missing parameter differently. */
function failureOf(error: unknown): unknown {
  if (!(error instanceof RenderError) || error instanceof TimedOut) return error;
  const syntax = /^parse error at \(.*?\): (.*)/.exec(error.message)?.[1];
  if (syntax) return new RenderError(`its Go template is not valid: ${syntax}`);
  return new NotExpanded(/<no value>|nil pointer/.test(error.output) ? MISSING : 'has a Go template that fails with its parameters');
}

/** One run of helm evaluates all templates. Throws a RenderError or NotExpanded. */
export function evaluateGoTemplates(tools: Tools, evaluations: readonly Evaluation[], dialect: Dialect): string[] {
  const helm = tools.find('helm');
  if (helm === undefined) throw new NotExpanded('has a Go template that needs helm');
  const texts = [...new Set(evaluations.map(({ text }) => text))];
  const definitions = texts.map((text, index) => `{{ define "${index}" }}${forHelm(text, dialect)}{{ "" }}{{ end }}`);
  const calls = evaluations.map(({ text, parameters }) => ({ name: String(texts.indexOf(text)), parameters }));
  const files = new Map([
    ['chart/Chart.yaml', JSON.stringify({ apiVersion: 'v2', name: 'set', version: '1.0.0' })],
    ['chart/values.yaml', JSON.stringify({ calls: JSON.stringify(calls) })],
    ['chart/templates/_definitions.tpl', [HELPERS, ...definitions].join('\n')],
    ['chart/templates/output.yaml', OUTPUT],
  ]);
  try {
    const results = textsAt(tools.render(helm, ['template', 'set', './chart'], files)[0], 'results');
    if (results.length !== calls.length || results.some((result) => result.includes('<no value>'))) throw new NotExpanded(MISSING);
    return results;
  } catch (error) {
    throw failureOf(error);
  }
}
