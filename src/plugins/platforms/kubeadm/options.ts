/**
 * The options that kubeadm 1.18, 1.23, 1.30 or 1.34 accepts, from `--help` and from calls of those programs, with the experimental names that
 * `--control-plane` and `--patches` had in between. `npm run lab -- options` compares them with the installed kubeadm.
 */
import type { OptionTable } from '../../../input/runbooks/commands/options.js';

const WORKFLOW = 'config= dry-run ignore-preflight-errors= skip-phases=';
const PATCHES = 'patches= experimental-patches= k|experimental-kustomize=';
const UPGRADE = `${WORKFLOW} ${PATCHES} certificate-renewal etcd-upgrade kubeconfig=`;
const VERSIONS = 'allow-experimental-upgrades allow-release-candidate-upgrades feature-gates= print-config';

export const KUBEADM_OPTIONS: OptionTable = {
  program: 'kubeadm',
  releases: '1.18 to 1.34',
  global: `rootfs= v|v=level vmodule=vmodule add-dir-header alsologtostderr log-backtrace-at= log-dir= log-file= log-file-max-size= logtostderr
    one-output skip-headers skip-log-headers stderrthreshold=`,
  nested: /^(?:phase|config)$/,
  commands: {
    'upgrade apply': { options: `${UPGRADE} ${VERSIONS} f|force image-pull-timeout=duration y|yes` },
    'upgrade node': { options: `${UPGRADE} kubelet-version=` },
    'upgrade plan': {
      options: `${VERSIONS} allow-missing-template-keys config= etcd-upgrade ignore-preflight-errors= kubeconfig= experimental-output=
        o|output= show-managed-fields`,
    },
    reset: { options: `${WORKFLOW} cert-dir= cleanup-tmp-dir cri-socket= f|force kubeconfig=` },
    join: {
      options: `${WORKFLOW} ${PATCHES} apiserver-advertise-address= apiserver-bind-port=int certificate-key= control-plane
        experimental-control-plane cri-socket= discovery-file= discovery-token= discovery-token-ca-cert-hash=
        discovery-token-unsafe-skip-ca-verification node-name= tls-bootstrap-token= token=`,
    },
    'certs renew': { options: 'cert-dir= config= kubeconfig= csr-dir= csr-only' },
  },
};
