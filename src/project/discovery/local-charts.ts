import { dirname, relative, resolve } from 'node:path';
import type { Parsed } from '../../input/read/fragment.js';
import type { ChartRenderer } from '../../input/runbooks/commands/local-charts.js';
import type { Json } from '../../model/values.js';
import { parseInput } from '../../input/read/parse.js';
import { fileView } from './file-view.js';
import { normalizePath } from './files.js';
import renderChart from './render-chart.js';

/** Renders the charts and kustomizations in a plan's repository, offline and once each. An editor gets none, because that writes temporary files. */
export function localRenderers(plan: string): Pick<Parsed, 'renderChart' | 'renderKustomization'> {
  if (fileView()) return {};
  const folder = resolve(dirname(plan));
  const here = process.cwd();
  const inTree = (path: string): string => normalizePath(relative(folder, resolve(here, path))) || '.';
  const results = new Map<string, readonly Json[] | undefined>();
  const ofRelease: ChartRenderer = (release, kubernetesVersion) => {
    const key = JSON.stringify([release, kubernetesVersion]);
    const local = { ...release, chart: inTree(release.chart), valueFiles: release.valueFiles.map(inTree) };
    return results.getOrInsertComputed(key, () => renderChart(folder, local, kubernetesVersion, parseInput));
  };
  return {
    renderChart: ofRelease,
    renderKustomization: (path) => results.getOrInsertComputed(path, () => renderChart(folder, inTree(path), undefined, parseInput)),
  };
}
