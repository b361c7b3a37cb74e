/** A script that is given its node at run time is linted for one node of the assumed cluster. */
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import type { Finding } from '../../../model/finding.js';
import { escapeRegex } from '../../../model/regex.js';
import { roleInHostName } from '../../runbooks/host-roles.js';
import { isNodeList, isNodeName, variableName } from '../../runbooks/markdown/placeholder-names.js';
import type { HostRole } from '../../runbooks/runbook.js';
import { actsOnControlPlane, mayJoin } from './hosts.js';
import { type Host, hostsWithRole } from './outline.js';
import { asksForOwnHost, OWN_HOST, ownNodeIn } from './own-host.js';
import type { HostUse, Trial } from './trial.js';

export type Variables = ReadonlyMap<string, string>;

/** Each costs a reading of the runbook. The project's own limit. */
const MAX_VARIABLES = 4;

/** `groups_workers` is the variable for `groups['workers']` in a template. */
const isList = (name: string): boolean =>
  isNodeList(variableName(name)) || (name.startsWith('groups_') && roleInHostName(name) !== undefined);

const mayNameNode = (name: string): boolean => /^(?:\d|target)$/i.test(name) || isNodeName(variableName(name)) || isList(name);

/** The host on which a script runs is a candidate only if it is given no other node. */
function candidatesIn({ findings, isProse }: Trial): string[] {
  const namesIn = ({ asks = [] }: Finding): string[] => asks.filter((ask) => ask.includes('=')).map((ask) => ask.split('=')[0]!);
  // Whatever it is called, a value without which no node is drained or stopped may be that node.
  const decisive = findings.filter(({ doubt }) => doubt?.isAlwaysAsked).flatMap(namesIn);
  const asked = [...findings.flatMap(namesIn).filter(mayNameNode), ...decisive];
  const names = [...new Set(asked)].filter((name) => !name.startsWith('groups.'));
  // The sections of a document are for several hosts, so only its placeholder for the current node is filled in.
  if (isProse) return names.filter((name) => name === 'NODE');
  const others = names.filter((name) => name !== OWN_HOST);
  return (others.length > 0 ? others : names).slice(0, MAX_VARIABLES);
}

const isLoopedOver = (name: string, { text }: Trial): boolean =>
  new RegExp(String.raw`\bfor \w+ in "?\$\{?${escapeRegex(name)}\b`).test(text);

const useOf = (node: string, { uses }: Trial): HostUse | undefined => uses.find(({ name }) => name === node);
const countSteps = (use: HostUse | undefined): number => use?.steps.filter(({ action }) => action !== 'run').length ?? 0;

/** The open variables that turn out to name nodes, each with nodes of the fitting role. */
function confirmedVariables(trial: Trial, hosts: readonly Host[], readWith: (variables: Variables) => Trial): Variables {
  const namesOf = (role: HostRole): string[] => hostsWithRole(hosts, role).map(({ name }) => name);
  const workers = namesOf('worker');
  const servers = namesOf('control-plane').length > 0 ? namesOf('control-plane') : workers;
  const nodesFor = (name: string, isOfServer: boolean): string[] => {
    const role = roleInHostName(name) ?? (isOfServer ? 'control-plane' : 'worker');
    return (role === 'control-plane' ? servers : workers).slice(0, isList(name) || isLoopedOver(name, trial) ? undefined : 1);
  };
  const confirmed = candidatesIn(trial).flatMap((name) => {
    const nodes = nodesFor(name, false);
    const use = useOf(nodes[0]!, readWith(new Map([[name, nodes.join()]])));
    return use && countSteps(use) > countSteps(useOf(use.name, trial)) ? { name, use } : [];
  });
  // A host that is joined is none of the assumed nodes.
  if (confirmed.some(({ use }) => mayJoin(use))) return new Map();
  // `NODE_NAME` and `NODE_IP` are one node, of which only one may show the role.
  const isOfServer = confirmed.some(({ name, use }) => roleInHostName(name) === undefined && actsOnControlPlane(use));
  return new Map(confirmed.map(({ name }) => [name, nodesFor(name, isOfServer).join()]));
}

/** The same, and the host of a script that runs on the node that it drains. */
export function nodeVariables(trial: Trial, hosts: readonly Host[], readWith: (variables: Variables) => Trial): Variables {
  const filled = confirmedVariables(trial, hosts, readWith);
  if (trial.isProse || !asksForOwnHost(trial)) return filled;
  const others = [...filled].filter(([name]) => name !== OWN_HOST);
  const own = ownNodeIn(others.length > 0 ? readWith(new Map(others)) : trial, (node) => readWith(new Map([...others, [OWN_HOST, node]])));
  if (!own) return filled;
  const [server] = hostsWithRole(hosts, 'control-plane');
  const node = server && namesInventedObject(own.name) && actsOnControlPlane(own) ? server.name : own.name;
  if (node !== own.name && others.some(([name, value]) => value === own.name && roleInHostName(name) === 'worker')) return filled;
  return new Map([...others.map(([name, value]) => [name, value === own.name ? node : value] as const), [OWN_HOST, node]]);
}
