/** The webhook admits the eviction of every pod that runs no virtual machine (kubevirt/kubevirt `pod-eviction-admitter.go`). */
import type { Addon } from '../../../kubernetes/addons/addon.js';

export const kubeVirt: Addon = {
  name: 'KubeVirt',
  requests: [],
  evictionAdmission: {
    isOwn: (name) => name === 'virt-launcher-eviction-interceptor.kubevirt.io',
    guarded: ({ workloads }) =>
      workloads.filter(({ kind, labels }) => kind === 'VirtualMachineInstance' || labels?.['kubevirt.io'] === 'virt-launcher'),
  },
  detect: () => [],
};
