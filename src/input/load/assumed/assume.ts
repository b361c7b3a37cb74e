/** Makes up a typical cluster for a runbook that has none. See docs/reference/assumed-cluster.md. */
import { ASSUMED, ASSUMED_NODE, type AssumedCluster, namesInventedObject } from '../../../model/assumed-cluster.js';
import { uniqueBy } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import { list, plural } from '../../../model/list.js';
import { actionsOf, everyStep } from '../../../model/plan.js';
import { everyPart, type Part } from '../../../model/procedure.js';
import { escapeRegex } from '../../../model/regex.js';
import type { Parsed } from '../../read/fragment.js';
import { joinFragments } from '../../read/join/join.js';
import { parseInput } from '../../read/parse.js';
import { roleInHostName } from '../../runbooks/host-roles.js';
import { procedureOf } from '../../runbooks/interpret.js';
import type { Runbook } from '../../runbooks/open.js';
import type { HostRole } from '../../runbooks/runbook.js';
import { readFile } from '../documents.js';
import { aliasesIn } from './aliases.js';
import { inventoryDocument } from './document.js';
import { type Affixes, affixesIn, hostsIn } from './hosts.js';
import { takesNodesDown } from './node-downtime.js';
import { type Host, hostsWithRole, isNode, type NamedWorkload, type Outline } from './outline.js';
import { OWN_HOST } from './own-host.js';
import { platformIn, vendorIn } from './products.js';
import { hostsInProse } from './prose-hosts.js';
import { readOnDraft, type Trial, type Upgrade } from './trial.js';
import { confirmed, nodesFor, type OpenVariables, openVariables, type Variables } from './variables.js';
import { currentVersions, versionsBefore, versionsWithOldFlags } from './versions.js';

/** The least for a highly available cluster (https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/). */
const TYPICAL_SIZE = 3;
/** Enough workers to tell a large batch from one of all workers. The project's own choice. */
const LARGE_SIZE = 12;

/** What the runbook has shown so far. */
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

/** An invented server of a draft may since have given way to a named one. */
const isServer = (name: string, { hosts }: Clues): boolean =>
  hostsWithRole(hosts, 'control-plane').some((host) => host.name === name) || (namesInventedObject(name) && name.includes('control-plane'));

/**
 * A runbook that goes on to upgrade the workers has upgraded the whole control plane, so no node is invented beside those that it upgrades.
 * Otherwise its workers would seem to be newer than an API server.
 */
function serversOf(found: Clues): Host[] {
  const servers = withInventedHosts('control-plane', TYPICAL_SIZE, found);
  const upgraded = new Set(found.upgrades.flatMap(({ hosts }) => hosts));
  const upgradedServers = servers.filter(({ name }) => upgraded.has(name));
  const upgradesWorkers = upgraded.values().some((name) => !isServer(name, found));
  if (upgradedServers.length === 0 || !upgradesWorkers) return servers;
  return servers.filter((server) => upgradedServers.includes(server) || found.hosts.includes(server));
}

