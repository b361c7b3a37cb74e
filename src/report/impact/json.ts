import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import type { Gap } from '../../kubernetes/dependencies/gaps.js';
import type { ImpactTree } from '../../kubernetes/dependencies/impact.js';
import type { Locate } from '../../source/source.js';
import { escapeJson } from '../../model/escape.js';
import type { Masked } from '../../model/masked.js';

/** What relies on the named object in one cluster. */
export interface ClusterImpact {
  readonly cluster: string;
  readonly trees: readonly Masked<ImpactTree>[];
  readonly gaps: readonly Gap[];
}

function treeJson({ id, edges, share, repeated, dependents }: ImpactTree, locate: Locate): object {
  const evidence = edges.map(({ type, when, basis, via, optional = false, port, problem, fromPods, toPods, place }) => {
    const { file, line, column } = locate(place);
    return { type, when, basis, via, optional, port, problem, pods: fromPods ?? toPods, file, line, column };
  });
  return { id, ...nameOfEntity(id), share, repeated, evidence, dependents: dependents.map((one) => treeJson(one, locate)) };
}

/** The fields are described in docs/reference/dependencies.md. */
export function impactJson(impacts: Masked<readonly ClusterImpact[]>, locate: Locate): string {
  const clusters = impacts.map(({ cluster, trees, gaps }) => ({
    cluster,
    objects: trees.map((tree) => treeJson(tree, locate)),
    unknown: gaps,
  }));
  return `${escapeJson(JSON.stringify({ version: 1, clusters }, undefined, 2))}\n`;
}
