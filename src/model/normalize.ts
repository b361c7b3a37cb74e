import { memoizeRecent } from './memoize.js';
import type { ControlPlane, Etcd, Node } from './inventory.js';
import { definedFields } from './values.js';

/**
 * Normalizes a node's values: `docker 20.10.24` becomes `docker://20.10.24`, and the flag `--cloud_config` becomes `cloud-config`. Returns
 * the same object if nothing changes.
 */
export function normalizeNode(node: Node): Node {
  const runtime = node.containerRuntimeVersion;
  const spelled = runtime === undefined ? undefined : normalizeRuntime(runtime);
  const kubelet = normalizeFlags(node.kubelet);
  const kubeProxy = normalizeFlags(node.kubeProxy);
  const osImage = node.osImage === undefined ? undefined : normalizeImage(node.osImage);
  if (osImage === node.osImage && spelled === runtime && kubelet === node.kubelet && kubeProxy === node.kubeProxy) return node;
  const { containerRuntimeVersion: _, ...rest } = node;
  return { ...rest, ...definedFields({ osImage, containerRuntimeVersion: spelled, kubelet, kubeProxy }) };
}

export function normalizeControlPlane(given: ControlPlane): ControlPlane {
  const { apiserver, controllerManager, scheduler } = given;
  return {
    ...given,
    ...(apiserver && { apiserver: normalizeFlags(apiserver) }),
    ...(controllerManager && { controllerManager: normalizeFlags(controllerManager) }),
    ...(scheduler && { scheduler: normalizeFlags(scheduler) }),
  };
}

export const normalizeEtcd = (given: Etcd): Etcd => normalizeFlags(given);

const normalizeImage = memoizeRecent((given: string): string =>
  /^amazon linux 2( \(karoo\))?$/i.test(given.trim()) ? 'Amazon Linux 2' : given,
);

/** Converts to the CRI format (`containerd://1.7.2`). Undefined if the runtime is not recognized. */
const normalizeRuntime = memoizeRecent((given: string): string | undefined => {
  const [, scheme, rest] = /^\s*([A-Za-z][A-Za-z0-9-]*):\/\/(.*)$/.exec(given) ?? [];
  if (scheme !== undefined && rest !== undefined) return /[A-Z\s]/.test(scheme + rest) ? `${nameOf(scheme)}://${rest.trim()}` : given;
  const loose = /^\s*(containerd|docker|cri-?o)(?:[\s:/@=_-]+v?(\d\S*))?\s*$/i.exec(given);
  return loose ? `${nameOf(loose[1]!)}://${loose[2] ?? ''}` : undefined;
});

const nameOf = (runtime: string): string => (/^crio$/i.test(runtime) ? 'cri-o' : runtime.toLowerCase());

/** Removes leading dashes and replaces `_` with `-` (component-base `cli/flag`, WordSepNormalizeFunc). */
function normalizeFlags<T extends { readonly flags?: Readonly<Record<string, string>> } | undefined>(given: T): T {
  const flags = given?.flags;
  if (!flags || !Object.keys(flags).some((name) => /^-|_/.test(name))) return given;
  return { ...given, flags: Object.fromEntries(Object.entries(flags).map(([name, value]) => [normalizeFlag(name), value])) };
}

const normalizeFlag = (name: string): string => name.replace(/^-+/, '').replaceAll('_', '-');
