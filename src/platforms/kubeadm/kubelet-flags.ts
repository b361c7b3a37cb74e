/** Stands for the value of a kubelet flag that only /var/lib/kubelet/kubeadm-flags.env sets. */
export const SET_BY_KUBEADM = 'kubeadm-flags.env';

/** Whether `kubeadm upgrade` removes a flag, given as name=value, from that file (https://github.com/kubernetes/kubernetes/pull/133778). */
export const isRemovedByKubeadm = (flag: string): boolean => flag === `pod-infra-container-image=${SET_BY_KUBEADM}`;
