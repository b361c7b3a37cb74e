import type { Inventory } from '../../model/inventory.js';
import type { ClusterIdentity } from '../../model/site.js';
import { recordOf, recordsOf, stringOf } from '../../model/values.js';
import type { Parsed } from './fragment.js';

/** The namespace kube-system lasts as long as its cluster. A dump without namespaces has at least nodes, and a written inventory has neither. */
export function clusterIdentityOf(parsed: readonly Parsed[], { files }: Inventory): ClusterIdentity | undefined {
  const documents = parsed.flatMap(({ file, documents: own }) => (files.includes(file) ? own.map(recordOf) : []));
  const known = documents.flatMap((document) =>
    [document, ...recordsOf(document.items)].flatMap(({ kind = stringOf(document.kind).replace(/List$/, ''), metadata }) => {
      const { name, uid } = recordOf(metadata);
      const isLasting = kind === 'Node' || (kind === 'Namespace' && name === 'kube-system');
      return isLasting && typeof uid === 'string' ? { object: `${kind.toLowerCase()}/${stringOf(name)}`, uid } : [];
    }),
  );
  return known.find(({ object }) => object.startsWith('namespace/')) ?? known[0];
}
