/** The programs of k3s. Those of RKE2 have the same subcommands. */
import {
  defineProgram,
  INERT,
  type Program,
  type ProgramGroup,
  programGroup,
  QUICK_CHANGE,
  READ_ONLY,
  tagged,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';

/** A rotation only copies and deletes certificate files (k3s-io/k3s `pkg/cli/cert/cert.go`). The bound is our own estimate. */
const ROTATION_TIME = '10s';

export const distribution: Program = defineProgram({
  readOnly: 'check-config, token list, secrets-encrypt status',
  inert: 'token create',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    // https://docs.k3s.io/cli/etcd-snapshot#restoring-snapshots. It is not simulated, but all servers must be stopped for it.
    server: {
      modelled: 'cluster-reset-restore-path=',
      read({ value }) {
        const file = value('cluster-reset-restore-path');
        return file === undefined
          ? UNKNOWN
          : { ...UNKNOWN, memberChange: { kind: 'restore', file, dataFolder: undefined, name: undefined, members: [] } };
      },
    },
    'certificate check': { read: () => READ_ONLY },
    // The service creates the new certificates at its next start (k3s-io/k3s#4632).
    'certificate rotate': { irrelevant: 's|service= d|data-dir=', read: () => ({ ...INERT, longestRun: ROTATION_TIME }) },
    certificate: { read: ({ operands }) => tagged(QUICK_CHANGE, { 'replaces-ca': operands[0] === 'rotate-ca' }) },
    'etcd-snapshot': {
      irrelevant: 'name= dir= d|data-dir= snapshot-compress s3 s3-bucket= s3-endpoint= s3-folder= s3-region= s3-access-key= s3-secret-key=',
      read({ operands: [verb = 'save'], value, has }) {
        // The name gets the node and a timestamp (https://docs.rke2.io/datastore/backup_restore).
        const saves = has('s3') ? [] : [value('dir') ?? []].flat().map((folder) => `${folder}/${value('name') ?? 'on-demand'}-*`);
        if (verb === 'save') return tagged({ ...INERT, immediate: false, footprint: { saves } }, { 'backs-up-etcd': true });
        return verb === 'ls' || verb === 'list' ? READ_ONLY : UNKNOWN;
      },
    },
  },
});

/** https://docs.k3s.io/upgrades/killall; rancher/rke2 `bundle/bin/rke2-killall.sh` */
export const killAll =
  (component: string): Program =>
  () => ({ effect: { kind: 'kill-all', component } });

/** https://docs.k3s.io/installation/uninstall */
export const uninstall: Program = () => ({ effect: { kind: 'uninstall-node' } });

export const programs: readonly ProgramGroup[] = [
  programGroup({}, { k3s: distribution, 'k3s-killall.sh': killAll('k3s'), 'k3s-uninstall.sh k3s-agent-uninstall.sh': uninstall }),
];
