import type { BundleSource } from '../../../kubernetes/platforms/bundle-source.js';

export const bundleSource: BundleSource = {
  url: 'https://github.com/siderolabs/talos/blob/main/pkg/machinery/constants/constants.go',
  releases: ({ tags, read }) =>
    tags
      .filter((tag) => /^v[1-9][\d.]+$/.test(tag))
      .map((release) => ({ release, text: read(release, 'pkg/machinery/constants/constants.go') })),
  components: { etcd: /DefaultEtcdVersion = "/, containerd: /DefaultContainerdVersion = "/, coredns: /DefaultCoreDNSVersion = "/ },
};
