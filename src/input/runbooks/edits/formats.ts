/** The syntax of configuration files: from text to named settings, and back in the layout that kubeadm writes. */
import { isRecord, lookUp } from '../../../model/values.js';
import { parseYaml } from '../../../source/yaml/parse.js';

/** Values by name: a flag with its dashes, or the slash-separated path of a field. */
export type Settings = Readonly<Record<string, string>>;

export interface Format {
  /** Undefined if the text is malformed. */
  readonly parse: (text: string) => Settings | undefined;
  readonly render: (settings: Settings) => string;
}

/** Flags that add to their earlier values, which are joined with commas (`kube-apiserver --help`). */
const REPEATABLE =
  /^--(?:service-account-(?:issuer|key-file)|api-audiences|feature-gates|authorization-mode|(?:en|dis)able-admission-plugins)$/;
/** Of those, the flags that take one value each time. */
const REPEATED = /^--service-account-/;

function flagsOf(words: readonly string[]): Settings {
  const flags = new Map<string, string>();
  for (const word of words) {
    const [, name = word, value = 'true'] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    flags.set(name, REPEATABLE.test(name) && flags.has(name) ? `${flags.get(name)},${value}` : value);
  }
  return Object.fromEntries(flags);
}

const wordsOf = (settings: Settings): string[] =>
  Object.entries(settings)
    .filter(([name]) => name.startsWith('--'))
    .flatMap(([name, value]) => (REPEATED.test(name) ? value.split(',') : [value]).map((one) => `${name}=${one}`));

/** The one mapping in a YAML or JSON text. */
export function mappingIn(text: string): Record<string, unknown> | undefined {
  const { documents, problems } = parseYaml('', text);
  const [document] = documents;
  return problems.length === 0 && documents.length === 1 && isRecord(document) ? document : undefined;
}

const entriesOf = (value: unknown, path: string): [string, string][] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]) => entriesOf(inner, path === '' ? key : `${path}/${key}`))
    : [[path, String(value)]];

export const flatten = (value: unknown, path: string): Settings => Object.fromEntries(entriesOf(value, path));

/** The settings whose paths start with `key`, without it. */
const below = (settings: Settings, key: string): Settings =>
  Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) => (name.startsWith(`${key}/`) ? [[name.slice(key.length + 1), value]] : [])),
  );
const keysOf = (settings: Settings): string[] => [...new Set(Object.keys(settings).map((name) => name.split('/')[0]!))];

function yamlLines(settings: Settings): string[] {
  return keysOf(settings).flatMap((key) => {
    const value = lookUp(settings, key);
    if (value !== undefined) return `${key}: ${/^\w[\w./:-]*\w$|^\w$/.test(value) ? value : JSON.stringify(value)}`;
    const inner = yamlLines(below(settings, key));
    if (/^\d+$/.test(key)) return inner.map((line, index) => `${index === 0 ? '-' : ' '} ${line}`);
    return [`${key}:`, ...(inner[0]?.startsWith('- ') ? inner : inner.map((line) => `  ${line}`))];
  });
}

const textOf = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

export const YAML_FILE: Format = {
  parse(text) {
    const mapping = mappingIn(text);
    return mapping && flatten(mapping, '');
  },
  render: (settings) => textOf(yamlLines({ apiVersion: 'unknown', ...settings })),
};

const COMMAND = /^spec\/containers\/0\/(?:command|args)\/\d+$/;

/** Moves the items of a list of flags to settings of their own. */
function withFlags(settings: Settings | undefined, list: RegExp, prefix: string): Settings | undefined {
  if (!settings) return undefined;
  const entries = Object.entries(settings);
  const words = entries.filter(([name]) => list.test(name)).map(([, word]) => (word.startsWith('--') ? word : prefix + word));
  return { ...Object.fromEntries(entries.filter(([name]) => !list.test(name))), ...flagsOf(words) };
}

export const staticPod = (component: string): Format => ({
  parse: (text) => withFlags(YAML_FILE.parse(text), COMMAND, ''),
  render: (settings) =>
    textOf([
      'spec:',
      '  containers:',
      '  - command:',
      ...[component, ...wordsOf(settings)].map((word) => `    - ${/^\S+$/.test(word) ? word : JSON.stringify(word)}`),
      `    name: ${component}`,
    ]),
});

/** k3s and RKE2 pass `kube-apiserver-arg` to the API server (https://docs.k3s.io/cli/server). */
export const DISTRIBUTION_FILE: Format = {
  parse: (text) => withFlags(YAML_FILE.parse(text), /^kube-apiserver-arg\+?(?:\/\d+)?$/, '--'),
  render(settings) {
    const args = wordsOf(settings).map((word) => `  - ${JSON.stringify(word.slice(2))}`);
    return YAML_FILE.render({}) + (args.length > 0 ? textOf(['kube-apiserver-arg:', ...args]) : '');
  },
};

/** Variables that hold the flags of a systemd unit. */
export const environmentFile = (variable: string): Format => ({
  parse(text) {
    const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
    const values = lines.map((line) => /^KUBELET_\w+=(["']?)([^"']*)\1$/.exec(line)?.[2]);
    return values.includes(undefined) ? undefined : flagsOf(values.join(' ').match(/\S+/g) ?? []);
  },
  render: (settings) => `${variable}="${wordsOf(settings).join(' ')}"\n`,
});

/** The values of a ConfigMap are YAML files, except for a Corefile. */
export const CONFIG_MAP: Format = {
  parse(text) {
    const data = mappingIn(text)?.['data'];
    if (!isRecord(data)) return undefined;
    const files = Object.entries(data).map(([key, value]) => entriesOf((key !== 'Corefile' && mappingIn(String(value))) || value, key));
    return Object.fromEntries(files.flat());
  },
  render(settings) {
    const linesOf = (key: string): string[] => settings[key]?.trimEnd().split('\n') ?? yamlLines(below(settings, key));
    const files = keysOf(settings).flatMap((key) => [`  ${key}: |`, ...linesOf(key).map((line) => `    ${line}`)]);
    return textOf([files.length > 0 ? 'data:' : 'data: {}', ...files]);
  },
};
