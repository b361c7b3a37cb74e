/** Applies a disclosure to the results of `diff` and `lint --gitops`. */
import type { Masker } from '../../model/masked.js';
import type { Bump } from '../bumps/find.js';
import { nodeEffectsOf } from '../bumps/node-effects.js';
import type { RenderedRepository, RepositoryChange } from '../change.js';
import type { ClusterChange } from '../clusters.js';
import { renderedDiff } from '../diff/rendered-diff.js';
import { disclose, type Disclosure, unstoredFiles } from './disclosure.js';
import { mergeOf } from '../merge/merge.js';
import { firstOf } from '../../model/list.js';
import { MERGE_ACTIONS, type MergeEffect } from '../../model/merge.js';
import type { Sources } from '../../report/reporter.js';
import difference from '../../report/schema/difference.json' with { type: 'json' };
import report from '../../report/schema/report.json' with { type: 'json' };
import { mask as blank } from '../../source/secrets/find.js';
import { maskingStrings } from '../../source/secrets/masker.js';

/** How a result is shown to one kind of reader. */
export interface View {
  readonly effects: () => MergeEffect[];
  readonly mask: Masker;
  /** Masks the lines that are quoted of the head. */
  readonly sources: (sources: Sources) => Sources;
  readonly remarks: readonly string[];
}

export interface Views {
  /** For the person who has the files. */
  readonly local: View;
  /** For those who can read only what git stores. Undefined if git stores all that was read. */
  readonly published: View | undefined;
}

/** The numbers of the lines of a file that git does not store. */
function unstoredLines({ tree }: RenderedRepository, file: string): Set<number> {
  const stored = new Set(tree.storedText(file)?.split(/\r?\n/));
  const lines = tree.text(file)!.split(/\r?\n/);
  return new Set(lines.flatMap((line, index) => (stored.has(line) ? [] : index + 1)));
}

/** The effect on each cluster that a merge reaches or may reach, with its rendered diff. */
const mergeEffects = (clusters: readonly ClusterChange[], bumps: readonly Bump[], disclosure: Disclosure): MergeEffect[] =>
  clusters.flatMap((change) => {
    const { cluster, objects, unknown } = mergeOf(change);
    if (objects.length + unknown.length === 0) return [];
    const diff = renderedDiff(change, disclosure);
    return [
      {
        cluster,
        objects: [...nodeEffectsOf(bumps, change), ...objects],
        ...(unknown.length > 0 && { unknown }),
        ...(diff.length > 0 && { diff }),
      },
    ];
  });

function createView(change: RepositoryChange, bumps: readonly Bump[], unstored: readonly string[]): View {
  const disclosure = disclose(change, unstored.length > 0 ? 'unstored' : 'credentials', [report, difference, MERGE_ACTIONS]);
  const mask = maskingStrings(disclosure.maskText);
  const present = unstored.filter((file) => change.head.tree.text(file) !== undefined);
  const hidden = new Map(present.map((file) => [file, unstoredLines(change.head, file)]));
  return {
    mask,
    effects: () => mask(mergeEffects(change.clusters, bumps, disclosure)),
    sources: (sources) => ({
      ...sources,
      line: (file, n) => (hidden.get(file)?.has(n) ? sources.line(file, n)?.replace(/\S.*/, blank) : sources.line(file, n)),
      repairs: (...which) => mask(sources.repairs?.(...which) ?? []),
    }),
    remarks:
      unstored.length > 0
        ? [`The values from ${firstOf(unstored, 3)} are masked, because git does not store them in this repository.`]
        : [],
  };
}

/** Runs kustomize and helm again. */
export function createViews(change: RepositoryChange, bumps: readonly Bump[]): Views {
  const unstored = [...new Set([change.base, change.head].flatMap((side) => unstoredFiles(side, change)))].sort();
  return { local: createView(change, bumps, []), published: unstored.length > 0 ? createView(change, bumps, unstored) : undefined };
}
