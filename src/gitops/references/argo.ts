/** The references of Argo CD objects. Sources: `reposerver/repository`, `util/argo` and `applicationset/generators` of argoproj/argo-cd. */
import { below, linksTo } from '../../model/links.js';
import type { ReferenceTable } from './table.js';

const MATCHES_LIVE_FIELDS = 'It selects fields of live objects, and a rule that selects none does nothing.';

/** `source` also stands for `sources` and for the dry source of a hydrator. */
const APPLICATION: ReferenceTable = {
  links: [],
  followedBy: {
    rendering: `${below('source', 'path chart ref repoURL targetRevision directory.include directory.exclude')}
      ${below('source.helm', 'valueFiles fileParameters parameters values valuesObject')} ${below('source.kustomize', 'components images patches replicas')}`,
    graph: 'destination.namespace source.helm.namespace source.kustomize.namespace',
    projects: 'project',
  },
  unfollowed: {
    'Clusters are registered outside the repository. Another destination is reported as another cluster.':
      'destination.name destination.server',
    'Plugins and Jsonnet are never run. Their edits are reported as not judged.': 'source.plugin source.directory.jsonnet',
    'The file of a patch is not applied. It is reported as such.': 'source.kustomize.patches.path',
    'It is on another branch. A change is reported as not judged.': 'sourceHydrator.hydrateTo sourceHydrator.syncSource',
    [MATCHES_LIVE_FIELDS]: 'ignoreDifferences',
  },
  plain: `info syncPolicy ${below('source', 'name tagPrefix')} ${below('source.helm', 'apiVersions kubeVersion releaseName version')}
    ${below('source.kustomize', 'apiVersions commonAnnotations commonLabels kubeVersion namePrefix nameSuffix version')}`,
};

const GENERATORS = 'generators generators.matrix.generators generators.merge.generators';
const BOTH = 'pullRequest scmProvider';

const TOKENS = `${below(below(BOTH, 'github gitlab gitea'), 'tokenRef')}
  ${below(below(BOTH, 'bitbucketServer'), 'basicAuth.passwordRef bearerToken.tokenRef')}
  ${below('pullRequest', 'azuredevops.tokenRef bitbucket.basicAuth.passwordRef bitbucket.bearerToken.tokenRef')}
  ${below('scmProvider', 'azureDevOps.accessTokenRef bitbucket.appPasswordRef')}`;
const AUTHORITIES = below(below(BOTH, 'gitlab bitbucketServer'), 'caRef');

/** The template is followed in the Applications that it generates. */
const APPLICATION_SET: ReferenceTable = {
  links: [
    ...linksTo('Secret', below(GENERATORS, below(TOKENS, 'secretName')), { key: { field: 'key' } }),
    ...linksTo('ConfigMap', below(GENERATORS, below(AUTHORITIES, 'configMapName')), { key: { field: 'key' } }),
    ...linksTo('ConfigMap', below(GENERATORS, 'plugin.configMapRef.name clusterDecisionResource.configMapRef')),
  ],
  followedBy: { rendering: `template templatePatch ${below('generators', 'list git clusters selector merge.mergeKeys')}` },
  unfollowed: {
    'It is known only to a server or to the cluster, so a sample is rendered.': below(
      'generators',
      `${BOTH} plugin clusterDecisionResource`,
    ),
    'The Secret is in the namespace of Argo CD, which the object does not name.': below(below('generators', BOTH), 'github.appSecretName'),
    'It orders the updates of the generated Applications.': 'strategy',
    [MATCHES_LIVE_FIELDS]: 'ignoreApplicationDifferences preservedFields',
  },
  plain: 'goTemplateOptions syncPolicy',
};

/** By the kind in the key of an object. */
export const ARGO_TABLES: Readonly<Record<string, ReferenceTable>> = {
  'Application.argoproj.io': APPLICATION,
  'ApplicationSet.argoproj.io': APPLICATION_SET,
};
