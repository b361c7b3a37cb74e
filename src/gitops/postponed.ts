/** Builds that wait until a change turns out to reach them. */
import { isEqual } from '../model/values.js';
import type { DesiredObject } from '../input/read/desired-object.js';
import type { BuildSources } from './render/build-sources.js';
import type { RenderContext } from './render/context.js';
import type { Tree, TreeReads } from './tree.js';

/** A call of `RenderContext.find`, and its result. */
export interface Lookup {
  readonly kind: string;
  readonly name: string | undefined;
  readonly found: readonly DesiredObject[];
}

/** A deployment that was staged and not rendered, with all that staging depended on. */
export interface Staged extends Pick<RenderContext, 'used' | 'charts' | 'gaps'> {
  /** A digest of all that its result depends on. */
  readonly signature: string;
  readonly sources: BuildSources;
  readonly reads: TreeReads;
  readonly lookups: readonly Lookup[];
}

const isSameObject = (a: DesiredObject, b: DesiredObject | undefined): boolean =>
  b !== undefined && isEqual([a.value, a.place.file, a.inputs], [b.value, b.place.file, b.inputs]);

/** Whether staging the same deployment on another side would give the same result. */
export const isSameOn = ({ reads, lookups }: Staged, tree: Tree, find: RenderContext['find']): boolean =>
  tree.repeats(reads) &&
  lookups.every(({ kind, name, found }) => {
    const now = find(kind, name);
    return now.length === found.length && found.every((object, index) => isSameObject(object, now[index]));
  });

/** Finds the postponed builds of a target that may declare a kind. Each build is searched once for each kind that is asked for. */
export class ProviderIndex {
  private readonly builds = new Map<string, Staged[]>();
  private readonly providers = new Map<string, { readonly found: Staged[]; searched: number }>();

  add(target: string, build: Staged): void {
    this.builds.getOrInsertComputed(target, () => []).push(build);
  }

  of(target: string, kind: string): readonly Staged[] {
    const all = this.builds.get(target) ?? [];
    const index = this.providers.getOrInsertComputed(`${target}\n${kind}`, () => ({ found: [], searched: 0 }));
    index.found.push(...all.slice(index.searched).filter(({ sources }) => sources.declaresKind(kind)));
    index.searched = all.length;
    return index.found;
  }
}
