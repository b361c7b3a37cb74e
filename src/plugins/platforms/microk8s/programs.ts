/** MicroK8s and its snap (https://canonical.com/microk8s/docs/snap-refreshes, https://microk8s.io/docs/configuring-services, snap(8)). */
import { hasUnknown } from '../../../source/shell.js';
import {
  defineProgram,
  described,
  hostStep,
  INERT,
  type Program,
  type ProgramGroup,
  programGroup,
  READ_ONLY,
  type Subcommand,
  tagged,
  UNKNOWN,
} from '../../../input/runbooks/commands/program.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';
import { onUnits } from '../../../input/runbooks/commands/programs/systemctl.js';

const SNAP = 'microk8s';

const microk8s: Program = defineProgram({
  modelled: 'h|help',
  readOnly: 'version, config, inspect',
  inert: 'add-node',
  subcommands: {
    status: {
      modelled: 'w|wait-ready',
      irrelevant: 't|timeout= format= a|addon=',
      read: ({ has }) => (has('wait-ready') ? hostStep({ action: 'gate', gate: 'node-ready' }) : READ_ONLY),
    },
    // It removes the containers too (canonical/microk8s `microk8s-resources/wrappers/microk8s-stop.wrapper`).
    stop: { read: () => ({ effect: { kind: 'kill-all', component: SNAP } }) },
    start: { read: () => onUnits('start', [SNAP]) },
    join: {
      modelled: 'worker',
      irrelevant: 'skip-verify',
      read: ({ has }) => hostStep({ action: 'add', role: has('worker') ? 'worker' : 'control-plane' }),
    },
    // `scripts/wrappers/leave.py` removes the node from dqlite and resets it; `remove_node.py` deletes its Node.
    leave: { read: () => ({ effect: { kind: 'reset-node' } }) },
    'remove-node': {
      irrelevant: 'force',
      read: ({ operands }) => (operands.length === 1 ? { effect: { kind: 'delete-nodes', nodes: { names: operands } } } : UNKNOWN),
    },
  },
});

const refresh: Subcommand = {
  modelled: 'channel= list time hold unhold',
  unsimulated: 'revision=',
  irrelevant: 'classic stable candidate beta edge',
  read({ operands, has, value }) {
    if (has('list', 'time')) return READ_ONLY;
    if (has('hold', 'unhold')) return INERT;
    if (!operands.includes(SNAP))
      return tagged(described('refreshes snaps and restarts their services'), { 'upgrades-packages': operands.length === 0 });
    const channel = value('channel') ?? '';
    const to = versionIn(channel.replace(/[/-].*/, ''));
    const step = hostStep({ action: 'upgrade', component: SNAP, ...(to !== undefined && { to }) });
    return {
      ...step,
      ...(to === undefined && { unknownVersion: hasUnknown(channel) ? channel : '' }),
      ...(operands.length > 1 && { unreadContent: 'the other snaps' }),
    };
  },
};

const service = (operation: 'start' | 'stop' | 'restart'): Subcommand => ({
  irrelevant: 'enable disable',
  read: ({ operands }) =>
    operands.length === 0
      ? UNKNOWN
      : onUnits(
          operation,
          operands.map((name) => (name.includes('.') ? `snap.${name}` : name)),
        ),
});

const snap: Program = defineProgram({
  modelled: 'h|help',
  readOnly: 'list, info, find, changes, change, tasks, services, logs, version, get',
  inert: 'alias, save, switch',
  subcommands: {
    // snapd refuses to remove the active revision.
    remove: {
      modelled: 'revision=',
      irrelevant: 'purge',
      read: ({ has }) => (has('revision') ? INERT : described('removes snaps', false)),
    },
    refresh,
    revert: refresh,
    start: service('start'),
    stop: service('stop'),
    restart: service('restart'),
  },
});

export const programs: readonly ProgramGroup[] = [programGroup({ actsOnHost: true }, { microk8s, snap })];
