/**
 * The builds that one CI job leaves to the next. An entry has no credential: it has the position of each in the input of the build, which
 * every reader of the entry must have anyway.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { textsIn } from '../../gitops/desired/values.js';
import { secretScalars } from '../../gitops/diff/secrecy.js';
import { type StagedFiles, textOf } from '../../gitops/render/tools.js';
import { isRecord, type Json } from '../../model/values.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { cacheFolder } from './cache-folder.js';
import { openRenderCache } from './render-cache.js';

export interface SharedBuilds {
  readonly read: (digest: string, files: StagedFiles) => readonly Json[] | undefined;
  readonly write: (digest: string, files: StagedFiles, objects: readonly Json[]) => void;
}

/** Stands for a value, as the type of the value and the positions of its lines. No manifest has a Map. */
type Reference = Map<string, (readonly [start: number, length: number])[]>;

function mapLeaves(value: unknown, map: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, map));
  if (!isRecord(value) || value instanceof Map) return map(value);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapLeaves(item, map)]));
}

/** Undefined if the input does not spell out a credential, because the build derives it. */
export function removeCredentials(objects: readonly Json[], input: string): Json[] | undefined {
  const searched = objects.filter(({ kind }) => kind !== 'CustomResourceDefinition');
  const byPosition = secretScalars(searched, 'none').map(([, value]) => value);
  const byForm = [...textsIn(searched)].filter((text) => withoutSecrets(text) !== text);
  const positions = new Map(
    [...byPosition, ...byForm].map((text) => [text, text.split('\n').map((line) => [input.indexOf(line), line.length] as const)]),
  );
  if ([...positions.values()].flat().some(([start]) => start < 0)) return undefined;
  return mapLeaves(objects, (leaf) => {
    const lines = typeof leaf === 'string' || typeof leaf === 'number' ? positions.get(String(leaf)) : undefined;
    return lines ? new Map([[typeof leaf, lines]]) : leaf;
  }) as Json[];
}

export function restoreCredentials(objects: readonly Json[], input: string): Json[] {
  return mapLeaves(objects, (leaf) => {
    if (!(leaf instanceof Map)) return leaf;
    const [type, lines] = [...(leaf as Reference)][0]!;
    const text = lines.map(([start, length]) => input.slice(start, start + length)).join('\n');
    return type === 'number' ? Number(text) : text;
  }) as Json[];
}

const inputOf = (files: StagedFiles): string => [...files.values()].map(textOf).join('\n');

/** Undefined unless the job has created the folder `builds` in the cache. */
export function openSharedBuilds(): SharedBuilds | undefined {
  const root = cacheFolder();
  if (root === undefined || !existsSync(join(root, 'builds'))) return undefined;
  const cache = openRenderCache('builds');
  return {
    read(digest, files) {
      const objects = cache.read(digest);
      return objects && restoreCredentials(objects, inputOf(files));
    },
    write(digest, files, objects) {
      const stored = removeCredentials(objects, inputOf(files));
      if (stored) cache.write(digest, stored);
    },
  };
}
