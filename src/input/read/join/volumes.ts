import type { Pod, Workload } from '../../../model/inventory.js';
import type { BoundVolume, Fragment, ListedPod } from '../fragment.js';
import { type Cluster, listed, withInferred } from './facts.js';

/** Adds `local` or `hostPath` to the volumes of workloads whose claims are bound to one host, and marks those with an unseen volume. */
export function withBoundVolumes(
  workloads: readonly Workload[],
  podsOf: (workload: Workload) => readonly ListedPod[],
  cluster: Cluster,
): readonly Workload[] {
  const bound = new Map(listed(cluster, 'boundVolumes').map((volume) => [volume.claim, volume]));
  const volumesOf = ({ namespace, claims = [] }: Partial<ListedPod>): BoundVolume[] =>
    claims.flatMap((claim) => bound.get(`${namespace}/${claim}`) ?? []);
  const withTopology = (pod: Pod): Pod => {
    const volumeTopology = volumesOf(pod).flatMap(({ topology }) => topology ?? []);
    return volumeTopology.length > 0 ? { ...pod, volumeTopology } : pod;
  };
  return workloads.map((listedWorkload) => {
    const claiming = podsOf(listedWorkload).filter(({ claims }) => claims);
    if (claiming.length === 0) return listedWorkload;
    const own = claiming.flatMap(volumesOf).filter(({ type, topology }) => type ?? topology);
    const { pods } = listedWorkload;
    const workload = own.length > 0 && pods ? { ...listedWorkload, pods: pods.map(withTopology) } : listedWorkload;
    const types = new Set(
      own
        .flatMap(({ type }) => type ?? [])
        .filter((type) => !workload.volumes?.some((known) => known.type === type && known.name === undefined)),
    );
    const isBound = workload.volumes?.some(({ type }) => type === 'local' || type === 'zonal');
    const isUnseen = !isBound && claiming.some((pod) => pod.node !== undefined && volumesOf(pod).length < pod.claims!.length);
    if (types.size === 0) return isUnseen ? { ...workload, hasUnseenVolume: true } : workload;
    const volumes = [...(workload.volumes ?? []), ...[...types].map((type) => ({ type }))];
    return { ...workload, volumes, at: withInferred(workload.at, 'volumes', own[0]!.place) };
  });
}

/** Marks the workloads whose pods claim a ReadWriteOnce volume that can move between nodes. */
export function withAttachedVolumes(workloads: Workload[], fragments: readonly Fragment[]): Workload[] {
  const volumes = new Map(fragments.flatMap(({ attachedVolumes = [] }) => attachedVolumes.map(({ claim, place }) => [claim, place])));
  if (volumes.size === 0) return workloads;
  return workloads.map((workload) => {
    const claims = (workload.pods ?? []).flatMap((pod) => pod.claims ?? []);
    const attachedVolume = claims.map((claim) => volumes.get(`${workload.namespace}/${claim}`)).find(Boolean);
    return attachedVolume ? { ...workload, attachedVolume } : workload;
  });
}
