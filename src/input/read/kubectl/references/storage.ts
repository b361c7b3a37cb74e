/** Claims, volumes and classes. */
import { entityId } from '../../../../kubernetes/dependencies/entity.js';
import type { Reference } from '../../../../model/cluster-object.js';
import type { Details } from './details.js';
import { volumeMentions } from './mentions.js';
import { child, childrenAt, type Cursor, locatedTexts, pointerOf, text } from '../../../../model/cursor.js';

const BOUND = { type: 'storage', when: 'run', via: 'bound volume' } as const;

/** A class is needed only to provision a volume. */
function classOf(spec: Cursor | undefined): Reference[] {
  const name = text(spec, 'storageClassName');
  const via = 'storageClassName';
  return name ? [{ target: `StorageClass ${name}`, type: 'storage', when: 'start', via, pointer: pointerOf(spec!, via) }] : [];
}

export function claimDetails(object: Cursor): Details {
  const spec = child(object, 'spec');
  const volume = text(spec, 'volumeName');
  return { references: volume ? [{ target: `PersistentVolume ${volume}`, ...BOUND, pointer: '/spec/volumeName' }] : classOf(spec) };
}

/** Only replicas that have no claim yet need the class. */
export const claimTemplateReferences = (object: Cursor | undefined): Reference[] =>
  childrenAt(object, 'spec.volumeClaimTemplates.spec')
    .flatMap(classOf)
    .map((reference) => ({ ...reference, optional: true }));

/**
 * Labels that identify one node: kubernetes.io/hostname, and those of local storage drivers (topology.topolvm.io/node,
 * openebs.io/nodename).
 */
export const OF_ONE_NODE = /(?:^|[./])(?:hostname|node|nodename)$/;

export function volumeDetails(object: Cursor): Details {
  const spec = child(object, 'spec');
  if (!spec) return {};
  const claim = child(spec, 'claimRef');
  const [namespace, name] = [text(claim, 'namespace'), text(claim, 'name')];
  const isReleased = child(object, 'status')?.value.phase === 'Released';
  const nodes = childrenAt(spec, 'nodeAffinity.required.nodeSelectorTerms.matchExpressions')
    .filter((one) => one.value.operator === 'In' && OF_ONE_NODE.test(text(one, 'key') ?? ''))
    .flatMap((one) =>
      locatedTexts(one, 'values').map(({ value, pointer }): Reference => {
        const target = `NodeLabel ${text(one, 'key')}=${value}`;
        return { target, type: 'storage', when: 'run', via: 'node affinity of a local volume', anyOf: 'node', pointer };
      }),
    );
  const binding: Reference[] =
    name && !isReleased
      ? [{ target: entityId('PersistentVolumeClaim', namespace, name), ...BOUND, reverse: true, pointer: pointerOf(claim!) }]
      : [];
  return { references: [...binding, ...nodes], mentions: volumeMentions(spec) };
}
