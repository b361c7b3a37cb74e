/** Kustomizations and HelmReleases that wait for each other. */
import { problem } from '../../input/read/explain/problem.js';
import { uniqueBy } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { valueAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import type { ClusterChange } from '../clusters.js';
import { FLUX_KUSTOMIZATION } from '../references/flux.js';
import { linksOf, type ResolvedLink } from '../references/links.js';
import { placeIn } from './manifest-needs.js';
import { sourceOf } from './missing-paths.js';
import { shortName } from './sides.js';

type Objects = ClusterChange['head'];

/** An entry with `readyExpr` replaces the built-in test of readiness. */
function dependenciesOf(objects: Objects, key: string): ResolvedLink[] {
  const object = objects.get(key);
  const isBuiltIn = ({ keys }: ResolvedLink): boolean => valueAt(object?.value, `spec.dependsOn[${keys[2]}].readyExpr`) === undefined;
  return object ? linksOf(object).filter((one) => one.link.path === 'dependsOn.name' && isBuiltIn(one)) : [];
}

/** The shortest chain of dependencies, with both ends. */
function chainBetween(objects: Objects, start: string, end: string): string[] | undefined {
  const chains = new Map([[start, [start]]]);
  for (const [key, chain] of chains) {
    if (key === end) return chain;
    for (const { to } of dependenciesOf(objects, key)) if (!chains.has(to)) chains.set(to, [...chain, to]);
  }
  return undefined;
}

/**
 * Kustomizations of one source wait for the same revision (`checkDependencies` in fluxcd/kustomize-controller), so they stop at once.
 * Others go on while one of them is still Ready.
 */
export function dependencyCycles({ base, head, changed }: ClusterChange): Finding[] {
  const cycles = changed.flatMap((key) =>
    dependenciesOf(head, key).flatMap(({ to, keys }) => {
      const isOld = dependenciesOf(base, key).some((old) => old.to === to);
      const chain = isOld ? undefined : chainBetween(head, to, key);
      return chain ? { key, keys, chain, members: chain.toSorted() } : [];
    }),
  );
  return uniqueBy(cycles, ({ members }) => members.join()).map(({ key, keys, chain, members }) => {
    const isCertain = key.startsWith(FLUX_KUSTOMIZATION) && new Set(chain.map((one) => sourceOf(head.get(one)!))).size === 1;
    const path = chain.map(shortName).join(', which depends on ');
    const text = `${shortName(key)} depends on ${path}: Flux ${isCertain ? 'applies none of them' : 'may apply none of them'}`;
    const message = identified(text, 'gitops/dependency-cycle', ...members);
    return problem('manifest/dependency-broken', placeIn(head.get(key)!, keys), message, 'closes a cycle', isCertain ? 'error' : 'warning');
  });
}
