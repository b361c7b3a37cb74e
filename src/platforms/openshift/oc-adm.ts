/** The subcommands of `oc adm` that kubectl lacks (openshift/oc `pkg/cli/admin`). */
import { always, described, INERT, READ_ONLY, type Subcommand, UNKNOWN } from '../../runbooks/commands/program.js';
import { awaitPool } from '../../runbooks/commands/programs/node-pools.js';
import { objectsOf } from '../../runbooks/commands/programs/kubectl/objects.js';

const POOL_ROLES: ReadonlyMap<string, string> = new Map(Object.entries({ master: 'control-plane', worker: 'worker' }));

const rebootPools: Subcommand = {
  read({ operands }) {
    const { kinds, named } = objectsOf(operands);
    const roles = named.flatMap(({ name }) => POOL_ROLES.get(name) ?? []);
    const isKnown = kinds.every((kind) => /^(?:mcp|machineconfigpools?)\b/.test(kind)) && roles.length > 0 && roles.length === named.length;
    return isKnown ? { effect: { kind: 'reboot-pools', roles: [...new Set(roles)] } } : UNKNOWN;
  },
};

const waitForReboot: Subcommand = {
  modelled: 'all l|selector=',
  irrelevant: 'timeout= reboot-number=',
  read({ has, value }) {
    const role = POOL_ROLES.get(/^node-role\.kubernetes\.io\/(\w+)=?$/.exec(value('selector') ?? '')?.[1] ?? '');
    return awaitPool(has('all') ? '*' : (role ?? ''));
  },
};

export const OPENSHIFT_COMMANDS: Readonly<Record<string, Subcommand>> = {
  // An update ends with the reboots of both pools (docs.redhat.com, "Cluster update phases"). Its operator updates are not simulated.
  'adm upgrade': {
    modelled: 'to= to-image= to-latest',
    irrelevant: 'allow-explicit-upgrade allow-not-recommended allow-upgrade-with-warnings force include-not-recommended',
    read({ operands, unknown, has }) {
      const target = ['to', 'to-image', 'to-latest'].find((flag) => has(flag));
      if (target) return { effect: { kind: 'reboot-pools', roles: [...POOL_ROLES.values()] }, unknownFlags: [`--${target}`] };
      if (operands[0] === 'channel') return INERT;
      return unknown.length === 0 && ['', 'status', 'recommend'].includes(operands.join()) ? READ_ONLY : described('upgrades OpenShift');
    },
  },
  'adm reboot-machine-config-pool': rebootPools,
  'adm wait-for-node-reboot': waitForReboot,
  'adm wait-for-stable-cluster': always({ ...READ_ONLY, immediate: false }),
};
