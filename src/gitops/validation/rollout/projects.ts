/** The Applications that Argo CD stops syncing, because their AppProject does not permit them. */
import type { Finding } from '../../../model/finding.js';
import { firstOf } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { isEqual, type Json, omit, recordAt, textAt } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { problem } from '../../../input/read/explain/problem.js';
import { isDocument } from '../../../source/file-names.js';
import { matchesPath } from '../../../source/paths.js';
import type { RepositoryChange } from '../../change.js';
import type { ClusterChange } from '../../clusters.js';
import { type DesiredObject, isKind, keyOf, nameOf, objectsIn } from '../../../input/read/desired-object.js';
import { isApplication } from '../../deployer-kinds.js';
import { placeIn } from '../../merge/manifest-needs.js';
import { shortName } from '../../merge/sides.js';
import { isPlaceholder } from '../../../kubernetes/admission/field.js';
import { definitionOf, type Side } from '../surroundings.js';
import { isAppliedServerSide } from '../verdict.js';
import { type Content, type Denial, denialsOf } from './project-denials.js';

const NAMED = 3;

type Projects = ReadonlyMap<string, DesiredObject>;

const isProject = (object: DesiredObject): boolean => isKind(object, 'argoproj.io', 'AppProject');
const projectNameOf = ({ value }: DesiredObject): string => textAt(value, 'spec.project') ?? 'default';

/** The projects in files that nothing deploys. They are applied by hand, like the first Application. */
function looseProjects({ settings, ...change }: RepositoryChange, side: Side): [string, DesiredObject][] {
  const { tree, deployments } = change[side];
  const files = tree.files.filter((file) => isDocument(file) && !deployments.used.has(file) && tree.text(file)?.includes('AppProject'));
  const manifests = files.filter(
    (file) => tree.role(file) === 'manifest' && !settings.exclude.some((pattern) => matchesPath(file, pattern)),
  );
  const projects = manifests.flatMap((file) => objectsIn(tree.parsed(file))).filter(isProject);
  return [...Map.groupBy(projects, nameOf)].flatMap(([name, [only, ...others]]) => (others.length === 0 ? [[name, only!] as const] : []));
}

/** The objects of each deployer, in whichever cluster they are. */
function contentsOf({ clusters }: RepositoryChange, side: Side): ReadonlyMap<string, readonly Content[]> {
  const all = clusters.flatMap((cluster) =>
    [...cluster[side]].flatMap(([key, object]) =>
      side === 'head' && cluster.removals.has(key) ? [] : [{ object, definition: definitionOf(cluster, side, object) }],
    ),
  );
  return Map.groupBy(all, ({ object }) => object.delivery.deployer.id);
}

/** Global projects, and the Secrets of repositories and clusters with a `project`, add to a project (`GetAppProjectByName` in `util/argo/argo.go`). */
const extensionsIn = memoize(({ head }: ClusterChange) => {
  const texts = [...head.values()].flatMap(({ value }) => (value.kind === 'CustomResourceDefinition' ? [] : [JSON.stringify(value)]));
  return {
    hasGlobal: texts.some((text) => text.includes('globalProjects')),
    hasScoped: texts.some((text) => text.includes('argocd.argoproj.io/secret-type') && text.includes('"project"')),
  };
});

/** The lists of the project `default` as Argo CD creates it (`docs/user-guide/projects.md`). */
const PERMISSIVE: Json = {
  sourceRepos: ['*'],
  destinations: [{ namespace: '*', server: '*' }],
  clusterResourceWhitelist: [{ group: '*', kind: '*' }],
};

/**
 * An apply keeps the lists that a manifest has never had. Those of `default` exist already. A manifest of another project is a part of
 * one if it is applied server-side, and could permit nothing by itself.
 */
function withForeignLists(project: DesiredObject, old: DesiredObject | undefined, { base, head }: ClusterChange): Json {
  const deployed = head.get(keyOf(project)) ?? base.get(keyOf(project));
  const spec = recordAt(project.value, 'spec');
  const oldSpec = recordAt(old?.value, 'spec');
  const isPart =
    deployed && isAppliedServerSide(deployed) && ['sourceRepos', 'destinations'].some((list) => !(list in spec || list in oldSpec));
  const exists = nameOf(project) === 'default' || isPart;
  if (!exists || deployed?.delivery.update === 'replace') return project.value;
  return { ...project.value, spec: { ...omit(PERMISSIVE, Object.keys(oldSpec)), ...spec } };
}

