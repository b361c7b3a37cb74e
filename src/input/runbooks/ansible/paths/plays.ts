/** Reads a playbook with all its paths. Each play is read once, for a host that stands for all of its hosts. */
import { assign, type Each, everyPart, mayUndo, type Part, type Procedure, type StepPart, stepsIn } from '../../../../model/procedure.js';
import { showUnknown } from '../../../../source/shell.js';
import { placeAt } from '../../problems.js';
import type { FileSpan } from '../../runbook.js';
import { child, children, joinPath, type Located, spanOf } from '../documents.js';
import { modelOf } from '../galaxy/galaxy.js';
import { membersByName } from '../group-names.js';
import { isLocalhost, matchHosts } from '../inventory.js';
import { isTemplate, render } from '../jinja/evaluate.js';
import { containsUnknown, listOf, type Mapping, mappingOf, namesOf, textOf } from '../jinja/values.js';
import { newBatch, openPlay } from '../play.js';
import { mapPlays } from '../playbook.js';
import { addHandlers, loadReference } from '../roles.js';
import { type Run, targetOf } from '../state.js';
import { environmentOf, OMIT } from '../variables.js';
import { dirName } from '../../../../source/paths.js';
import { block, newLabel, type Play, type Position, type Reading, stepAt } from './reading.js';
import { HOST, inventoryVariables } from './stand-ins.js';
import { handlerParts, listParts, missingRole, roleParts } from './tasks.js';
import { SKIPPED_STATUS, statusOf, wordsOf } from './values.js';

/** A failure that nothing handles ends the run. With several hosts in a batch, the others would go on without the failed one. */
const RUN = 0;

/** The hosts that the user's inventory or the pattern itself lists. */
function listedHosts({ inventory, options }: Run, pattern: unknown, at: FileSpan): string[] | undefined {
  const limit = options.last('limit');
  if (containsUnknown([pattern, limit]) || inventory.isDerived || limit?.startsWith('@')) return undefined;
  const { hosts } = matchHosts(inventory, pattern, at);
  const selected = limit ? hosts.filter((host) => matchHosts(inventory, limit, at).hosts.includes(host)) : hosts;
  return hosts.length > 0 ? selected : undefined;
}

/** The variables of the groups that all hosts of a play are in. */
function groupVariables({ inventory, documents }: Run, folder: string, pattern: unknown, hosts: readonly string[] = []): Mapping[] {
  const shared = hosts.slice(0, 1).flatMap((host) => inventory.groupsOf(host));
  const named =
    hosts.length > 0 ? shared.filter((group) => hosts.every((host) => inventory.groupsOf(host).includes(group))) : namesOf(pattern);
  const inFiles = (group: string): Mapping[] =>
    [...inventory.folders, folder].map((parent) => documents.variables(joinPath(parent, `group_vars/${group}`)));
  return named.flatMap((group) => [inventory.groups.get(group)?.variables ?? {}, ...inFiles(group)]);
}

function batchOf(serial: unknown): Each['atOnce'] {
  const sizes = listOf(serial).map(textOf);
  if (sizes.length > 0 && sizes.every((size) => size === '1')) return 'one';
  return sizes.every((size) => /^(?:0|-\d+|100%)$/.test(size) || size === OMIT) ? 'all' : 'some';
}

/** The name of a host has a number or a domain. The vocabulary is our own. */
const NAMES_ONE = /\d$|\.|(?:^|[_-])(?:node|host|hostname|name|target|canary|first|primary|new|single|one|none)$/i;
const NAMES_SEVERAL = /(?:s|group|limit|pattern|list)$/i;

