/** Makes up a typical cluster for a runbook that has none. See docs/reference/assumed-cluster.md. */
import { ASSUMED, type AssumedCluster, namesInventedObject } from '../../../model/assumed-cluster.js';
import { uniqueBy } from '../../../model/collections.js';
import { list, plural } from '../../../model/list.js';
import { actionsOf, everyStep } from '../../../model/plan.js';
import { escapeRegex } from '../../../model/regex.js';
import type { Parsed } from '../../read/fragment.js';
import { parseInput } from '../../read/parse.js';
import type { Runbook } from '../../runbooks/open.js';
import type { HostRole } from '../../runbooks/runbook.js';
import { aliasesIn } from './aliases.js';
import { inventoryDocument } from './document.js';
import { type Affixes, affixesIn, hostsIn, withShownRole } from './hosts.js';
import { type Host, hostsWithRole, isNode, type NamedWorkload, type Outline } from './outline.js';
import { OWN_HOST } from './own-host.js';
import { platformIn, vendorIn } from './products.js';
import { readOnDraft, type Trial, type Upgrade } from './trial.js';
import { nodeVariables, type Variables } from './variables.js';
import { currentVersions, versionsBefore, versionsWithOldFlags } from './versions.js';

/** The least for a highly available cluster (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/). */
const TYPICAL_SIZE = 3;
/** Enough workers to tell a large batch from one of all workers. The project's own choice. */
const LARGE_SIZE = 12;
/** A host that is known may lead the runbook to further ones. The project's own limit. */
const MAX_TRIALS = 4;

/** What the trials so far have shown. */
interface Clues {
  readonly text: string;
  readonly hosts: readonly Host[];
  /** The Ansible inventory that lists the hosts. */
  readonly listedIn?: string | undefined;
  readonly workers: number;
  readonly upgrades: readonly Upgrade[];
  readonly workloads: readonly NamedWorkload[];
  /** A drain has a flag that kubectl has since removed. */
  readonly hasOldFlags?: boolean;
  /** The text around a placeholder in the name of a node, as in `<worker>.lab.example`. */
  readonly affixes?: Affixes | undefined;
}

/** A script may select nodes by a word in their names. */
function inventedName(role: HostRole, number: number, { text, affixes }: Clues): string {
  const word = role === 'control-plane' && /master/.test(text) ? 'master-control-plane' : role;
  return `${affixes?.prefix ?? ''}${ASSUMED}-${word}-${number}${affixes?.suffix ?? ''}`;
}

/** An Ansible inventory lists every host of a role. */
function withInventedHosts(role: HostRole, size: number, found: Clues): Host[] {
  const named = hostsWithRole(found.hosts, role);
  const missing = named.length > 0 && found.listedIn !== undefined ? 0 : Math.max(0, size - named.length);
  const invented = Array.from({ length: missing }, (_, index) => ({
    name: inventedName(role, named.length + index + 1, found),
    role,
  }));
  return [...named, ...invented];
}

/**
 * A runbook that goes on to upgrade the workers has upgraded the whole control plane, so no node is invented beside those that it upgrades.
 * Otherwise its workers would seem to be newer than an API server.
 */
function serversOf(found: Clues): Host[] {
  const servers = withInventedHosts('control-plane', TYPICAL_SIZE, found);
  const upgraded = new Set(found.upgrades.flatMap(({ hosts }) => hosts));
  const upgradedServers = servers.filter(({ name }) => upgraded.has(name));
  const upgradesWorkers = upgraded.size > upgradedServers.length;
  if (upgradedServers.length === 0 || !upgradesWorkers) return servers;
  return servers.filter((server) => upgradedServers.includes(server) || found.hosts.includes(server));
}

