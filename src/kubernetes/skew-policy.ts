import type { Inventory } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { compareMinors, parseVersion, supportedKubeletSkew, type Version } from './versions.js';

/**
 * The oldest versions that components of unknown version can have under https://kubernetes.io/releases/version-skew-policy/. Kubelets are
 * never newer than kube-apiserver. Kubelets and kube-proxies are at most three minors older (two before 1.25). Each value is a `.0`
 * release.
 */
export interface Oldest {
  readonly apiServer: string;
  /** Kubelets and kube-proxies. */
  readonly onNodes: string;
  /** The known version behind the bounds, as a clause: `kubelets are v1.33.4`. */
  readonly because: string;
}

/** Undefined if no version is known. */
export const oldestBySkew = memoize((inventory: Inventory): Oldest | undefined => {
  const { controlPlane, kubernetesVersion, nodes } = inventory;
  const given = newest([controlPlane?.apiserver?.version ?? kubernetesVersion]);
  const beside = given ?? newest(nodes.map(({ kubeletVersion }) => kubeletVersion));
  if (!beside || beside.major !== 1) return undefined;
  const skew = supportedKubeletSkew({ ...beside, minor: beside.minor - 3 });
  return {
    apiServer: `v1.${beside.minor}.0`,
    onNodes: `v1.${Math.max(0, beside.minor - skew)}.0`,
    because: given ? `kube-apiserver is ${beside.text}` : `kubelets are ${beside.text}`,
  };
});

/** The version of kube-apiserver, whose minor no kubelet may exceed. Undefined if it is not known. */
export const newestBySkew = ({ controlPlane, kubernetesVersion }: Inventory): Version | undefined =>
  newest([controlPlane?.apiserver?.version ?? kubernetesVersion]);

function newest(texts: readonly (string | undefined)[]): Version | undefined {
  let found: Version | undefined;
  for (const text of new Set(texts)) {
    const version = text === undefined ? undefined : parseVersion(text);
    if (version && (!found || compareMinors(version, found) > 0)) found = version;
  }
  return found;
}