/** Whether a pattern selects several hosts or one host. Undefined if the operator decides that, or if its name does not show it. */
function countOf(pattern: unknown, written: string, { groups }: Reading): 'several' | 'one' | undefined {
  const text = textOf(pattern);
  if (/^[\w-]+\[-?\d+\]$/.test(text) || membersByName(text) === 'first-control-plane') return 'one';
  if (groups.has(text)) return groups.get(text) ? 'several' : undefined;
  const [variable] = isTemplate(written) ? wordsOf(written) : [];
  if (containsUnknown(pattern)) return NAMES_SEVERAL.test(variable ?? '') && !/\[|first/.test(written) ? 'several' : undefined;
  if (/[,:*]|s$|^all$/.test(text) || membersByName(text) || variable === 'ansible_limit') return 'several';
  return NAMES_ONE.test(text) ? undefined : 'several';
}

const takesNode = ({ effect, looksDisruptive }: StepPart): boolean =>
  effect === 'unknown' ? looksDisruptive === true : /^(?:drain|reboot|shutdown|stop-|restart-)/.test(effect);

const stopsHost = ({ effect }: StepPart): boolean => effect === 'reboot' || effect === 'shutdown';

const showsNode = (parts: readonly Part[]): boolean =>
  everyPart(parts).some((part) =>
    part.kind === 'step'
      ? /cordon|drain|kubelet|restart-service|install-release/.test(part.effect)
      : part.kind === 'check' && part.observes === 'ready',
  );

interface Selection {
  readonly pattern: unknown;
  readonly hosts: string[] | undefined;
  readonly count: ReturnType<typeof countOf>;
}

/** `members` stands for a single host if nothing shows that the play has several. */
function spreadOf(
  { limited, needsLimit, hasSerial }: Play,
  body: readonly Part[],
  { pattern, hosts, count }: Selection,
  batch: Each['atOnce'],
): Pick<Each, 'members' | 'atOnce'> {
  const limits = stepsIn(body)
    .filter(takesNode)
    .map((step) => limited.get(step));
  const single = [showUnknown(textOf(pattern))];
  const runsOnce = limits.length > 0 && limits.every((limit) => limit === 'one' || (limit === 'one-of-batch' && !hasSerial));
  if (runsOnce || count === 'one') return { members: hosts?.length === 1 ? hosts : single, atOnce: 'one' };
  if (!hasSerial && (needsLimit || !count)) return { members: single, atOnce: 'some' };
  const drainsBatch = stepsIn(body).some((step) => step.effect === 'drain' && !limited.has(step));
  return { members: hosts, atOnce: batch === 'all' && limits.some(Boolean) && !drainsBatch ? 'some' : batch };
}

function sectionParts(play: Located, position: Position): Part[] {
  const { scope } = position;
  const references = children(child(play, 'roles'), 'roles').map((node) => ({ node, roles: loadReference(node, scope) }));
  for (const { folder } of references.flatMap(({ roles }) => roles)) scope.batch.publicRoles.add(folder);
  addHandlers(child(play, 'handlers'), scope);
  return ['pre_tasks', 'tasks', 'post_tasks'].flatMap((section) => {
    const ofRoles = (section === 'tasks' ? references : []).flatMap(({ node, roles }) => {
      const { role, name = node.value } = mappingOf(node.value);
      return roles.length > 0 ? roleParts(roles, position, spanOf(node)) : missingRole(textOf(role ?? name), position, spanOf(node));
    });
    return [...ofRoles, ...listParts(child(play, section), position), ...handlerParts(position, true)];
  });
}

function playParts(run: Run, node: Located, imports: readonly Mapping[], reading: Reading): Part[] {
  const fields = mappingOf(node.value);
  const at = spanOf(child(node, 'serial' in fields ? 'serial' : 'hosts'));
  if (modelOf(node)) return [stepAt('unread', undefined, at)];
  const folder = dirName(at.file);
  const header = openPlay(node, imports, newBatch(run, folder, [], ['']));
  const target = { ...targetOf(''), loopVariables: inventoryVariables(header.batch, at) };
  const [pattern, serial] = ['hosts', 'serial'].map((key) => render(fields[key], environmentOf(header, target, at)));
  const hosts = listedHosts(run, pattern, at);
  const host = isLocalhost(textOf(pattern)) ? 'localhost' : HOST;
  const batch = newBatch(run, folder, [host], [host]);
  batch.variables.push(...groupVariables(run, folder, pattern, hosts));
  const ref = `\${host in ${showUnknown(textOf(pattern))}}`;
  const needsLimit = hosts === undefined && run.options.last('limit') !== undefined;
  const play: Play = {
    notifiers: new Map(),
    registered: new Set(),
    notifications: new Set(),
    limited: new Map(),
    hasSerial: batchOf(serial) !== 'all',
    needsLimit,
  };
  const exits = { host: newLabel({ reading }), play: newLabel({ reading }), failure: RUN };
  const scope = openPlay(node, imports, batch);
  const nodes = new Map([[HOST, ref]]);
  const parts = sectionParts(node, { reading, play, scope, target: { ...target, host }, exits, tested: new Set(), nodes });
  const body = [
    ...[...play.notifications].map((variable) => assign(variable, 'false')),
    ...[...play.registered].map((name) => assign(statusOf(name), SKIPPED_STATUS)),
    block(exits.host, parts),
  ];
  if (host !== HOST) return [block(exits.play, body)];
  if (showsNode(body) || namesOf(textOf(pattern).replaceAll(':', ',')).some((name) => membersByName(name))) reading.nodeLists.add(ref);
  const stop = stepsIn(body).find(stopsHost);
  // The hosts may be hypervisors or databases.
  if (stop && !reading.nodeLists.has(ref))
    return [{ ...stop, effect: 'unread', canFail: false, leavesCordon: !stepsIn(body).some(mayUndo) }];
  const count = hosts ? 'several' : countOf(pattern, textOf(fields['hosts']), reading);
  const spread = spreadOf(play, body, { pattern, hosts, count }, run.forks === 1 && !play.hasSerial ? 'some' : batchOf(serial));
  return [block(exits.play, [{ kind: 'each', nodes: [ref], ...spread, body, at: placeAt(at) }]), { kind: 'join' }];
}

export function procedureOfPlaybook(run: Run, playbook: Located): Procedure {
  const reading: Reading = {
    expressions: [],
    results: new Map(),
    sources: new Map(),
    flags: new Set(),
    nodeLists: new Set(),
    groups: new Map(),
    labels: RUN,
    hasOptionalCordon: false,
  };
  const read = (_: Run, play: Located, imports: readonly Mapping[]): Part[] => playParts(run, play, imports, reading);
  const parts = mapPlays(run, playbook, read, (at) => [stepAt('unread', undefined, at)]);
  const unread = run.startAt === undefined ? undefined : placeAt(spanOf(playbook));
  return unread ? { parts: [], unread } : { parts: [block(RUN, parts)] };
}
