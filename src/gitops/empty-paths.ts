/** The Applications whose folder has no manifest. Argo CD reads subfolders only with `directory.recurse` (`docs/user-guide/directory.md`). */
import { problem } from '../input/read/explain/problem.js';
import type { Finding } from '../model/finding.js';
import { type Json, textAt } from '../model/values.js';
import { identified } from '../model/wording.js';
import type { RepositoryChange } from './change.js';
import { isApplication, sourcesOf } from './deployer-kinds.js';
import { placeInSources, repositoryOf } from './merge/missing-paths.js';
import { shortName } from './merge/sides.js';
import type { Rendering } from './render/context.js';

const pathSourcesOf = ({ deployer: { object } }: Rendering): Json[] =>
  object && isApplication(object) ? sourcesOf(object).filter((source) => textAt(source, 'path') !== undefined) : [];

/** Another repository may have a folder of the same name. This one is the source if another Application gets files from it. */
function isOfThisRepository(source: Json, { head }: RepositoryChange): boolean {
  const rendered = head.deployments.renderings.filter(({ context }) => context.used.size > 0).map(({ deployer }) => deployer.object);
  const postponed = [...head.deployments.postponed.values()].map(({ parent }) => parent);
  const applications = [...rendered, ...postponed].filter((object) => object !== undefined).filter(isApplication);
  return applications.flatMap(sourcesOf).some((other) => repositoryOf(other) === repositoryOf(source));
}

/** An Application that the base has too is reported as an empty build. */
export function emptyPaths(change: RepositoryChange): Finding[] {
  const known = new Set([...change.base.deployments.deployers.values()].flatMap((deployers) => [...deployers.keys()]));
  return change.head.deployments.renderings.flatMap((rendering) => {
    const { owner, deployer, context, objects } = rendering;
    const [source] = pathSourcesOf(rendering);
    const isEmpty = objects.length === 0 && context.used.size === 0 && context.gaps.length === 0;
    if (!source || !isEmpty || known.has(owner) || !isOfThisRepository(source, change)) return [];
    const path = textAt(source, 'path')!;
    const text = `the path ${path} of ${shortName(owner)} holds no manifest that Argo CD reads: it deploys nothing`;
    const message = identified(text, 'gitops/empty-path', owner);
    return problem('manifest/path-missing', placeInSources(deployer.object!, 'path', path), message, 'has no manifest', 'warning');
  });
}
