/**
 * The references of Flux objects. Sources: `checkDependencies`, `getSource` and `ImportKeys` in fluxcd/kustomize-controller,
 * `buildRESTClientGetter` in fluxcd/helm-controller, `internal/controller` of fluxcd/source-controller, and `LoadVariables` and
 * `ChartValuesFromReferences` in fluxcd/pkg.
 */
import { below, type Link, linksTo } from '../../model/links.js';
import type { ReferenceTable } from './table.js';

export const FLUX_KUSTOMIZATION = 'Kustomization.kustomize.toolkit.fluxcd.io';
const HELM_RELEASE = 'HelmRelease.helm.toolkit.fluxcd.io';

const secrets = (fields: string): Link[] => linksTo('Secret', below(fields, 'name'));

const DELIVERY: readonly Link[] = [
  { path: 'kubeConfig.secretRef.name', kind: 'Secret', key: { field: 'key' } },
  { path: 'kubeConfig.configMapRef.name', kind: 'ConfigMap' },
  { path: 'serviceAccountName', kind: 'ServiceAccount', isAtDestination: true },
  { path: 'targetNamespace', kind: 'Namespace', namespace: 'none', isAtDestination: true },
];

const EXPRESSION = 'It is an expression over the status of objects in the cluster.';
const MATCHES_LIVE_FIELDS = 'It selects fields of live objects, and a rule that selects none does nothing.';
const IN_REMOTE_SOURCE = 'It is in a repository, registry or bucket that is not read. A change is reported as not judged.';

const KUSTOMIZATION: ReferenceTable = {
  links: [
    ...DELIVERY,
    { path: 'sourceRef.name', namespace: 'stated' },
    { path: 'dependsOn.name', kind: FLUX_KUSTOMIZATION, namespace: 'stated' },
    { path: 'postBuild.substituteFrom.name' },
    ...secrets('decryption.secretRef'),
    { path: 'decryption.serviceAccountName', kind: 'ServiceAccount' },
  ],
  followedBy: { rendering: 'path components patches images postBuild.substitute', 'health-checks': 'healthChecks' },
  unfollowed: {
    [EXPRESSION]: 'dependsOn.readyExpr healthCheckExprs',
    [MATCHES_LIVE_FIELDS]: 'ignore',
    'Only the beta versions have it. It is reported as not applied.': 'patchesJson6902 patchesStrategicMerge',
  },
  plain: `buildMetadata commonMetadata decryption.provider deletionPolicy interval retryInterval timeout namePrefix nameSuffix validation
    postBuild.substituteStrategy sourceRef.apiVersion`,
};

const RELEASE: ReferenceTable = {
  links: [
    ...DELIVERY,
    { path: 'storageNamespace', kind: 'Namespace', namespace: 'none', isAtDestination: true },
    { path: 'chartRef.name', namespace: 'stated' },
    { path: 'chart.spec.sourceRef.name', namespace: 'stated' },
    { path: 'dependsOn.name', kind: HELM_RELEASE, namespace: 'stated' },
    { path: 'valuesFrom.name', key: { field: 'valuesKey', fallback: 'values.yaml' } },
  ],
  followedBy: { rendering: `values valuesFrom.targetPath postRenderers ${below('chart.spec', 'chart version valuesFiles')}` },
  unfollowed: {
    [EXPRESSION]: 'dependsOn.readyExpr healthCheckExprs',
    [MATCHES_LIVE_FIELDS]: 'driftDetection.ignore',
    'The tests of a chart are not run.': 'test.filters',
    'The Secret is in the namespace of the source, beside the generated HelmChart. A change is reported as not judged.':
      'chart.spec.verify.secretRef',
    'Only the beta versions have it. It is reported as not applied.': 'chart.spec.valuesFile',
  },
  plain: `chart.metadata commonMetadata driftDetection.mode install upgrade rollback uninstall interval timeout test.timeout releaseName
    postRenderStrategy waitStrategy chartRef.apiVersion ${below('chart.spec', 'interval reconcileStrategy sourceRef.apiVersion verify.provider')}`,
};

const ACCOUNT: Link = { path: 'serviceAccountName', kind: 'ServiceAccount' };

const source = (links: readonly Link[], remote: string, plain: string, rendering?: string): ReferenceTable => ({
  links,
  followedBy: rendering === undefined ? {} : { rendering },
  unfollowed: { [IN_REMOTE_SOURCE]: remote },
  plain,
});

/** By the kind in the key of an object. */
export const FLUX_TABLES: Readonly<Record<string, ReferenceTable>> = {
  [FLUX_KUSTOMIZATION]: KUSTOMIZATION,
  [HELM_RELEASE]: RELEASE,
  'GitRepository.source.toolkit.fluxcd.io': source(
    [
      ...secrets('secretRef proxySecretRef verify.secretRef'),
      ACCOUNT,
      { path: 'include.repository.name', kind: 'GitRepository.source.toolkit.fluxcd.io' },
    ],
    'url ref include.fromPath include.toPath sparseCheckout',
    'interval timeout provider verify.mode gitImplementation accessFrom',
    'ignore',
  ),
  'OCIRepository.source.toolkit.fluxcd.io': source(
    [...secrets('secretRef certSecretRef proxySecretRef verify.secretRef verify.trustedRootSecretRef'), ACCOUNT],
    'layerSelector ref.semverFilter',
    'interval timeout provider verify.provider verify.matchOIDCIdentity',
    'url ref ignore',
  ),
  'HelmRepository.source.toolkit.fluxcd.io': {
    links: secrets('secretRef certSecretRef'),
    followedBy: { rendering: 'url' },
    unfollowed: {},
    plain: 'interval timeout provider type accessFrom',
  },
  'HelmChart.source.toolkit.fluxcd.io': source(
    [{ path: 'sourceRef.name' }, ...secrets('verify.secretRef')],
    'valuesFile',
    'interval reconcileStrategy sourceRef.apiVersion verify.provider verify.matchOIDCIdentity accessFrom',
    'chart version valuesFiles',
  ),
  'Bucket.source.toolkit.fluxcd.io': source(
    [...secrets('secretRef certSecretRef proxySecretRef sts.secretRef sts.certSecretRef'), ACCOUNT],
    'bucketName endpoint prefix region sts.endpoint',
    'interval timeout provider sts.provider accessFrom',
    'ignore',
  ),
};

/** The links of the Flux kinds that deploy nothing. */
export const OTHER_FLUX_LINKS: Readonly<Record<string, readonly Link[]>> = {
  'ImageUpdateAutomation.image.toolkit.fluxcd.io': [{ path: 'sourceRef.name', namespace: 'stated' }],
};
