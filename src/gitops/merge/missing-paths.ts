/** The paths of Kustomizations and Applications that their controller does not find, or refuses. */
import { sourcesOf, isApplication } from '../deployer-kinds.js';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { type Json, textAt, textsAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import type { OwnedGap } from '../deploy.js';
import { type DesiredObject, namespaceOf } from '../../input/read/desired-object.js';
import { entriesAt } from '../references/links.js';
import { placeIn } from './manifest-needs.js';
import { shortName } from './sides.js';

const isMissingPath = ({ reason }: OwnedGap): boolean => reason === 'its source path is not in this repository';

/** Identifies the source of a Flux Kustomization. */
export function sourceOf(object: DesiredObject): string {
  const [kind, name, namespace = namespaceOf(object)] = ['kind', 'name', 'namespace'].map((key) =>
    textAt(object.value, `spec.sourceRef.${key}`),
  );
  return `${kind}.source.toolkit.fluxcd.io ${namespace}/${name}`;
}

export const repositoryOf = (source: unknown): string =>
  `${textAt(source, 'repoURL')?.replace(/(?:\.git)?\/?$/, '')} ${textAt(source, 'targetRevision') ?? 'HEAD'}`;

/** The sources from which a path of this repository is deployed, on either side. Every repository has a root, so that proves nothing. */
function localSources({ deployers, gaps }: ClusterChange): Set<string> {
  const isFolder = (source: unknown): boolean => /[^./]/.test(textAt(source, 'path') ?? '');
  const sources = (['base', 'head'] as const).flatMap((side) => {
    const missing = new Set(gaps[side].filter(isMissingPath).map(({ owner }) => owner));
    return [...deployers[side].values()].flatMap(({ id, kind, object }) => {
      if (!object || missing.has(id)) return [];
      if (kind === 'Application') return sourcesOf(object).filter(isFolder).map(repositoryOf);
      return kind === 'Kustomization' && isFolder(object.value.spec) ? [sourceOf(object)] : [];
    });
  });
  return new Set(sources);
}

/**
 * Neither controller applies or prunes anything then: "kustomization path not found" in fluxcd/kustomize-controller, and "app path does
 * not exist" in argoproj/argo-cd. A source that the change edits may now be another repository.
 */
function missingFolders(cluster: ClusterChange): Finding[] {
  const wasMissing = new Set(cluster.gaps.base.filter(isMissingPath).map(({ owner }) => owner));
  const gaps = cluster.gaps.head.filter((gap) => isMissingPath(gap) && !wasMissing.has(gap.owner));
  const local = gaps.length > 0 ? localSources(cluster) : new Set();
  return gaps.flatMap(({ owner, content, place }) => {
    const object = cluster.deployers.head.get(owner)?.object;
    if (!object) return [];
    const [source, path = '.', field] = isApplication(object)
      ? [repositoryOf(content), textAt(content, 'path'), 'source/path']
      : [sourceOf(object), textAt(object.value, 'spec.path'), 'path'];
    const isEdited = cluster.base.has(source) && cluster.changed.includes(source);
    if (!local.has(source) || isEdited || source.startsWith('ExternalArtifact.') || /\$\{|\{\{/.test(path)) return [];
    const existed = cluster.deployers.base.has(owner);
    const text = `the path ${path} of ${shortName(owner)} does not exist: ${existed ? 'its objects are no longer updated' : 'it deploys nothing'}`;
    const at = { ...place, pointer: `${place.pointer}/spec/${field}` };
    return [
      problem(
        'manifest/path-missing',
        at,
        identified(text, 'manifest/path-missing', owner),
        'not in the repository',
        existed ? 'error' : 'warning',
      ),
    ];
  });
}

/** The place of a value in the sources of an Application. */
export function placeInSources(application: DesiredObject, field: string, value: string): Place {
  const spec = { value: application.value.spec, keys: ['spec'] };
  const entries = ['sources', 'source'].flatMap((sources) => entriesAt(spec, `${sources}.${field}`));
  return placeIn(application, entries.find((entry) => entry.value === value)?.keys ?? spec.keys);
}

/** What Argo CD refuses in the sources of the head, and did not in those of the base. */
function refusedSources(cluster: ClusterChange): Finding[] {
  const idOf = ({ owner, refusedPath, absentValues }: OwnedGap): string => JSON.stringify([owner, refusedPath?.path, absentValues?.file]);
  const known = new Set(cluster.gaps.base.map(idOf));
  const gaps = cluster.gaps.head.filter((gap) => (gap.refusedPath ?? gap.absentValues) && !known.has(idOf(gap)));
  return gaps.flatMap(({ owner, refusedPath, absentValues }) => {
    const object = cluster.deployers.head.get(owner)?.object;
    if (!object) return [];
    if (refusedPath) {
      const text = `the path ${refusedPath.path} of ${shortName(owner)} ${refusedPath.problem}: Argo CD does not sync it`;
      const message = identified(text, 'gitops/refused-path', owner, refusedPath.path);
      return problem('manifest/path-missing', placeInSources(object, 'path', refusedPath.path), message, refusedPath.problem);
    }
    const { file, source } = absentValues!;
    if (file.startsWith('$') && !localSources(cluster).has(repositoryOf(source)) && !hadValuesFrom(source, owner, cluster)) return [];
    const text = `the values file ${file} of ${shortName(owner)} does not exist: Argo CD does not sync it`;
    const message = identified(text, 'gitops/missing-values', owner, file);
    const severity = cluster.deployers.base.has(owner) ? 'error' : 'warning';
    return problem('manifest/path-missing', placeInSources(object, 'helm.valueFiles', file), message, 'not in the repository', severity);
  });
}

/** Whether the base found here all values files of the same source, which shows that the source is this repository. */
function hadValuesFrom(source: Json, owner: string, { deployers, gaps }: ClusterChange): boolean {
  const old = deployers.base.get(owner)?.object;
  if (!old || gaps.base.some((gap) => gap.owner === owner && gap.absentValues)) return false;
  const usesSource = sourcesOf(old).some((one) =>
    textsAt(one, 'helm.valueFiles').some((file) => file.startsWith(`$${String(source.ref)}/`)),
  );
  return usesSource && sourcesOf(old).some((one) => one.ref === source.ref && repositoryOf(one) === repositoryOf(source));
}

export const missingPaths = (cluster: ClusterChange): Finding[] => [...missingFolders(cluster), ...refusedSources(cluster)];