function outlineOf(found: Clues): Outline {
  const { text, upgrades, workloads } = found;
  const platform = platformIn(text);
  const servers = platform?.isManaged ? [] : serversOf(found);
  const others = found.hosts.filter((host) => !isNode(host));
  const isOnServer = (name: string): boolean => servers.some((server) => server.name === name);
  const upgradesControlPlane = upgrades.some(({ hosts }) => hosts.length === 0 || hosts.some(isOnServer));
  const targets = upgrades.flatMap(({ to }) => to ?? []);
  const versions =
    targets.length > 0 ? versionsBefore(targets, upgradesControlPlane) : found.hasOldFlags ? versionsWithOldFlags() : currentVersions();
  const hosts = [...servers, ...withInventedHosts('worker', found.workers, found), ...others];
  return { platform, versions, vendor: vendorIn(text), hosts, workloads };
}

/** The name is that of no file, but in the folder of the runbook, so that the same configuration applies to both. */
const inventoryFor = ({ file }: Parsed, outline: Outline): Parsed =>
  parseInput({ file: `${file} <assumed cluster>`, text: JSON.stringify(inventoryDocument(outline), undefined, 1) });

const WORKLOAD = /^(?:(?<namespace>[a-z\d-]+)\/)?(?:(?<kind>Deployment|StatefulSet|DaemonSet)\/)?(?<name>[a-z\d.-]+)$/;

/** kube-system has the components of the cluster, which are no applications. */
function workloadsIn({ steps, otherSteps }: Trial): NamedWorkload[] {
  const names = actionsOf([...steps, ...otherSteps]).flatMap(({ workload }) => workload ?? []);
  return [...new Set(names)].flatMap((written) => {
    const { namespace = 'default', kind = 'Deployment', name } = WORKLOAD.exec(written)?.groups ?? {};
    const isApplication = name !== undefined && name !== 'coredns' && namespace !== 'kube-system' && namespace !== ASSUMED;
    return isApplication ? { namespace, kind, name } : [];
  });
}

function withTrial(found: Clues, trial: Trial): Clues {
  const added = hostsIn(trial);
  const listedIn = found.listedIn ?? (added.some(isNode) ? trial.listedIn : undefined);
  return {
    ...found,
    text: trial.text,
    // Once a host is known as a server, its installation reads as an upgrade, which shows no role.
    hosts: uniqueBy([...found.hosts, ...added, ...hostsWithRole(found.hosts, 'control-plane')], ({ name }) => name),
    listedIn,
    affixes: found.affixes ?? affixesIn(trial),
    upgrades: trial.upgrades,
    hasOldFlags: actionsOf(trial.steps).some(({ flags }) => flags?.['deleteLocalData']),
    workloads: uniqueBy([...found.workloads, ...workloadsIn(trial)], ({ namespace, name }) => `${namespace}/${name}`),
  };
}

/** The most invented workers that one loop maintains at once. */
function largestBatch({ steps }: Trial): number {
  const isInventedWorker = (name: string): boolean => name.includes(`${ASSUMED}-worker`);
  const loops = everyStep(steps).filter((step) => step.kind === 'each');
  return Math.max(0, ...loops.map(({ nodes, batch }) => Math.min(batch, nodes.names.filter(isInventedWorker).length)));
}

function descriptionOf({ platform, hosts }: Outline, { listedIn, hosts: named }: Clues, variables: Variables): string {
  const nouns = { 'control-plane': 'control-plane node', worker: 'worker' } as const;
  const sizes = (['control-plane', 'worker'] as const).flatMap((role) => {
    const { length } = hostsWithRole(hosts, role);
    return length > 0 ? plural(length, nouns[role]) : [];
  });
  const source = listedIn ?? (named.some(({ name }) => !namesInventedObject(name)) ? 'the plan' : undefined);
  const names = [...variables.keys()].map((name) => `$${name}`);
  const details = [...(source ? [`hosts from ${source}`] : []), ...(names.length > 0 ? [`nodes are filled in for ${list(names)}`] : [])];
  const cluster = `a typical ${platform ? `${platform.title} ` : ''}cluster of ${list(sizes)}`;
  return details.length > 0 ? `${cluster} (${details.join('; ')})` : cluster;
}

