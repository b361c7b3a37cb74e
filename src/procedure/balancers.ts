/** The members of load balancers. F5 commands follow https://clouddocs.f5.com/cli/tmsh-reference/latest/modules/ltm/ltm_pool.html. */
import type { ActionStep } from '../model/plan.js';
import type { Site, SiteBalancer, SiteMember } from '../model/site.js';
import { byHand, type Command } from './command.js';
import { shellWord } from '../model/shell-words.js';

/** A shell word. If the input does not name the pool, the command looks it up by its virtual server. */
export const f5Pool = ({ name, pool }: SiteBalancer): string =>
  pool === undefined ? `"$(tmsh list ltm virtual ${shellWord(name)} pool | awk '$1 == "pool" { print $2 }')"` : shellWord(pool);

const nameOf = ({ node, name, address }: SiteMember): string => node ?? name ?? address ?? '';

/** F5 names a member by its node and port. */
export function f5Member(member: SiteMember, apiPort: string): string {
  const name = member.name ?? nameOf(member);
  return shellWord(/:\d+$/.test(name) ? name : `${name}:${member.port ?? apiPort}`);
}

const balancerOf = ({ loadBalancer }: ActionStep, { balancers }: Site): SiteBalancer =>
  balancers.find(({ name, fronts }) => (loadBalancer === undefined ? fronts === 'kube-apiserver' : name === loadBalancer)) ?? {
    name: loadBalancer ?? 'the load balancer',
    members: [],
  };

/** The member that a step names, or that of its node, or else all. A named one may be new. */
function membersOf({ member }: ActionStep, { members }: SiteBalancer, node: string): readonly SiteMember[] {
  const named = member ?? node;
  const found = members.filter((one) => named === '' || [one.node, one.name, one.address].includes(named));
  return found.length > 0 || (member === undefined && members.length > 0) ? found : [{ node: named }];
}

const F5_STATES: Readonly<Record<string, string>> = {
  enable: 'session user-enabled state user-up',
  disable: 'session user-disabled',
  'force-offline': 'session user-disabled state user-down',
};
/** The states of `set server` in HAProxy's management guide. The path of its socket is not known. */
const HAPROXY_STATES: Readonly<Record<string, string>> = { enable: 'ready', disable: 'drain', 'force-offline': 'maint', remove: 'maint' };
const VERBS: Readonly<Record<string, string>> = {
  enable: 'Enable',
  disable: 'Disable',
  'force-offline': 'Force offline',
  remove: 'Remove',
};

function setMember(step: ActionStep, site: Site, balancer: SiteBalancer, member: SiteMember): Command {
  const { operation = 'enable' } = step;
  const declares = { ...step, member: nameOf(member) };
  const title = `${VERBS[operation]} ${nameOf(member)} on ${balancer.name}`;
  if (balancer.vendor !== 'f5-bigip') {
    const server = `${balancer.pool ?? balancer.name}/${member.name ?? nameOf(member)}`;
    const runtime = ` (HAProxy runtime API: set server ${server} state ${HAPROXY_STATES[operation]})`;
    return byHand(declares, title + (balancer.vendor === 'haproxy' ? runtime : ''));
  }
  const name = f5Member(member, site.apiPort);
  const isNew = balancer.members.length > 0 && !balancer.members.includes(member);
  const change =
    operation === 'remove' ? `delete { ${name} }` : isNew ? `add { ${name} }` : `modify { ${name} { ${F5_STATES[operation]} } }`;
  return { title, text: `tmsh modify ltm pool ${f5Pool(balancer)} members ${change}`, onBigIp: true, declares };
}

export function lbMember(step: ActionStep, site: Site, node: string): Command[] {
  const balancer = balancerOf(step, site);
  return membersOf(step, balancer, node).map((member) => {
    const as = (operation: string): Command => setMember({ ...step, operation }, site, balancer, member);
    const command = setMember(step, site, balancer, member);
    const name = `member ${balancer.name}/${nameOf(member)} `;
    if (step.operation === 'enable') return { ...command, undo: as('disable'), releases: name };
    if (step.operation === 'remove') return { ...command, releases: name };
    return (member.state ?? 'enabled') === 'enabled' ? { ...command, undo: as('enable'), holds: name } : command;
  });
}

export function lbConnections(step: ActionStep, site: Site, node: string): Command[] {
  const balancer = balancerOf(step, site);
  return membersOf(step, balancer, node).map((member) => {
    const declares = nameOf(member) === '' ? step : { ...step, member: nameOf(member) };
    const title = `Delete the connections of ${balancer.name} to ${nameOf(member) || 'its members'}`;
    if (balancer.vendor !== 'f5-bigip') return byHand(declares, title);
    const text = (address: string): string =>
      `tmsh delete sys connection ss-server-addr ${address} ss-server-port ${member.port ?? site.apiPort}`;
    // Without an address, tmsh would delete the connections of every member.
    if (member.address === undefined) return byHand(declares, title, text('MEMBER_ADDRESS'));
    return { title, text: text(shellWord(member.address)), onBigIp: true, declares };
  });
}

export function memberUp(step: ActionStep, site: Site, node: string): Command[] {
  const balancer = balancerOf(step, site);
  return membersOf(step, balancer, node).map((member) => ({
    title: `Wait until ${balancer.name} marks ${nameOf(member) || 'its members'} as up`,
    text: balancer.vendor === 'f5-bigip' ? `tmsh show ltm pool ${f5Pool(balancer)} members` : '',
    manual: true,
  }));
}

export const failover = (step: ActionStep, site: Site): Command[] => [
  byHand(step, `Fail over ${balancerOf(step, site).name} to ${step.to ?? 'its standby'}`),
];
