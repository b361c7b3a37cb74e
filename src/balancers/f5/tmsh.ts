/**
 * The commands for pools follow https://clouddocs.f5.com/cli/tmsh-reference/latest/modules/ltm/ltm_pool.html.
 * On deleting a member's connections, see https://itadminguide.com/ltm-disable-forced-offline-pool-member-application-maintenance/.
 */
import { shellWord } from '../../model/shell-words.js';
import type { SiteBalancer, SiteMember } from '../../model/site.js';
import type { Appliance } from '../../kubernetes/balancers/vendor.js';

/** A shell word. If the input does not name the pool, the command looks it up by its virtual server. */
const poolOf = ({ name, pool }: SiteBalancer): string =>
  pool === undefined ? `"$(tmsh list ltm virtual ${shellWord(name)} pool | awk '$1 == "pool" { print $2 }')"` : shellWord(pool);

/** F5 names a member by its node and port. */
function memberOf({ node, address, name = node ?? address ?? '', fullPath, port }: SiteMember, apiPort: string): string {
  if (fullPath !== undefined) return shellWord(`${fullPath}:${port ?? apiPort}`);
  return shellWord(/:\d+$/.test(name) ? name : `${name}:${port ?? apiPort}`);
}

const STATES: Readonly<Record<string, string>> = {
  enable: 'session user-enabled state user-up',
  disable: 'session user-disabled',
  'force-offline': 'session user-disabled state user-down',
};

const modify = (balancer: SiteBalancer, change: string): string => `tmsh modify ltm pool ${poolOf(balancer)} ${change}`;
const SAVE = 'tmsh save sys config';

export const BIG_IP: Appliance = {
  maker: 'F5',
  product: 'BIG-IP',
  variable: 'bigip',
  program: 'tmsh',
  setMember(balancer, member, operation, apiPort) {
    const name = memberOf(member, apiPort);
    if (operation === 'remove') return modify(balancer, `members delete { ${name} }`);
    const isNew = balancer.members.length > 0 && !balancer.members.includes(member);
    return modify(balancer, isNew ? `members add { ${name} }` : `members modify { ${name} { ${STATES[operation]} } }`);
  },
  deleteConnections: (address, port) => `tmsh delete sys connection ss-server-addr ${address} ss-server-port ${port}`,
  showMembers: (balancer) => `tmsh show ltm pool ${poolOf(balancer)} members`,
  setField: (balancer, field, value) =>
    field === 'serviceDownAction' ? [modify(balancer, `service-down-action ${shellWord(value)}`), SAVE] : undefined,
  addMember: (balancer, member, apiPort) => [modify(balancer, `members add { ${memberOf(member, apiPort)} }`), SAVE],
};
