/**
 * What is done with each field of the specs of Flux, Argo CD and k3s. A field that is not listed is named whenever it is set.
 * What a field refers to is in `references/`.
 * Sources: `api/v1` of fluxcd/kustomize-controller and fluxcd/source-controller, `api/v2` of fluxcd/helm-controller,
 * `pkg/apis/application/v1alpha1` of argoproj/argo-cd.
 */
import { isRecord, lookUp } from '../model/values.js';
import { memoize } from '../model/memoize.js';
import { below } from '../model/links.js';

/**
 * `applied`: it shapes the rendered objects or their delivery. `irrelevant`: it decides when and how often, but not what is deployed.
 * `external`: its effect depends on something outside the repository, so a change to it is named.
 */
type FieldUse = 'applied' | 'irrelevant' | 'external';
/** Paths are separated by blanks and have no list indices. */
type FieldTable = Readonly<Record<FieldUse, string>>;

const ARGO_SOURCES = 'source sources sourceHydrator.drySource';
const HELM_ACTIONS = 'install upgrade';
const GENERATORS = 'generators generators.matrix.generators generators.merge.generators';

const SOURCE: FieldTable = {
  applied: '',
  irrelevant: 'interval timeout',
  external: `url ref type endpoint bucketName prefix region layerSelector include sparseCheckout recurseSubmodules ignore verify suspend
    provider sts secretRef certSecretRef proxySecretRef serviceAccountName passCredentials insecure accessFrom`,
};

const FIELDS: Readonly<Record<string, FieldTable>> = {
  Kustomization: {
    applied: `path targetNamespace namePrefix nameSuffix patches images components ignoreMissingComponents commonMetadata prune
      deletionPolicy force postBuild.substitute postBuild.substituteFrom`,
    irrelevant: 'interval retryInterval timeout wait healthChecks healthCheckExprs buildMetadata validation',
    external: 'sourceRef suspend dependsOn decryption kubeConfig serviceAccountName',
  },
  HelmRelease: {
    applied: `chartRef releaseName targetNamespace values valuesFrom commonMetadata upgrade.force
      ${below('postRenderers.kustomize', 'patches images patchesStrategicMerge patchesJson6902')}
      ${below('install', 'createNamespace crds skipCRDs')} ${below(HELM_ACTIONS, 'disableSchemaValidation')}
      ${below('chart.spec', 'chart version valuesFiles ignoreMissingValuesFiles')}`,
    irrelevant: `interval timeout maxHistory persistentClient driftDetection test rollback waitStrategy healthCheckExprs chart.metadata
      chart.spec.interval install.replace upgrade.cleanupOnFail ${below('uninstall', 'timeout disableHooks keepHistory disableWait')}
      ${below(HELM_ACTIONS, 'timeout strategy remediation disableWait disableWaitForJobs disableOpenAPIValidation')}`,
    external: `suspend dependsOn kubeConfig serviceAccountName storageNamespace uninstall.deletionPropagation postRenderStrategy
      upgrade.crds upgrade.chartNameChangeStrategy
      ${below('chart.spec', 'sourceRef reconcileStrategy verify')} ${below(HELM_ACTIONS, 'disableHooks disableTakeOwnership serverSideApply')}`,
  },
  Application: {
    applied: `destination syncPolicy.automated ${below(ARGO_SOURCES, 'path chart ref plugin')}
      ${below(below(ARGO_SOURCES, 'directory'), 'recurse include exclude')}
      ${below(below(ARGO_SOURCES, 'helm'), 'valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters releaseName')}
      ${below(below(ARGO_SOURCES, 'helm'), 'namespace kubeVersion apiVersions skipCrds skipSchemaValidation')}
      ${below(below(ARGO_SOURCES, 'kustomize'), 'namespace namePrefix nameSuffix images replicas patches components ignoreMissingComponents')}
      ${below(below(ARGO_SOURCES, 'kustomize'), 'commonLabels commonAnnotations labelWithoutSelector labelIncludeTemplates')}`,
    irrelevant: `info revisionHistoryLimit syncPolicy.retry ${below(ARGO_SOURCES, 'name helm.skipTests')}`,
    external: `project ignoreDifferences ${below('syncPolicy', 'syncOptions managedNamespaceMetadata')}
      ${below('sourceHydrator', 'syncSource hydrateTo')}
      ${below(ARGO_SOURCES, 'repoURL targetRevision tagPrefix helm.version helm.passCredentials kustomize.version')}
      ${below(ARGO_SOURCES, 'kustomize.forceCommonLabels kustomize.forceCommonAnnotations')}`,
  },
  ApplicationSet: {
    applied: `template templatePatch goTemplate goTemplateOptions syncPolicy.preserveResourcesOnDeletion syncPolicy.applicationsSync
      ${below(GENERATORS, 'selector list.elements list.elementsYaml list.template clusters.values clusters.template matrix.template merge.template merge.mergeKeys')}
      ${below(below(GENERATORS, 'git'), 'directories files values template pathParamPrefix')}`,
    irrelevant: `strategy applyNestedSelectors ${below(GENERATORS, 'git.requeueAfterSeconds')}`,
    external: `preservedFields ignoreApplicationDifferences ${below(GENERATORS, 'git.repoURL git.revision clusters.selector')}`,
  },
  'HelmChart.helm.cattle.io': {
    applied: 'chart repo version targetNamespace createNamespace set valuesContent',
    irrelevant: 'timeout',
    external: '',
  },
  'HelmChart.source.toolkit.fluxcd.io': {
    applied: '',
    irrelevant: 'interval',
    external: 'chart version sourceRef valuesFiles ignoreMissingValuesFiles reconcileStrategy verify suspend',
  },
  GitRepository: SOURCE,
  OCIRepository: SOURCE,
  HelmRepository: SOURCE,
  Bucket: SOURCE,
};

const indexOf = memoize((table: FieldTable) => {
  const uses = new Map(Object.entries(table).flatMap(([use, paths]) => paths.split(/\s+/).map((path) => [path, use as FieldUse] as const)));
  const parents = [...uses.keys()].flatMap((path) => [...path.matchAll(/\./g)].map(({ index }) => path.slice(0, index)));
  return { uses, parents: new Set(parents) };
});

export interface Field {
  /** Below `spec`. */
  readonly path: string;
  readonly value: unknown;
  /** Undefined for a field that is not understood. */
  readonly use: FieldUse | undefined;
}

const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : value != null && value !== false && value !== '';

/** The fields that a spec sets. Of a kind without a table, none is understood. */
export function fieldsOf(kind: string, group: string, spec: unknown): Field[] {
  const table = FIELDS[`${kind}.${group}`] ?? lookUp(FIELDS, kind);
  const index = table && indexOf(table);
  const children = (value: unknown, prefix: string): Field[] => {
    if (Array.isArray(value)) return value.flatMap((item) => children(item, prefix));
    return Object.entries(isRecord(value) ? value : {}).flatMap(([key, item]) => {
      const path = prefix + key;
      if (index?.parents.has(path)) return children(item, `${path}.`);
      return isSet(item) ? [{ path, value: item, use: index?.uses.get(path) }] : [];
    });
  };
  return children(spec, '');
}
