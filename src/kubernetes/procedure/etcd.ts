/** Checks, backups and members of etcd. No installer puts etcdctl on the control-plane nodes, so it runs in etcd's own Pod. */
import { BACKUP_FILE, quotedAddress, manualStep, type Command, NODE, withLocalPath } from '../platforms/command.js';
import type { NodeApi } from '../platforms/commands.js';
import type { ActionStep } from '../../model/plan.js';
import { registered } from '../../model/registry.js';
import { shellWord } from '../../model/shell-words.js';
import type { Site } from '../../model/site.js';
import { readyz } from './api-server.js';
import { platformCommands } from './platform.js';

const membersOf = ({ etcd, etcdHosts, servers }: Site): readonly string[] => (etcd === 'external' ? etcdHosts : servers);

/** Where etcd is asked: on `node` if it has a member, and otherwise on the first host with one, except `avoided`. */
function hostFor(site: Site, node: string, avoided = ''): string | undefined {
  const members = membersOf(site).filter((name) => name !== avoided);
  return members.includes(node) ? NODE : members[0];
}

const word = (host: string): string => (host === NODE ? NODE : shellWord(host));

function etcdctl(site: Site, host: string | undefined, args: string): Pick<Command, 'text' | 'host'> | undefined {
  if (host === undefined || site.etcd === 'embedded') return undefined;
  const text = `${platformCommands(site).etcdctl ?? registered('defaultPlatform').commands!.etcdctl} ${args}`;
  return site.etcd === 'external'
    ? { text: withLocalPath(text), host }
    : { text: `kubectl -n kube-system exec etcd-${word(host)} -- ${text}` };
}

/** An etcd command of the platform's node API, if it has one. */
function throughNodeApi(site: Site, host: string | undefined, command: keyof NodeApi['etcd']): Pick<Command, 'text'> | undefined {
  const { nodeApi } = platformCommands(site);
  return nodeApi && host !== undefined ? { text: `${nodeApi.client(quotedAddress(site, host))} ${nodeApi.etcd[command]}` } : undefined;
}

/** Without etcdctl, each member is checked by the service or API server beside it. `isGone`: the step has removed or stopped `node`. */
export function etcdHealth(site: Site, node: string, isGone: boolean): Command[] {
  const title = 'Wait until etcd is healthy';
  const whole = site.isEtcdAssumed ? undefined : etcdctl(site, hostFor(site, node, isGone ? node : ''), 'endpoint health --cluster');
  if (whole) return [{ title, ...whole }];
  const hosts = site.servers.includes(node) && !isGone ? [NODE] : site.servers.filter((name) => name !== node);
  if (hosts.length === 0) return [{ title, ...readyz(site, undefined, '/etcd') }];
  // The whole of `/readyz` includes etcd, and needs no credentials (https://kubernetes.io/docs/reference/using-api/health-checks/).
  const check = site.isEtcdAssumed ? '' : '/etcd';
  return hosts.map((host) => ({
    title: `${title} on ${host}`,
    ...(throughNodeApi(site, host, 'health') ?? readyz(site, host, check)),
  }));
}

/** etcd's Pod mounts only the data directory, so the snapshot goes there. */
export function backup(step: ActionStep, site: Site, node: string): Command[] {
  const [title, host] = ['Back up etcd', hostFor(site, node)];
  const { etcdSnapshot } = platformCommands(site);
  const onServer = host !== undefined && etcdSnapshot !== undefined ? { text: withLocalPath(etcdSnapshot), host } : undefined;
  const save = throughNodeApi(site, host, 'snapshot') ?? onServer ?? etcdctl(site, host, `snapshot save /var/lib/etcd/${BACKUP_FILE}`);
  return [save ? { title, ...save } : manualStep(step, title)];
}

export function defrag(step: ActionStep, site: Site, node: string): Command[] {
  const host = node === '' ? step.member : NODE;
  const title = `Defragment etcd${host === undefined ? '' : ` on ${host}`}`;
  const own = throughNodeApi(site, host, 'defrag');
  if (own) return [{ title, ...own }];
  const command = etcdctl(site, host ?? hostFor(site, ''), `--command-timeout=5m defrag${host === undefined ? ' --cluster' : ''}`);
  return [command ? { title, ...command, declares: step } : manualStep(step, title)];
}

/** A member's ID is known only at run time, and a removal cannot be undone, so it is left to the operator. */
export function etcdMember(step: ActionStep, site: Site, node: string): Command[] {
  const { operation = '', member = node === '' ? 'the plan' : NODE } = step;
  const verb = operation === 'move-leader' ? 'Move the leadership away from' : operation[0]!.toUpperCase() + operation.slice(1);
  const title = `${verb} the etcd member of ${member}`;
  const leave = operation === 'remove' && site.servers.includes(step.member ?? node) && throughNodeApi(site, member, 'leave');
  if (leave) return [{ title, ...leave }];
  const list = etcdctl(site, hostFor(site, '', step.member ?? node), 'member list');
  return [manualStep(step, list ? `${title}; this lists the IDs` : title, list?.text)];
}
