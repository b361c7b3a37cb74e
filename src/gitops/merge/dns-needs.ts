/** Cluster DNS must keep its Corefile, and keep resolving what it resolved before. */
import type { DesiredObject } from '../../input/read/desired-object.js';
import { judgeCorefile } from '../../kubernetes/corefile/edit.js';
import { DNS, workloadId } from '../../kubernetes/dependencies/entity.js';
import { textAt } from '../../model/values.js';
import { isDns, mayBeDns } from '../../input/read/join/dns.js';
import type { FieldPath } from '../desired/changed-fields.js';
import { type Need, placeIn } from './manifest-needs.js';
import type { MergeSide } from './sides.js';

/** Where kubeadm, k3s and the cloud providers keep the Corefile. */
const DEFAULT_CONFIG_MAP = 'ConfigMap kube-system/coredns';
const NEED = { from: DNS, type: 'reference', when: 'run', via: 'Corefile' } as const;

/** The ConfigMaps that the workloads of cluster DNS read. */
function configMapsOfDns({ inventory }: MergeSide): string[] {
  const servers = inventory?.workloads.filter(isDns) ?? [];
  const references = servers.flatMap((server) => inventory?.objects?.get(workloadId(server))?.references ?? []);
  const read = references.map(({ target }) => target).filter((id) => id.startsWith('ConfigMap '));
  return read.length > 0 ? read : [DEFAULT_CONFIG_MAP];
}

const corefileIn = ({ objects }: MergeSide, id: string): string | undefined => textAt(objects.get(id)?.value, 'data.Corefile');

export function dnsNeeds(side: MergeSide, before: MergeSide): Need[] {
  const own = configMapsOfDns(side);
  const previous = configMapsOfDns(before).flatMap((id) => corefileIn(before, id) ?? [])[0] ?? before.inventory?.dns?.corefile;
  const contents = [...side.objects].flatMap(([id, object]) => {
    const text = id.startsWith('ConfigMap ') ? corefileIn(side, id) : undefined;
    if (text === undefined) return [];
    const { checks, isCertain } = judgeCorefile(corefileIn(before, id) ?? (own.includes(id) ? previous : undefined) ?? '', text);
    const basis = own.includes(id) && isCertain ? 'stated' : 'inferred';
    const place = placeIn(object, ['data', 'Corefile']);
    return checks.map(
      ({ part, problem }): Need => ({
        ...NEED,
        to: id,
        part,
        basis,
        place,
        ...(problem && { problem: `the Corefile in ${id} ${problem}` }),
      }),
    );
  });
  // The graph has the edge if it has the workload.
  const file = side.inventory?.workloads.some(mayBeDns) ? undefined : before.objects.get(DEFAULT_CONFIG_MAP)?.place.file;
  return file === undefined
    ? contents
    : [...contents, { ...NEED, to: DEFAULT_CONFIG_MAP, basis: 'inferred', place: { file, pointer: '' } }];
}

/** Whether a changed field is a Corefile whose edit is harmless. */
export const isHarmlessCorefile = (old: DesiredObject, now: DesiredObject, path: FieldPath): boolean =>
  path.join('.') === 'data.Corefile' &&
  judgeCorefile(textAt(old.value, 'data.Corefile') ?? '', textAt(now.value, 'data.Corefile') ?? '').isHarmless;
