import type { BundleSource } from '../../../kubernetes/platforms/bundle-source.js';

/** The release notes of each minor version open with a table, which has one paragraph for each release. */
export const bundleSource: BundleSource = {
  url: 'https://github.com/rancher/k3s-product-docs/tree/main/docs/latest/modules/en/pages',
  releases: ({ read }) =>
    read('HEAD', 'docs/latest/modules/en/pages/release-notes*')
      .split(/\n\s*\n/)
      .flatMap((text) => {
        const release = /^\| .*\[(v[\d.]+)\+?(k3s\d+)\]/.exec(text)?.slice(1).join('+');
        return release === undefined ? [] : { release, text };
      }),
  components: {
    etcd: /etcd\/releases\/tag\//,
    containerd: /containerd\/releases\/tag\//,
    coredns: /coredns\/releases\/tag\//,
    traefik: /traefik\/releases\/tag\//,
  },
};
