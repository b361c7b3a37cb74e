import { kubeadmLayout } from '../kubeadm/commands.js';
import type { Platform } from '../platform.js';

export const kubespray: Platform = {
  name: 'kubespray',
  title: 'kubespray',
  etcdMemberOfLostNode: 'stays',
  // kubernetes-sigs/kubespray, `kube_apiserver_endpoint`
  hasLocalKubelet: ({ loadBalancers }) => !loadBalancers.some(({ fronts }) => fronts === 'kube-apiserver'),
  commands: kubeadmLayout,
};
