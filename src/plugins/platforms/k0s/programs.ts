/** k0sproject/k0s `docs/upgrade.md`; k0sproject/k0sctl `README.md`. */
import {
  always,
  defineProgram,
  described,
  type Program,
  type ProgramGroup,
  programGroup,
  SLOW_INERT,
  tagged,
} from '../../../input/runbooks/commands/program.js';
import { onUnits } from '../../../input/runbooks/commands/programs/systemctl.js';

const backup = always(tagged(SLOW_INERT, { 'backs-up-etcd': true }));

const k0s: Program = defineProgram({
  modelled: 'h|help',
  irrelevant: 'd|debug v|verbose data-dir=',
  readOnly: 'status, version, sysinfo, etcd member-list, kubeconfig admin, config validate, token list',
  inert: 'token create',
  subcommands: {
    stop: { read: () => onUnits('stop', ['k0s']) },
    start: { read: () => onUnits('start', ['k0s']) },
    reset: { read: () => ({ effect: { kind: 'uninstall-node' } }) },
    'etcd leave': always(tagged(described('removes an etcd member', true), { 'may-remove-etcd-member': true })),
    backup,
  },
});

const k0sctl: Program = defineProgram({
  modelled: 'dry-run h|help',
  irrelevant: 'c|config= d|debug',
  readOnly: 'kubeconfig, version, init',
  subcommands: {
    apply: {
      modelled: 'no-drain',
      irrelevant: 'kubeconfig-out= kubeconfig-api-address= kubeconfig-user= kubeconfig-cluster= disable-downgrade-check',
      read: ({ has }) => ({ effect: { kind: 'cluster-upgrade', by: 'installer', drains: !has('no-drain') } }),
    },
    backup,
  },
});

export const programs: readonly ProgramGroup[] = [programGroup({ actsRemotely: true }, { k0sctl }), programGroup({}, { k0s })];