/** Undefined if the runbook names that minor version itself. */
function inventedVersionOf({ versions: { workers } }: Outline, { text }: Clues): string | undefined {
  const minor = workers.slice(0, workers.lastIndexOf('.'));
  return new RegExp(`(?<![\\d.])${escapeRegex(minor)}(?!\\d)`).test(text) ? undefined : workers;
}

export interface Assumption extends Omit<AssumedCluster, 'isRequested'> {
  /** The ClusterInventory. */
  readonly inventory: Parsed;
  /** A node for each open variable that should name one. */
  readonly variables: Variables;
  /** The runbook as it was last read. */
  readonly trial: Trial;
}

interface Reading {
  readonly found: Clues;
  readonly trial: Trial;
}

const documentOf = (found: Clues): string => JSON.stringify(inventoryDocument(outlineOf(found)));

/** Reads the runbook again as long as that changes the cluster. */
function settle(start: Clues, readFor: (found: Clues) => Trial): Reading {
  let found = start;
  for (let trials = 1; ; trials++) {
    const trial = readFor(found);
    const next = withTrial(found, trial);
    if (trials === MAX_TRIALS || documentOf(next) === documentOf(found)) return { found: next, trial };
    found = next;
  }
}

/** A runbook with batches of five is written for a cluster that can spare five workers. */
function workersFor({ found, trial }: Reading, readFor: (found: Clues) => Trial): number {
  const batch = largestBatch(largestBatch(trial) === TYPICAL_SIZE ? readFor({ ...found, workers: LARGE_SIZE }) : trial);
  return batch < LARGE_SIZE ? Math.max(TYPICAL_SIZE, 2 * batch) : TYPICAL_SIZE;
}

const cluesAtStart = ({ source }: Parsed): Clues => ({ text: source.text, hosts: [], workers: TYPICAL_SIZE, upgrades: [], workloads: [] });

/** Reads a runbook once, on a cluster that has none of its hosts yet. That shows what it does, but not to which nodes. */
export const firstTrial = (parsed: Parsed, runbook: Runbook): Trial =>
  readOnDraft(parsed, runbook, inventoryFor(parsed, outlineOf(cluesAtStart(parsed))));

export function assumeCluster(parsed: Parsed, runbook: Runbook): Assumption {
  const withGiven = (filled: Variables): Variables => new Map([...filled, ...runbook.variables]);
  const readerWith = (filled: Variables) => (found: Clues) =>
    readOnDraft(parsed, { ...runbook, variables: withGiven(filled) }, inventoryFor(parsed, outlineOf(found)));

  const first = settle(cluesAtStart(parsed), readerWith(new Map()));
  const lacksValues = first.trial.findings.some(({ asks = [] }) => asks.length > 0);
  const asking = lacksValues ? readOnDraft(parsed, runbook, inventoryFor(parsed, outlineOf(first.found)), false) : first.trial;
  const variablesFor = (found: Clues): Variables => {
    const nodes = nodeVariables(asking, outlineOf(found).hosts, (filled) => readerWith(filled)(found));
    return new Map([...nodes].filter(([name]) => !runbook.variables.has(name)));
  };
  let filled = variablesFor(first.found);
  let last = filled.size > 0 ? settle(first.found, readerWith(filled)) : first;
  const hosts = last.found.hosts.map((host) => (host.name === filled.get(OWN_HOST) ? withShownRole(host, last.trial) : host));
  if (hosts.some((host) => !last.found.hosts.includes(host))) last = settle({ ...last.found, hosts }, readerWith(filled));
  // The hosts that show only now take the places of invented ones.
  if (last.found.hosts.length > first.found.hosts.length) {
    filled = variablesFor(last.found);
    last = settle(last.found, readerWith(filled));
  }

  const found = { ...last.found, workers: workersFor(last, readerWith(filled)) };
  const outline = outlineOf(found);
  return {
    inventory: inventoryFor(parsed, outline),
    variables: new Map([...aliasesIn(last.trial, outline.hosts), ...filled]),
    description: descriptionOf(outline, found, filled),
    inventedVersion: inventedVersionOf(outline, found),
    trial: last.trial,
  };
}
