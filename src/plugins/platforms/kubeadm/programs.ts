/** Flags follow `kubeadm SUBCOMMAND --help` of 1.34. */
import { hasUnknown } from '../../../source/shell.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import {
  always,
  defineProgram,
  described,
  hostStep,
  INERT,
  type Program,
  type ProgramGroup,
  programGroup,
  type Reading,
  type Subcommand,
  tagged,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';

const renew: Subcommand = { irrelevant: 'cert-dir= config=', read: () => tagged(INERT, { 'renews-certificates': true }) };
/** An upgrade restarts etcd with the API server whether or not its version changes. */
const UPGRADE_FLAGS = 'certificate-renewal etcd-upgrade';
const patchesOf = ({ has }: Arguments): Pick<Reading, 'unreadContent'> => (has('patches') ? { unreadContent: 'the patches' } : {});

const kubeadm: Program = defineProgram({
  modelled: 'dry-run h|help',
  irrelevant: 'kubeconfig= rootfs= v= vmodule= ignore-preflight-errors=',
  readOnly: 'certs check-expiration, upgrade plan, upgrade diff, version, config images list, config print, token list',
  inert: 'config images pull, token create, token delete, token generate, certs certificate-key',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'upgrade apply': {
      irrelevant: `${UPGRADE_FLAGS} y|yes f|force print-config allow-experimental-upgrades allow-release-candidate-upgrades`,
      modelled: 'config= patches=',
      read(args) {
        const { operands, has } = args;
        // With --config, the version is in that file.
        const [first = has('config') ? '' : undefined] = operands;
        if (first === undefined || first === 'phase') return UNKNOWN;
        const exact = operands.find((operand) => /^v?\d+\.\d+\.\d+/.test(operand) && !hasUnknown(operand));
        const version = exact ?? (hasUnknown(first) ? undefined : versionIn(first));
        const effect = { kind: 'installer-upgrade', applies: true } as const;
        const unread = { unknownFlags: has('config') ? ['--config'] : [], ...patchesOf(args) };
        return version === undefined ? { effect, ...unread, unknownVersion: first } : { effect: { ...effect, version }, ...unread };
      },
    },
    'upgrade node phase kubelet-config': { modelled: 'patches=', read: (args) => ({ ...INERT, ...patchesOf(args) }) },
    'upgrade node config': { irrelevant: 'kubelet-version=', read: () => INERT },
    'upgrade node': {
      modelled: 'patches=',
      irrelevant: UPGRADE_FLAGS,
      read: (args) => ({ effect: { kind: 'installer-upgrade', applies: false }, ...patchesOf(args) }),
    },
    reset: {
      irrelevant: 'f|force cert-dir= cleanup-tmp-dir cri-socket=',
      read: ({ operands }) =>
        tagged(operands[0] === 'phase' ? UNKNOWN : { effect: { kind: 'reset-node' } }, { 'may-remove-etcd-member': true }),
    },
    join: {
      modelled: 'experimental-control-plane|control-plane apiserver-advertise-address= patches=',
      irrelevant: `apiserver-bind-port= certificate-key= cri-socket= discovery-file= discovery-token=
        discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification tls-bootstrap-token= token=`,
      read(args) {
        const { operands, has, value } = args;
        const [endpoint] = operands;
        if (endpoint === 'phase') return UNKNOWN;
        const addresses = Object.entries({ endpoint, address: value('apiserver-advertise-address') });
        const join = Object.fromEntries(addresses.filter(([, given]) => given !== undefined && !hasUnknown(given)));
        return { ...hostStep({ action: 'add', role: has('control-plane') ? 'control-plane' : 'worker', join }), ...patchesOf(args) };
      },
    },
    'certs renew': renew,
    'alpha certs renew': renew,
    'init phase certs ca': { read: () => tagged(UNKNOWN, { 'replaces-ca': true }) },
    'init phase upload-certs': always(INERT),
    init: { read: ({ operands }) => (operands[0] === 'phase' ? UNKNOWN : described('creates a new control plane', true)) },
  },
});

export const programs: readonly ProgramGroup[] = [programGroup({ actsOnHost: true, succeeds: true }, { kubeadm })];
