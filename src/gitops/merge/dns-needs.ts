/** Cluster DNS must keep its Corefile, and keep resolving what it resolved before. */
import { DNS, workloadId } from '../../kubernetes/dependencies/entity.js';
import { resolvedNames } from '../desired/corefile.js';
import { textAt } from '../../model/values.js';
import { isDns } from '../../input/read/join/dns.js';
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
    const [old, now] = [resolvedNames(corefileIn(before, id) ?? (own.includes(id) ? previous : undefined) ?? ''), resolvedNames(text)];
    const isCertain = own.includes(id) && (old.imports || !now.imports) && !text.includes('$');
    const need = (part: string, problem: string | false): Need => ({
      ...NEED,
      ...{ to: id, part, basis: isCertain ? 'stated' : 'inferred', place: placeIn(object, ['data', 'Corefile']) },
      ...(problem && { problem: `the Corefile in ${id} ${problem}` }),
    });
    const resolves = (zone: string): boolean => now.clusterZones.has(zone) || now.clusterZones.has('');
    return [
      ...[...old.clusterZones].map((zone) => need(zone, !resolves(zone) && `no longer resolves Service names in ${zone || 'any zone'}`)),
      ...(old.forwards ? [need('forward', !now.forwards && 'no longer forwards external names')] : []),
    ];
  });
  // The graph has the edge if it has the workload.
  const file = side.inventory?.workloads.some(isDns) ? undefined : before.objects.get(DEFAULT_CONFIG_MAP)?.place.file;
  return file === undefined
    ? contents
    : [...contents, { ...NEED, to: DEFAULT_CONFIG_MAP, basis: 'inferred', place: { file, pointer: '' } }];
}
