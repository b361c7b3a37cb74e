/** Flags follow `kubeadm SUBCOMMAND --help` of 1.34. */
import { hasUnknown } from '../../../source/shell.js';
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import { withOptions } from '../../../input/runbooks/commands/options.js';
import {
  aliases,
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
import type { RefusedVersion } from '../../../input/runbooks/commands/refused-versions.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';
import { ETCD_PHASE } from './commands.js';
import { KUBEADM_OPTIONS } from './options.js';

const renew: Subcommand = { irrelevant: 'cert-dir= config=', read: () => tagged(INERT, { 'renews-certificates': true }) };
/** These phases keep the files that exist (https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/). */
const generate: Subcommand = { read: () => tagged(UNKNOWN, { 'generates-credentials': true }) };
const KUBECONFIG_PHASES = ['all', 'kubelet', 'controller-manager', 'scheduler'].map((phase) => `init phase kubeconfig ${phase}`).join(', ');
const FOUNDS_CLUSTER: Reading = { ...described('creates a new control plane', true), foundsCluster: true };
const patchesOf = ({ has }: Arguments): Pick<Reading, 'unreadContent'> => (has('patches') ? { unreadContent: 'the patches' } : {});

/** The simulation restarts etcd with the API server in any case, and skips no phase. */
const UPGRADE_FLAGS = 'config= patches= skip-phases= etcd-upgrade certificate-renewal';

/**
 * An upgrade renews the certificates of each component whose manifest it changes (kubernetes `cmd/kubeadm/app/phases/upgrade/staticpods.go`,
 * renewCertsByComponent). That of etcd often stays as it is.
 */
const RENEWED = [
  'apiserver',
  'apiserver-kubelet-client',
  'apiserver-etcd-client',
  'front-proxy-client',
  'admin.conf',
  'controller-manager.conf',
  'scheduler.conf',
];

function readUpgrade(args: Arguments, applies: boolean, version?: string): Reading {
  const { all, has, value } = args;
  const skippedPhases = [
    ...all('skip-phases').flatMap((phases) => phases.split(',')),
    ...(value('etcd-upgrade') === 'false' ? [ETCD_PHASE] : []),
  ];
  const unread = ['patches', 'config'].find((flag) => has(flag));
  const mayKeepCertificates =
    (value('certificate-renewal') ?? 'true') !== 'true' || has('config') || skippedPhases.includes('control-plane');
  const options = { unread: unread && `--${unread}`, skippedPhases, ...(!mayKeepCertificates && { renews: RENEWED }) };
  return {
    effect: { kind: 'installer-upgrade', applies, options, ...(version !== undefined && { version }) },
    unknownFlags: ['config', 'skip-phases'].flatMap((flag) => (has(flag) ? `--${flag}` : [])),
    ...patchesOf(args),
  };
}

/** From calls of `kubeadm upgrade apply` of 1.34. A version such as `v1.34.x` is taken for a placeholder. */
const REFUSED_VERSIONS: readonly RefusedVersion[] = [
  { pattern: /^v?1\.\d+$/, reason: 'it has no patch number', repair: 'write the patch number too' },
  { pattern: /^vv\d/, reason: 'it begins with vv', repair: 'remove one v' },
  { pattern: /^v?1\.[\d.-]+\*$/, reason: 'it is a pattern', repair: 'write the exact version' },
  { pattern: /^v?1\.\d+\.\d+-00$/, reason: 'it ends in the revision of a package', repair: 'remove the revision' },
];
/** It counts as a pre-release. */
const REVISION: RefusedVersion = { ...REFUSED_VERSIONS.at(-1)!, pattern: /^v?1\.\d+\.\d+-\d+\.\d+$/ };

function refusalOf(version: string, { has }: Arguments): Pick<Reading, 'caveat'> {
  const allowsUnstable = has('force', 'allow-experimental-upgrades');
  const refusal = [...REFUSED_VERSIONS, ...(allowsUnstable ? [] : [REVISION])].find(({ pattern }) => pattern.test(version));
  if (!refusal) return {};
  const message = `kubeadm refuses the version ${version}, because ${refusal.reason}`;
  return { caveat: { key: 'refused version', severity: 'error', isMistake: true, message, advice: refusal.repair } };
}

const kubeadm: Program = defineProgram({
  modelled: 'dry-run h|help',
  irrelevant: 'kubeconfig= rootfs= v= vmodule= ignore-preflight-errors=',
  readOnly:
    'certs check-expiration, alpha certs check-expiration, upgrade plan, upgrade diff, version, config images list, config print, token list',
  inert: 'config images pull, token create, token delete, token generate, certs certificate-key',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    'upgrade apply': {
      irrelevant: 'y|yes print-config allow-release-candidate-upgrades',
      modelled: `${UPGRADE_FLAGS} f|force allow-experimental-upgrades`,
      read(args) {
        const { operands, has } = args;
        // With --config, the version is in that file.
        const [first = has('config') ? '' : undefined] = operands;
        if (first === undefined || first === 'phase') return UNKNOWN;
        const exact = operands.find((operand) => /^v?\d+\.\d+\.\d+/.test(operand) && !hasUnknown(operand));
        const version = exact ?? (hasUnknown(first) ? undefined : versionIn(first));
        return { ...readUpgrade(args, true, version), ...refusalOf(first, args), ...(version === undefined && { unknownVersion: first }) };
      },
    },
    'upgrade node phase kubelet-config': { modelled: 'patches=', read: (args) => ({ ...INERT, ...patchesOf(args) }) },
    'upgrade node config': { irrelevant: 'kubelet-version=', read: () => INERT },
    'upgrade node': { modelled: UPGRADE_FLAGS, read: (args) => readUpgrade(args, false) },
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
    'init phase certs all': generate,
    ...aliases(KUBECONFIG_PHASES, generate),
    'init phase upload-certs': always(INERT),
    init: { read: ({ operands }) => (operands[0] === 'phase' ? UNKNOWN : FOUNDS_CLUSTER) },
  },
});

export const programs: readonly ProgramGroup[] = [
  programGroup({ actsOnHost: true, succeeds: true }, { kubeadm: withOptions(KUBEADM_OPTIONS, kubeadm) }),
];
