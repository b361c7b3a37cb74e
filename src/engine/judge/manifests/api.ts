import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import { removedApis } from '../../../kubernetes/versions/removals.js';
import { BUILT_IN_TABLES } from '../../../kubernetes/versions/tables.js';
import { placeOf } from '../../../model/place.js';
import { relation } from '../relation.js';

/** If its version is unknown, the cluster is assumed to run at least this version. The project's own threshold. */
const OLDEST_ASSUMED = parseVersion('1.29.0')!;

export const manifestApi = relation({
  name: 'manifestApi',
  what: 'A manifest whose API version some release of Kubernetes removes. Only diff and lint --gitops have rows.',
  example: 'manifestApi.served && manifestApi.removedIn == "1.32"',
  fields: {
    object: { type: 'string', what: 'its kind and name' },
    api: { type: 'string', what: 'its group, version and resource' },
    apiVersion: { type: 'string', what: 'its group and version' },
    removedIn: { type: 'string', what: 'the first minor version that does not serve it' },
    running: { type: 'string', what: 'the version of the snapshot, else the one that the repository declares, or empty' },
    served: { type: 'bool', what: 'whether that version serves it, or 1.29 if it is unknown' },
  },
  rows: () => [],
  declaredRows({ inventory: { apiUses = [] }, kubernetesVersion = '' }) {
    const running = parseVersion(kubernetesVersion);
    return apiUses.flatMap((use) => {
      const removal = use.how === 'manifest' && removedApis(BUILT_IN_TABLES).find(({ name }) => name === use.api);
      if (!removal) return [];
      const values = {
        object: use.object,
        api: use.api,
        apiVersion: use.api.slice(0, use.api.lastIndexOf('/')),
        removedIn: removal.in,
        running: running ? kubernetesVersion : '',
        served: compareMinors(running ?? OLDEST_ASSUMED, parseVersion(`${removal.in}.0`)!) < 0,
      };
      return [{ values, place: placeOf(use) }];
    });
  },
});
