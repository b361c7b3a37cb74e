import type { Dns, Service, Workload } from '../../../model/inventory.js';
import { type Origin, type Place, placeOf } from '../../../model/place.js';
import { dnsNames, dnsNamespaces, platformDns, runsOnEveryNode } from '../../../kubernetes/platforms/cluster-dns.js';
import { imageOf } from '../kubectl/image.js';
import { mergeSources } from '../merge.js';
import { milliseconds } from '../../../model/duration.js';
import { type Cluster, resolveFact, statements, sourcesOf } from './facts.js';
import { some } from '../../../model/remarks.js';

const NODE_LOCAL = /^(node-?local-?dns|nodelocaldns)/;

/** The cluster's DNS, merged from inventories and from its workload, Service, ConfigMap and budget in dumps. */
export function joinDns(cluster: Cluster, workloads: readonly Workload[], services: readonly Service[]): Dns | undefined {
  const sources = sourcesOf(cluster, (fragment) => fragment.dns);
  const dumped = dumpedDns(cluster, workloads, services);
  if (dumped) sources.push({ value: dumped, written: false });
  return sources.length === 0 ? undefined : mergeSources({ kind: 'dns', name: '' }, sources, cluster.remarks);
}

function dumpedDns(cluster: Cluster, workloads: readonly Workload[], services: readonly Service[]): Dns | undefined {
  const found = workloads.filter((workload) => isDns(workload) && fromDump(workload, cluster));
  const workload = found.find((candidate) => candidate.kind === 'Deployment') ?? found[0];
  const service = services.find(
    (candidate) => isDnsService(candidate) && candidate.clusterIP !== undefined && fromDump(candidate, cluster),
  );
  const endpoints = services.find((candidate) => isDnsService(candidate) && candidate.endpoints !== undefined)?.endpoints;
  const corefile = resolveFact('dns', 'corefile', statements(cluster, 'corefile'), cluster.remarks);
  const local = workloads.find(
    (candidate) =>
      candidate.kind === 'DaemonSet' && (candidate.labels?.['k8s-app'] === 'node-local-dns' || NODE_LOCAL.test(candidate.name)),
  );
  const sameNodePreference = preferringSameNode(workload, service);
  const anchor = workload ?? service ?? corefile;
  if (!anchor) return undefined;
  const fields: Record<string, Place> = {};
  const put = <T extends object>(value: T, place: Place): T => {
    for (const field of Object.keys(value)) fields[field] = place;
    return value;
  };
  const image = workload?.images?.map(imageOf).find(({ name }) => /coredns|kube-?dns|skydns/i.test(name));
  const pods = workload?.pods ?? endpoints;
  const lameduck = corefile && lameduckOf(corefile.value);
  const dns = {
    ...(image && put({ provider: /coredns/i.test(image.name) ? 'coredns' : 'kube-dns' }, placeOf(workload!, 'images'))),
    ...(!image && corefile && put({ provider: 'coredns' }, corefile.place)),
    ...(image?.version !== undefined && put({ version: image.version }, placeOf(workload!, 'images'))),
    ...(workload && put({ workload: `${workload.namespace}/${workload.kind}/${workload.name}` }, placeOf(workload, 'name'))),
    ...(workload?.replicas !== undefined && put({ replicas: workload.replicas }, placeOf(workload, 'replicas'))),
    ...(pods && put({ pods }, workload?.pods ? placeOf(workload, 'pods') : placeOf(pods[0] ?? service!))),
    ...(workload?.budget && put({ budget: workload.budget }, placeOf(workload.budget))),
    ...(workload?.spreading && put({ spreading: workload.spreading }, placeOf(workload, 'spreading'))),
    ...(workload?.tolerations && put({ tolerations: workload.tolerations }, placeOf(workload, 'tolerations'))),
    ...(workload?.nodeSelector && put({ nodeSelector: workload.nodeSelector }, placeOf(workload, 'nodeSelector'))),
    ...(service?.clusterIP !== undefined && put({ clusterIP: service.clusterIP }, placeOf(service, 'clusterIP'))),
    ...(corefile && put({ corefile: corefile.value }, corefile.place)),
    ...(lameduck !== undefined && put({ lameduck }, corefile!.place)),
    ...(local && put({ nodeLocalCache: true }, placeOf(local))),
    ...(sameNodePreference && put({ preferSameNode: true }, sameNodePreference)),
  };
  const at: Origin = { ...('at' in anchor ? placeOf(anchor) : anchor.place), fields };
  if (workload) {
    const where = workload.pods
      ? `, ${workload.pods.length === 1 ? '1 pod' : `${workload.pods.length} pods`} on ${some(workload.pods.map((pod) => pod.node ?? 'no node yet'))}`
      : '';
    cluster.beliefs.push({
      text: `the cluster's DNS is ${dns.workload}${image?.version === undefined ? '' : ` ${image.version}`}${where}${sameNodePreference ? '; each node prefers its local pod' : ''}`,
      places: [placeOf(workload), ...(workload.pods ? [placeOf(workload, 'pods')] : [])],
      about: 'dns',
    });
  }
  return { ...dns, at };
}

/**
 * Why nodes prefer their local DNS pod: a setting of the Service, or of the platform.
 * internalTrafficPolicy Local has no fallback, so it does not count.
 */
function preferringSameNode(workload: Workload | undefined, service: Service | undefined): Place | undefined {
  if (service?.trafficDistribution === 'PreferSameNode') return placeOf(service, 'trafficDistribution');
  return workload && runsOnEveryNode(workload.namespace) ? placeOf(workload, 'namespace') : undefined;
}

export function isDns({ namespace = '', name, labels = {} }: Workload): boolean {
  const isInNamespace = dnsNamespaces().has(namespace) || namespace === 'default' || namespace === '';
  if (!isInNamespace || /autoscaler/.test(name) || NODE_LOCAL.test(name)) return false;
  const hasLabel = labels['k8s-app'] === 'kube-dns' || platformDns().some(({ label }) => label !== undefined && label in labels);
  return hasLabel || dnsNames().has(name) || name === 'cluster-dns';
}

/** Cluster DNS may run in any namespace, where a server for other clients looks the same. */
export const mayBeDns = (workload: Workload): boolean => isDns({ ...workload, namespace: 'kube-system' });

const isDnsService = ({ namespace, name }: Service): boolean =>
  (namespace === 'kube-system' && /^(kube-dns|coredns)$/.test(name)) ||
  platformDns().some((dns) => dns.namespace === namespace && dns.names[0] === name);

/** Whether an object may come from a dump. The DNS settings are not inferred from objects that are only handwritten. */
const fromDump = (object: Workload | Service, cluster: Cluster): boolean =>
  cluster.fragments.some(
    (fragment) =>
      fragment.authority === 'dumped' &&
      (fragment.at.file === object.at.file || fragment.pods !== undefined || fragment.services !== undefined),
  );

/** The longest `lameduck` of the health plugin: how long CoreDNS keeps answering after SIGTERM (https://coredns.io/plugins/health/). */
export function lameduckOf(corefile: string): string | undefined {
  const text = corefile.replace(/#.*$/gm, '');
  const found = [...text.matchAll(/\bhealth\b[^\n{}]*\{([^{}]*)\}/g)].flatMap(([, block]) => /\blameduck\s+(\S+)/.exec(block!)?.[1] ?? []);
  const known = found.filter((duration) => milliseconds(duration) !== undefined);
  return known.sort((a, b) => milliseconds(b)! - milliseconds(a)!)[0];
}
