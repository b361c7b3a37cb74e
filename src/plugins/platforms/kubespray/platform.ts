import { kubeadmLayout } from '../kubeadm/commands.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';

/** The certificates are named after each host (kubernetes-sigs/kubespray `roles/etcdctl_etcdutl/templates/etcdctl.sh.j2`). */
export const ETCDCTL_WRAPPER = 'etcdctl.sh';

export const kubespray: Platform = {
  name: 'kubespray',
  title: 'kubespray',
  etcdMemberOfLostNode: 'stays',
  // kubernetes-sigs/kubespray, `kube_apiserver_endpoint`
  hasLocalKubelet: ({ loadBalancers }) => !loadBalancers.some(({ fronts }) => fronts === 'kube-apiserver'),
  commands: { ...kubeadmLayout, name: 'kubespray', etcdctl: ETCDCTL_WRAPPER },
};