function outlineOf(found: Clues): Outline {
  const { text, upgrades, workloads } = found;
  const platform = platformIn(text);
  const servers = platform?.isManaged ? [] : serversOf(found);
  const others = found.hosts.filter((host) => !isNode(host));
  const upgradesControlPlane = upgrades.some(({ hosts }) => hosts.length === 0 || hosts.some((name) => isServer(name, found)));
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

const clusterOf = (parsed: Parsed, outline: Outline): Inventory =>
  joinFragments(readFile(inventoryFor(parsed, outline)).fragments).inventories[0]!;

/** Reads a runbook once, on a draft. An installation on a host that turns out to be a node is an upgrade, which may show further nodes. */
function tryOn(parsed: Parsed, runbook: Runbook, draft: Clues, known: readonly Host[] = draft.hosts): Reading {
  const resolveFor = readOnDraft(parsed, runbook, clusterOf(parsed, outlineOf(draft)));
  const invented = outlineOf(draft).hosts.filter(({ name }) => namesInventedObject(name));
  function withFurtherHosts(found: Clues): Reading {
    const outline = outlineOf(found);
    const trial = resolveFor(clusterOf(parsed, { ...outline, hosts: uniqueBy([...invented, ...outline.hosts], ({ name }) => name) }));
    const next = withTrial(found, trial);
    return next.hosts.length > found.hosts.length ? withFurtherHosts(next) : { found: next, trial };
  }
  return withFurtherHosts({ ...draft, hosts: known });
}

const cluesAtStart = ({ source }: Parsed): Clues => ({ text: source.text, hosts: [], workers: TYPICAL_SIZE, upgrades: [], workloads: [] });

/** Reads a runbook on a cluster that has none of its hosts yet. That shows what it does, but may leave out work on those hosts. */
export const firstTrial = (parsed: Parsed, runbook: Runbook): Trial => tryOn(parsed, runbook, cluesAtStart(parsed)).trial;

/** About a node that the draft lacks, a sentence is no step and a query has no answer, and Ansible's modules install no package on it. */
function mayHaveMissedWork(trial: Trial, { names }: OpenVariables, { args, variables }: Runbook): boolean {
  if (trial.isProse || trial.endsEarly || names.some((name) => name !== OWN_HOST)) return true;
  const hasVersion = /(?<![\d.])1\.\d\d/.test([trial.text, ...args, ...variables.values()].join(' '));
  return trial.listed !== undefined && (hasVersion || !takesNodesDown(trial));
}

/** The upgrades of the nodes that the variables had in a trial are those of the nodes that they get. */
function movedUpgrades(upgrades: readonly Upgrade[], tried: Variables, filled: Variables): Upgrade[] {
  const moved = (host: string): string[] =>
    [...filled].find(([name]) => tried.get(name)!.split(',').includes(host))?.[1].split(',') ?? [host];
  return upgrades.map(({ to, hosts }) => ({ to, hosts: hosts.flatMap(moved) }));
}

const mayLimitBatch = (part: Part): boolean =>
  part.kind === 'job' || (part.kind === 'each' && part.atOnce === 'some') || (part.kind === 'step' && part.effect === 'unread');

/** A runbook with batches of five is written for a cluster that can spare five workers. */
function workersFor({ found, trial }: Reading, parts: readonly Part[], readFor: (draft: Clues) => Reading): number {
  const takesAll = largestBatch(trial) === TYPICAL_SIZE;
  if (takesAll && parts.length > 0 && !everyPart(parts).some(mayLimitBatch)) return TYPICAL_SIZE;
  const batch = largestBatch(takesAll ? readFor({ ...found, workers: found.hosts.length + LARGE_SIZE }).trial : trial);
  return batch < LARGE_SIZE ? Math.max(TYPICAL_SIZE, 2 * batch) : TYPICAL_SIZE;
}

export function assumeCluster(parsed: Parsed, runbook: Runbook): Assumption {
  const parts = procedureOf(parsed.source, runbook)?.parts ?? [];
  const openIn = ({ trial }: Reading): OpenVariables => openVariables(trial, parts, runbook.variables);
  const fill = (open: OpenVariables | undefined, found: Clues): Variables => (open ? nodesFor(open, outlineOf(found).hosts) : new Map());
  const forReader = (filled: Variables): Variables =>
    runbook.reader.isProse ? new Map(filled.values().map((node) => [ASSUMED_NODE, node])) : filled;
  const tryWith = (filled: Variables, draft: Clues, known?: readonly Host[]): Reading =>
    tryOn(parsed, { ...runbook, variables: new Map([...forReader(filled), ...runbook.variables]) }, draft, known);

  const mentioned = runbook.reader.isProse ? hostsInProse(parsed.source.text) : [];
  const expected = mentioned.map((name): Host => ({ name, role: roleInHostName(name) ?? 'worker' }));
  let last = tryOn(parsed, runbook, { ...cluesAtStart(parsed), hosts: expected }, []);
  const lackedHosts = last.found.hosts.some(({ name }) => !mentioned.includes(name));
  if (lackedHosts && mayHaveMissedWork(last.trial, openIn(last), runbook)) last = tryOn(parsed, runbook, last.found);

  const candidates = openIn(last);
  const tried = fill(candidates, last.found);
  // The work on the host that runs a script shows only now, and may correct a role that was guessed.
  const known = last.found.hosts.filter(({ name }) => name !== candidates.ownNode);
  const filledIn = tried.size > 0 ? tryWith(tried, last.found, known) : last;
  const open = confirmed(candidates, tried, last.trial, filledIn.trial);
  if (open) last = filledIn;

  const workers = workersFor(last, parts, (draft) => tryWith(fill(open, draft), draft));
  const filled = fill(open, { ...last.found, workers });
  const found = { ...last.found, workers, upgrades: movedUpgrades(last.found.upgrades, tried, filled) };
  const outline = outlineOf(found);
  return {
    inventory: inventoryFor(parsed, outline),
    variables: new Map([...aliasesIn(last.trial), ...forReader(filled)]),
    description: descriptionOf(outline, found, filled),
    inventedVersion: inventedVersionOf(outline, found),
    trial: last.trial,
  };
}
