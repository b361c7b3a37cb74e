import type { BundleSource } from '../../../kubernetes/platforms/bundle-source.js';
import { isSince } from '../../../kubernetes/versions.js';

export const bundleSource: BundleSource = {
  url: 'https://github.com/rancher/rke2/tags',
  releases: ({ tags, read }) =>
    tags
      .filter((tag) => /^v[\d.]+\+rke2r\d+$/.test(tag) && isSince(tag, '1.24'))
      .map((release) => ({ release, text: read(release, 'Dockerfile', 'scripts/version.sh', 'scripts/build-images') })),
  components: {
    etcd: /ETCD_VERSION:-/,
    containerd: /hardened-containerd:/,
    coredns: /hardened-coredns:/,
    'ingress-nginx': /nginx-ingress-controller:(?:nginx-)?|INGRESS_NGINX_(?:HARDENED_)?TAG=/,
    traefik: /-traefik:/,
  },
};
