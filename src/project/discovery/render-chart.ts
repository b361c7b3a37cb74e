/** Loaded on first use (`tooling/lazy-modules.ts`), since it starts helm or kustomize. */
import '../../plugins/registry/all.js';
import { renderResources } from '../../gitops/render/kustomize.js';
import type { LocalRelease } from '../../input/runbooks/commands/local-charts.js';
import type { Json } from '../../model/values.js';
import type { parseInput } from '../../input/read/parse.js';
import { emptyRecords, type RenderContext, startOf } from '../../gitops/render/context.js';
import { readValues } from '../../gitops/render/helm-values.js';
import { renderRelease } from '../../gitops/render/helm.js';
import { RenderError } from '../../gitops/render/tools.js';
import { InstalledTools } from '../gitops/tools.js';
import { FolderTree } from '../gitops/tree.js';

/** The objects of a release, or of the kustomization in a folder; undefined unless all of them are known. `parse` is passed in to keep the readers out of this chunk. */
export default function renderChart(
  folder: string,
  source: LocalRelease | string,
  kubernetesVersion: string | undefined,
  parse: typeof parseInput,
): Json[] | undefined {
  const context: RenderContext = {
    tree: new FolderTree(folder, [typeof source === 'string' ? source : source.chart], parse),
    tools: new InstalledTools({}),
    kubernetesVersion,
    ...emptyRecords(),
    unapplied: [],
    find: () => [],
    postpones: () => false,
  };
  try {
    if (typeof source === 'string') return kustomized(context, source);
    const { valueFiles, ...release } = source;
    const values = readValues(context, valueFiles);
    const objects = renderRelease(context, { ...release, values, inputs: valueFiles, place: startOf(release.chart) });
    const isEncrypted = valueFiles.some((file) => context.tree.role(file) === 'encrypted');
    // Without a cluster, `lookup` finds nothing, so the templates may take another branch.
    const looksUp = [...context.used].some((file) => /\{\{[^}]*\blookup\b/.test(context.tree.text(file) ?? ''));
    const isComplete = context.gaps.every(({ hasAllObjects }) => hasAllObjects) && !isEncrypted && !looksUp;
    return isComplete ? objects.map(({ value }) => value) : undefined;
  } catch (error) {
    if (error instanceof RenderError) return undefined;
    throw error;
  } finally {
    context.tools.close();
  }
}

function kustomized(context: RenderContext, path: string): Json[] | undefined {
  if (context.tree.kustomizationIn(path) === undefined) return undefined;
  const objects = renderResources(context, { resources: [path], place: startOf(path) });
  return context.gaps.length === 0 ? objects.map(({ value }) => value) : undefined;
}
