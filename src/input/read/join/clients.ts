import { fromAddons } from '../../../kubernetes/addons/installations.js';
import { podVendors } from '../../../kubernetes/balancers/vendors.js';
import type { Client, Networking, Workload } from '../../../model/inventory.js';
import { lazy } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { regex } from '../../../model/regex.js';
import type { Fragment } from '../fragment.js';
import { imageOf } from '../kubectl/image.js';
import { mergeSources } from '../merge.js';
import { type Cluster, sourcesOf, withInferred } from './facts.js';
import { joinNamed } from './named.js';

/** Programs that watch the API, by the path of their image. `cni` is set for the node agent of a network plugin. */
const knownClients = lazy((): readonly { readonly image: RegExp; readonly role: string; readonly cni?: string }[] => [
  { image: /(^|\/)calico[/-]?node$|calico\/node$/, role: 'cni', cni: 'calico' },
  { image: /calico[/-](kube-controllers|typha|apiserver)$/, role: 'cni' },
  { image: /(^|\/)cilium(-ci)?$/, role: 'cni', cni: 'cilium' },
  { image: /cilium[/-]operator(-generic|-aws|-azure)?$/, role: 'cni' },
  { image: /(^|\/)(mirrored-)?flannel(-flannel|cni-flannel|io-flannel)?$/, role: 'cni', cni: 'flannel' },
  { image: /weave-?(kube|npc)$/, role: 'cni', cni: 'weave' },
  { image: /antrea-(agent|controller|ubuntu|ubi)/, role: 'cni', cni: 'antrea' },
  { image: /kube-router$/, role: 'cni', cni: 'kube-router' },
  { image: /kindnetd$/, role: 'cni', cni: 'kindnet' },
  { image: /amazon-k8s-cni$/, role: 'cni', cni: 'amazon-vpc-cni' },
  { image: /(^|\/)kube-ovn$/, role: 'cni', cni: 'kube-ovn' },
  {
    image:
      /(ingress-nginx\/controller|nginx-ingress-controller|nginx-ingress|haproxy-ingress(-controller)?|kubernetes-ingress|kong|ambassador|emissary)$/,
    role: 'ingress',
  },
  { image: /(istio\/pilot|istiod|pilot|linkerd.*\/controller|linkerd-controller)$/, role: 'mesh' },
  { image: regex`(^|/)${podVendors()}$`, role: 'balancer' },
  { image: /(metrics-server|kube-state-metrics)(-amd64|-arm64)?$/, role: 'metrics' },
  {
    image:
      /(prometheus-operator|cert-manager-controller|cluster-autoscaler|external-dns|argoexec|application-controller|source-controller|kustomize-controller|helm-controller)$/,
    role: 'operator',
  },
  { image: /(csi-(attacher|provisioner|resizer|snapshotter)|snapshot-controller|local-path-provisioner)$/, role: 'storage' },
  ...fromAddons(({ apiClient }) => apiClient),
]);

/** Other API clients, recognized by their images. Their client-go version is unknown unless an inventory states it. */
export function joinClients(
  cluster: Cluster,
  workloads: readonly Workload[],
): { readonly clients: Client[]; readonly cni: { readonly name: string; readonly workload: Workload } | undefined } {
  const found = new Map<string, Client>();
  let cni: { name: string; workload: Workload } | undefined;
  for (const workload of workloads) {
    for (const image of workload.images ?? []) {
      const { path } = imageOf(image);
      const known = knownClients().find((candidate) => candidate.image.test(path));
      if (!known) continue;
      if (known.cni !== undefined) cni ??= { name: known.cni, workload };
      const client = workload.name;
      if (found.has(client)) continue;
      const nodes = workload.kind === 'DaemonSet' ? [] : [...new Set(workload.pods?.flatMap((pod) => pod.node ?? []))];
      const place = placeOf(workload, 'images');
      found.set(client, {
        name: client,
        image,
        role: known.role,
        ...(nodes.length > 0 && { nodes }),
        at: {
          ...placeOf(workload),
          fields: { image: place, name: placeOf(workload, 'name'), role: place, nodes: placeOf(workload, 'pods') },
          basis: { role: 'joined' },
        },
      });
    }
  }
  const dumped: Fragment = {
    format: 'kubectl',
    authority: 'dumped',
    at: { file: '', pointer: '' },
    clients: [...found.values()],
    problems: [],
  };
  return { clients: joinNamed({ ...cluster, fragments: [...cluster.fragments, dumped] }, 'clients', 'client', ({ name }) => name), cni };
}

/** The pod network, with the CNI that an agent's image shows. */
export function joinNetworking(
  cluster: Cluster,
  cni: { readonly name: string; readonly workload: Workload } | undefined,
): Networking | undefined {
  const sources = sourcesOf(cluster, (fragment) => fragment.networking);
  if (cni) {
    const at = withInferred(placeOf(cni.workload), 'cni', placeOf(cni.workload, 'images'));
    sources.push({ value: { cni: cni.name, at }, written: false });
  }
  return sources.length === 0 ? undefined : mergeSources({ kind: 'networking', name: '' }, sources, cluster.remarks);
}
