/** A script that is given its node at run time is linted for one node of the assumed cluster. */
import type { Finding } from '../../../model/finding.js';
import { everyPart, type Part, type StepPart, stepsIn } from '../../../model/procedure.js';
import { escapeRegex } from '../../../model/regex.js';
import { overlaps } from '../../read/explain/problem.js';
import { roleInHostName } from '../../runbooks/host-roles.js';
import { isNodeList, isNodeName, variableName } from '../../runbooks/markdown/placeholder-names.js';
import { actsOnControlPlane, mayJoin } from './hosts.js';
import { type Host, hostsWithRole } from './outline.js';
import { OWN_HOST, ownNodeIn } from './own-host.js';
import type { HostUse, Trial } from './trial.js';

export type Variables = ReadonlyMap<string, string>;

/** The variables that seem to lack a node. */
export interface OpenVariables {
  readonly names: readonly string[];
  /** Those that get all nodes of a role. */
  readonly lists: readonly string[];
  /** The node on which the script runs, or the variable for it. */
  readonly ownNode?: string | undefined;
  readonly isOfServer?: boolean;
}

/** `groups_workers` is the variable for `groups['workers']` in a template. */
const isList = (name: string): boolean =>
  isNodeList(variableName(name)) || (name.startsWith('groups_') && roleInHostName(name) !== undefined);

const mayNameNode = (name: string): boolean => /^(?:\d|target)$/i.test(name) || isNodeName(variableName(name)) || isList(name);

const namesIn = ({ asks = [] }: Finding): string[] => asks.filter((ask) => ask.includes('=')).map((ask) => ask.split('=')[0]!);

/** Those that are asked for most often come first. */
function candidatesIn({ findings, isProse }: Trial): string[] {
  // Whatever it is called, a value without which no node is drained or stopped may be that node.
  const decisive = findings.filter(({ doubt }) => doubt?.isAlwaysAsked).flatMap(namesIn);
  const asked = [...findings.flatMap(namesIn).filter(mayNameNode), ...decisive];
  const countOf = (name: string): number => asked.filter((other) => other === name).length;
  const names = [...new Set(asked)].filter((name) => !name.startsWith('groups.')).toSorted((a, b) => countOf(b) - countOf(a));
  // The sections of a document are for several hosts, so only its placeholder for the current node is filled in.
  return isProse ? names.filter((name) => name === 'NODE') : names;
}

/** Other work may be on any machine. */
const needsNode = ({ effect, alsoNeeds }: StepPart): boolean =>
  alsoNeeds !== undefined || !/^(?:change|other|unknown|unread)$/.test(effect);

const isLoopedOver = (name: string, { text }: Trial): boolean =>
  new RegExp(String.raw`\bfor \w+ in "?\$\{?${escapeRegex(name)}\b`).test(text);

const askedAt = ({ at }: StepPart, { findings }: Trial): string[] =>
  findings.filter((finding) => finding.asks && overlaps(finding.evidence[0].place, at)).flatMap(namesIn);

/** Each host of a play has its own value, so one node for all would be the wrong node for the others. */
function perHostIn(parts: readonly Part[], trial: Trial): string[] {
  const plays = everyPart(parts).filter((part) => part.kind === 'each' && part.members?.length !== 1);
  const isOfHost = ({ effect, node }: StepPart): boolean => effect === 'drain' && node?.startsWith('${host in ') === true;
  return stepsIn(plays)
    .filter(isOfHost)
    .flatMap((step) => askedAt(step, trial));
}

/** The variable for the node of a step. After `NODE=$1` or in a loop, its line asks for another name than the procedure has. */
function variableOf(step: StepPart, candidates: readonly string[], trial: Trial): string | undefined {
  const { node } = step;
  if (candidates.length === 0 || !node?.includes('${') || !needsNode(step)) return undefined;
  const asked = askedAt(step, trial);
  const own = candidates.filter((name) => asked.includes(name));
  const named = candidates.find((name) => node.includes(`\${${name}}`) || node.includes(`\${argument_${name}}`));
  return named ?? own.find((name) => node.includes('${argument_') || mayNameNode(name) || isLoopedOver(name, trial));
}

/** The procedure compares it with fixed values, and gives it to no step as a node. A node name would only choose an arm. */
function isSwitch(name: string, parts: readonly Part[]): boolean {
  const isCompared = (part: Part): boolean => part.kind === 'branch' && part.on === name && part.arms.some(({ value }) => value);
  return !mayNameNode(name) && everyPart(parts).some(isCompared) && !stepsIn(parts).some(({ node }) => node?.includes(`\${${name}}`));
}

/** `parts` are those of the procedure. If they show no variable, the likeliest is tried, and the script's own host comes last. */
export function openVariables(trial: Trial, parts: readonly Part[], given: Variables): OpenVariables {
  const perHost = perHostIn(parts, trial);
  const candidates = candidatesIn(trial).filter((name) => !given.has(name) && !perHost.includes(name) && !isSwitch(name, parts));
  const ofSteps = stepsIn(parts).flatMap((step) => variableOf(step, candidates, trial) ?? []);
  const ownNode = candidates.includes(OWN_HOST) ? ownNodeIn(trial, parts, ofSteps) : undefined;
  const shown = [...new Set(ownNode === undefined ? ofSteps : [...ofSteps, OWN_HOST])];
  const likeliest = candidates.find((name) => name !== OWN_HOST) ?? candidates[0];
  const names = shown.length > 0 ? shown : candidates.filter((name) => name === likeliest);
  return { names, lists: names.filter((name) => isList(name) || isLoopedOver(name, trial)), ownNode };
}

/** Gives each variable nodes of the fitting role. */
export function nodesFor({ names, lists, ownNode, isOfServer }: OpenVariables, hosts: readonly Host[]): Variables {
  const workers = hostsWithRole(hosts, 'worker');
  const servers = hostsWithRole(hosts, 'control-plane');
  function valueOf(variable: string): string {
    const role = roleInHostName(variable) ?? (isOfServer ? 'control-plane' : 'worker');
    const nodes = (role === 'control-plane' && servers.length > 0 ? servers : workers).map(({ name }) => name);
    return lists.includes(variable) ? nodes.join() : nodes[0]!;
  }
  const values = new Map(names.map((name) => [name, valueOf(name)]));
  const worksForWorker = isOfServer && roleInHostName(ownNode ?? '') === 'worker';
  if (ownNode !== undefined && !worksForWorker) values.set(OWN_HOST, values.get(ownNode) ?? ownNode);
  return values;
}

const useOf = (node: string, { uses }: Trial): HostUse | undefined => uses.find(({ name }) => name === node);
const countSteps = (use: HostUse | undefined): number => use?.steps.filter(({ action }) => action !== 'run').length ?? 0;

/** Adds the role that the steps on their nodes show. Undefined unless filling the variables in has given a node more steps. */
export function confirmed(open: OpenVariables, filled: Variables, before: Trial, after: Trial): OpenVariables | undefined {
  const gained = [...filled].flatMap(([name, nodes]) => {
    const use = useOf(nodes.split(',')[0]!, after);
    return use && countSteps(use) > countSteps(useOf(use.name, before)) ? { name, use } : [];
  });
  // A host that is joined is none of the assumed nodes.
  if (gained.length === 0 || gained.some(({ use }) => mayJoin(use))) return undefined;
  // `NODE_NAME` and `NODE_IP` are one node, of which only one may show the role.
  return { ...open, isOfServer: gained.some(({ name, use }) => roleInHostName(name) === undefined && actsOnControlPlane(use)) };
}
