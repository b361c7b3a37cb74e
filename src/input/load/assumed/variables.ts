/** A script that is given its node at run time is linted for one node of the assumed cluster. */
import { roleInHostName } from '../../runbooks/host-roles.js';
import { isNodeName, variableName } from '../../runbooks/markdown/placeholder-names.js';
import { actsOnControlPlane } from './hosts.js';
import { type Host, hostsWithRole } from './outline.js';
import type { Trial } from './trial.js';

export type Variables = ReadonlyMap<string, string>;

/** Each costs a reading of the runbook. The project's own limit. */
const MAX_VARIABLES = 4;
const OWN_HOST = 'HOSTNAME';

const mayNameNode = (name: string): boolean => /^(?:\d|target)$/i.test(name) || isNodeName(variableName(name));

/** The host on which a script runs is its node only if it is given no other. */
function candidatesIn({ findings }: Trial): string[] {
  const asked = findings.flatMap(({ asks = [] }) => asks.filter((ask) => ask.includes('=')).map((ask) => ask.split('=')[0]!));
  const names = [...new Set(asked)].filter((name) => !name.startsWith('groups.') && mayNameNode(name));
  const others = names.filter((name) => name !== OWN_HOST);
  return (others.length > 0 ? others : names).slice(0, MAX_VARIABLES);
}

const stepsOn = (node: string, { uses }: Trial): number =>
  uses.find(({ name }) => name === node)?.steps.filter(({ action }) => action !== 'run').length ?? 0;

/** The open variables that turn out to name a node, each with a node of the fitting role. */
export function nodeVariables(trial: Trial, hosts: readonly Host[], readWith: (variables: Variables) => Trial): Variables {
  const worker = hostsWithRole(hosts, 'worker')[0]!.name;
  const server = hostsWithRole(hosts, 'control-plane')[0]?.name ?? worker;
  const values = candidatesIn(trial).flatMap((name) => {
    const node = roleInHostName(name) === 'control-plane' ? server : worker;
    const filled = readWith(new Map([[name, node]]));
    if (stepsOn(node, filled) <= stepsOn(node, trial)) return [];
    const isServer = actsOnControlPlane(filled.uses.find((use) => use.name === node)!) && roleInHostName(name) !== 'worker';
    return [[name, isServer ? server : node] as const];
  });
  // `NODE_NAME` and `NODE_IP` are one node, of which only one may show the role.
  const isOfServer = values.some(([name, node]) => node === server && roleInHostName(name) === undefined);
  return new Map(values.map(([name, node]) => [name, isOfServer && roleInHostName(name) === undefined ? server : node]));
}