/** The denials that the head has and the base does not. */
export function projectDenials(change: RepositoryChange): Finding[] {
  const hosts = change.clusters.filter(({ head }) => [...head.values()].some(isApplication));
  if (hosts.length === 0 || change.changedFiles.size === 0) return [];
  const sides = ['base', 'head'] as const;
  const [contents, loose] = [sides.map((side) => contentsOf(change, side)), sides.map((side) => looseProjects(change, side))];
  const touched = new Set(
    change.clusters.flatMap(({ changed, head }) => changed.flatMap((key) => [key, head.get(key)?.delivery.deployer.id])),
  );
  return hosts.flatMap((host) => {
    const projects = sides.map(
      (side, index): Projects =>
        new Map([...loose[index]!, ...[...host[side].values()].filter(isProject).map((one) => [nameOf(one), one] as const)]),
    );
    return [...host.head].flatMap(([key, application]) => {
      const name = projectNameOf(application);
      if (!isApplication(application) || isPlaceholder(name, false)) return [];
      const [oldProject, project] = projects.map((own) => own.get(name));
      const isProjectChanged = !isEqual(oldProject?.value, project?.value);
      if (!touched.has(key) && !isProjectChanged) return [];
      const [before, after] = sides.map((side, index) => {
        const own = host[side].get(key);
        const limits = own && projects[index]!.get(projectNameOf(own));
        return (
          limits && denialsOf(own, withForeignLists(limits, projects[0]!.get(projectNameOf(own)), host), contents[index]!.get(key) ?? [])
        );
      });
      const lost: Denial[] =
        name !== 'default' && (before || isNewProjectName(name, host, projects[1]!)) ? [{ field: 'project', text: '' }] : [];
      const fresh = (after ?? lost).filter((denial) => !before?.some((other) => isEqual(other, denial)));
      return [...Map.groupBy(fresh, ({ field }) => field)].map(([field, group]) => {
        const { hasGlobal, hasScoped } = extensionsIn(host);
        // A denial in the base shows that something extends the project.
        const mayBeExtended = hasGlobal || (hasScoped && field !== 'resources') || before?.some((one) => one.field === field);
        const isCertain = field === 'project' ? oldProject !== undefined && host.base.has(keyOf(oldProject)) : !mayBeExtended;
        const finding = findingOf(key, application, group, isCertain, isProjectChanged ? project : undefined);
        const isDoubt = !isCertain && field !== 'project';
        return { ...finding, ...(isDoubt && { doubt: {} }), cluster: host.snapshot?.inventory.name ?? host.name };
      });
    });
  });
}

/** Whether no Application used the name before, in a repository that declares its projects. */
const isNewProjectName = (name: string, { base }: ClusterChange, declared: Projects): boolean =>
  declared.size > 0 && ![...base.values()].some((object) => isApplication(object) && projectNameOf(object) === name);

/** It stands at the project if the change edits that. */
function findingOf(
  key: string,
  application: DesiredObject,
  denials: readonly Denial[],
  isCertain: boolean,
  edited: DesiredObject | undefined,
): Finding {
  const { field } = denials[0]!;
  const denied = firstOf([...new Set(denials.map(({ text }) => text))], NAMED);
  const reason = `AppProject ${projectNameOf(application)} ${field === 'project' ? 'is not in the repository' : `does not permit ${denied}`}`;
  const wording = identified(
    `Argo CD ${isCertain ? 'does' : 'may'} not sync ${shortName(key)}: ${reason}`,
    'manifest/project-denied',
    key,
    field,
  );
  const own = { place: placeIn(application, ['spec', field === 'resources' ? 'project' : field]), label: 'not permitted' };
  const limit =
    edited && placeIn(edited, ['spec', ...(field === 'source' ? ['sourceRepos'] : field === 'destination' ? ['destinations'] : [])]);
  const severity = isCertain ? 'error' : 'warning';
  return problem(
    'manifest/project-denied',
    limit ?? own.place,
    wording,
    limit ? 'does not permit it' : own.label,
    severity,
    limit ? [own] : [],
  );
}
