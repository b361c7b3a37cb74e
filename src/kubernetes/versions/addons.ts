/** The Kubernetes versions that add-ons support, according to their maintainers. */

/** When the sources were last updated, and the newest Kubernetes minor that any of them listed. */
export const ADDON_TABLE = { date: '2026-08', kubernetes: '1.36' } as const;

export interface AddonSupport {
  readonly name: string;
  /** Its names in an `upgrade` step or as a Helm chart. */
  readonly components: readonly string[];
  /** Matches the repository of the image whose tag is its version. */
  readonly image: RegExp;
  /** The version that a chart version installs, if they differ. */
  readonly versionOfChart?: (chart: string) => string | undefined;
  /**
   * Entries of the form `release: oldest-newest`, in ascending order. A release is a minor version, a patch from which on the entry
   * applies, or a range `first..last`. Some sources name no newest Kubernetes version.
   */
  readonly releases: string;
  readonly source: string;
}

/** Products that have no folder in `addons/`, because nothing else about them is modelled. */
export const OTHER_ADDON_SUPPORT: readonly AddonSupport[] = [
  {
    name: 'Calico',
    components: ['calico', 'calico-node', 'tigera-operator'],
    image: /calico[/-]node$/,
    // The upper bounds of 3.29 and 3.31 were raised later: https://github.com/orgs/projectcalico/discussions/11717
    releases: '3.26..3.27: 1.24-1.28, 3.28: 1.27-1.30, 3.29: 1.29-1.32, 3.31: 1.32-1.35',
    source: 'https://github.com/tigera/docs/tree/main/calico_versioned_docs',
  },
  {
    name: 'cert-manager',
    components: ['cert-manager'],
    image: /cert-manager-controller$/,
    releases: `1.0..1.1: 1.11-1.21, 1.2..1.4: 1.16-1.21, 1.5: 1.16-1.22, 1.6: 1.17-1.22, 1.7: 1.18-1.23, 1.8: 1.19-1.24, 1.9: 1.20-1.24,
      1.10: 1.20-1.26, 1.11: 1.21-1.27, 1.12: 1.22-1.32, 1.13: 1.21-1.27, 1.14: 1.24-1.31, 1.15..1.16: 1.25-1.32, 1.17..1.18: 1.29-1.33,
      1.19: 1.31-1.35, 1.20: 1.32-1.35, 1.21: 1.33-1.36`,
    source: 'https://github.com/cert-manager/website/blob/master/content/docs/releases/README.md',
  },
  {
    name: 'Cilium',
    components: ['cilium'],
    image: /cilium[/-]cilium$/,
    // Before 1.18: kubeVersion in cilium/charts, and the upper bounds of the .0 releases in pluralsh/console `static/compatibilities`.
    releases: `1.10: 1.16-1.21, 1.11: 1.16-1.23, 1.12: 1.16-1.24, 1.13: 1.16-1.26, 1.14: 1.16-1.27, 1.15: 1.16-1.29, 1.16: 1.21-1.30,
      1.17: 1.21-1.32, 1.18: 1.30-1.33`,
    source: 'https://docs.cilium.io/en/stable/network/kubernetes/compatibility/',
  },
  {
    name: 'ingress-nginx',
    components: ['ingress-nginx'],
    image: /ingress-nginx\/controller(?:-chroot)?$/,
    versionOfChart: (chart) => (/^4\.\d\d\b/.test(chart) ? `1${chart.slice(1)}` : undefined),
    releases: `1.3.1: 1.20-1.24, 1.4: 1.22-1.25, 1.5: 1.23-1.25, 1.6: 1.23-1.26, 1.7..1.8: 1.24-1.27, 1.9: 1.25-1.28, 1.9.6: 1.25-1.29,
      1.10: 1.26-1.29, 1.10.1..1.11: 1.26-1.30, 1.12: 1.28-1.32, 1.13: 1.29-1.33, 1.14: 1.30-1.34, 1.15: 1.31-1.35`,
    source: 'https://github.com/kubernetes/ingress-nginx/blob/main/README.md',
  },
  {
    name: 'Istio',
    components: ['istio', 'istiod'],
    image: /istio(?:-release|\/release)?[/-]pilot$/,
    // 1.13 to 1.22 agree with istio/istio.io `data/compatibility/supportStatus.yml`.
    releases: `1.10: 1.18-1.21, 1.11: 1.18-1.22, 1.12: 1.19-1.22, 1.13: 1.20-1.23, 1.14: 1.21-1.24, 1.15..1.16: 1.22-1.25, 1.17: 1.23-1.26,
      1.18: 1.24-1.27, 1.19: 1.25-1.28, 1.20: 1.25-1.29, 1.21: 1.26-1.29, 1.22..1.23: 1.27-1.30, 1.24: 1.28-1.31, 1.25: 1.29-1.32,
      1.26..1.27: 1.29-1.33, 1.28: 1.30-1.34, 1.29: 1.31-1.35, 1.30: 1.32-1.36`,
    source: 'https://github.com/endoflife-date/endoflife.date/blob/master/products/istio.md',
  },
];
