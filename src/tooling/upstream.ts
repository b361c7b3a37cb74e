/** Reads version facts from the text of an upstream checkout. Nothing in it is built or run. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { recordOf, recordsOf, stringOf } from '../model/values.js';
import { resourceOf } from '../input/read/kubectl/api-uses.js';
import { parseYaml } from '../source/yaml/parse.js';

export interface UpstreamApi {
  /** group/version/resource. */
  readonly name: string;
  /** The minor that its APILifecycleRemoved names, if it has one. */
  readonly removedIn: string | undefined;
}

export interface UpstreamGate {
  readonly name: string;
  /** The minor from which it is locked, and the value. */
  readonly lock: { readonly in: string; readonly value: boolean } | undefined;
}

const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

const foldersIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

/** The resources of one API version. A type is a resource if a client is generated for it. */
function apisIn(folder: string, version: string): UpstreamApi[] {
  const group = /^const GroupName = "(.+)"/m.exec(textOf(join(folder, 'register.go')))?.[1];
  if (group === undefined) return [];
  const files = readdirSync(folder).filter((name) => /^types.*\.go$/.test(name) && !name.includes('swagger'));
  const types = files.map((name) => textOf(join(folder, name))).join('\n');
  const lifecycle = textOf(join(folder, 'zz_generated.prerelease-lifecycle.go'));
  const removals = [...lifecycle.matchAll(/^func \(in \*(\w+)\) APILifecycleRemoved\(\).*\n\s*return (\d+), (\d+)/gm)];
  const removedIn = new Map(removals.map(([, kind, major, minor]) => [kind, `${major}.${minor}`]));
  return [...types.matchAll(/^\/\/ \+genclient$[^]*?^type (\w+) struct/gm)].map(([, kind]) => ({
    name: `${group}/${version}/${resourceOf(kind!)}`,
    removedIn: removedIn.get(kind),
  }));
}

/** The resources of a checkout of kubernetes/api or kubernetes/kubernetes, without the core group. */
export function upstreamApis(checkout: string): UpstreamApi[] {
  const staging = join(checkout, 'staging/src/k8s.io/api');
  const top = existsSync(staging) ? staging : checkout;
  return foldersIn(top)
    .flatMap((group) => foldersIn(join(top, group)).flatMap((version) => apisIn(join(top, group, version), version)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

export const GATE_LIST = 'test/compatibility_lifecycle/reference/versioned_feature_list.yaml';

/** The feature gates of a checkout of kubernetes/kubernetes. Undefined if it has no list of them. */
export function upstreamGates(checkout: string): UpstreamGate[] | undefined {
  const text = textOf(join(checkout, GATE_LIST));
  if (text === '') return undefined;
  const { documents, problems } = parseYaml(GATE_LIST, text);
  if (problems[0]) throw new Error(`${join(checkout, GATE_LIST)}: ${problems[0].message}`);
  return recordsOf(documents[0]).map(({ name, versionedSpecs }) => {
    const specs = recordsOf(versionedSpecs);
    const first = specs[specs.findLastIndex(({ lockToDefault }) => lockToDefault !== true) + 1];
    return { name: stringOf(name), lock: first && { in: stringOf(first['version']), value: recordOf(specs.at(-1))['default'] === true } };
  });
}
