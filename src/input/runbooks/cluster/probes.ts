/** Commands that look at the cluster or at a host, and what they print. */
import { registered } from '../../../model/registry.js';
import { findResult } from '../../../model/collections.js';
import { lookUp } from '../../../model/values.js';
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { distributionOf } from '../../../kubernetes/platforms/detect.js';
import { kubectlSubcommandsOf } from '../../../kubernetes/platforms/names.js';
import { traitsOf } from '../commands/programs.js';
import { nodesOf, resolveKnownHost } from '../hosts.js';
import { attempt, giveUp, joinLines, type Output } from '../text/evaluation.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { OMITTED_LINES } from '../text/fields.js';
import { probeHost } from './host.js';
import { kubectlGet, kubectlOptions } from './kubectl-get.js';
import { type Listed, listNodes } from './objects.js';
import { type ClusterView, outcome, type ProbeOutput } from './view.js';
import { balancerAnswers, curl, KUBECTL_REFUSED, kubectlRaw, nodeOfServer, wget } from './health-endpoints.js';

const controlPlaneOf = memoize((inventory: Inventory) =>
  nodesOf(inventory).flatMap(({ name, node }) => (isControlPlane(node) ? name : [])),
);

/** The API server that answers kubectl without `--server`, if there is no choice. */
function defaultServer(inventory: Inventory, host: string | undefined): string | undefined {
  const servers = controlPlaneOf(inventory);
  const isLocal = host !== undefined && servers.includes(host) && distributionOf(inventory)?.localKubeconfigFolder !== undefined;
  if (isLocal) return host;
  return servers.length === 1 ? servers[0] : undefined;
}

/** That server, if a step has touched it. */
function soleApiServer({ inventory, changes }: ClusterView, host: string | undefined): string | undefined {
  if (!inventory || ![...changes.values()].some(({ upgrades }) => upgrades)) return undefined;
  const server = defaultServer(inventory, host);
  return changes.get(server ?? '')?.upgrades ? server : undefined;
}

/** The control-plane node to which kubectl sends its requests. Undefined if any API server may answer. */
export function addressedServer({ value }: Arguments, view: ClusterView, host: string | undefined): string | undefined {
  const { inventory } = view;
  if (!inventory) return undefined;
  const server = value('s', 'server');
  const implied = server === undefined ? defaultServer(inventory, host) : undefined;
  const node = implied ?? nodeOfServer(server ?? inventory.controlPlane?.endpoint ?? '', view, host);
  return node !== undefined && controlPlaneOf(inventory).includes(node) ? node : undefined;
}

/** The arguments of kubectl, also where it is the subcommand of a distribution. Undefined for any other program. */
export function kubectlArguments(program: string, args: readonly string[]): readonly string[] | undefined {
  if (traitsOf(program).isKubectl) return args;
  return kubectlSubcommandsOf(program)?.includes(args[0]!) ? args.slice(1) : undefined;
}

function describe({ name, labels = giveUp(), details }: Listed): string {
  const { columns = giveUp(), wide } = details();
  return joinLines([
    `Name:               ${name}`,
    `Roles:              ${columns['ROLES']}`,
    ...Object.entries(labels).map((label, index) => (index === 0 ? 'Labels:' : '').padEnd(20) + label.join('=')),
    `Unschedulable:      ${columns['STATUS']!.includes('SchedulingDisabled')}`,
    `  InternalIP:  ${wide!['INTERNAL-IP']}`,
    `  Hostname:    ${name}`,
  ]);
}

/** The lines of `kubectl describe node` that give names, roles and addresses. */
function describeNodes([, kind = '', ...names]: readonly string[], view: ClusterView): string {
  if (!/^(?:no|nodes?)$/.test(kind)) giveUp();
  return listNodes(view, names)
    .map((node) => describe(node) + OMITTED_LINES)
    .join('');
}

/** Whether a request goes to one API server that a step has touched, and that does not answer. An answer does not show that it is ready. */
function asksSilentServer(server: string | undefined, view: ClusterView, host: string | undefined): boolean {
  const node = nodeOfServer(server ?? view.inventory?.controlPlane?.endpoint ?? '', view, host);
  return node !== undefined && view.changes.get(node)?.upgrades !== undefined && !view.answers('apiserver-ready', node);
}

function kubectl(args: readonly string[], view: ClusterView, host: string | undefined): ProbeOutput | undefined {
  const options = kubectlOptions(args);
  const [verb = ''] = options.operands;
  if (!['get', 'describe', 'version', 'cluster-info', 'whoami'].includes(verb)) return undefined;
  if (options.has('client')) return outcome(true);
  if (!view.reachesApi()) return KUBECTL_REFUSED;
  const server = options.value('s', 'server');
  const path = options.value('raw');
  if (server !== undefined && path !== undefined) return kubectlRaw(server, path, view, host);
  const sole = server === undefined && !path?.startsWith('/livez') ? soleApiServer(view, host) : undefined;
  if (sole !== undefined && /^\/(?:readyz|healthz)$/.test(path ?? '')) return kubectlRaw('https://localhost:6443', path!, view, sole);
  if (sole === undefined ? asksSilentServer(server, view, host) : !view.observe('apiserver-ready', sole)) return KUBECTL_REFUSED;
  if (verb === 'describe')
    return options.given.length > 0 ? undefined : attempt(() => outcome(true, describeNodes(options.operands, view)));
  if (verb !== 'get') return outcome(true);
  // A request through the load balancer says nothing about any one API server.
  return path === undefined ? attempt(() => outcome(true, kubectlGet(options, view))) : undefined;
}

function reachability(args: readonly string[], view: ClusterView): Output | undefined {
  const [node] = args.flatMap((arg) => resolveKnownHost(view.inventory, arg) ?? []);
  if (node === undefined) return undefined;
  return outcome(balancerAnswers(view, node, Number(args.at(-1))) ?? view.observe('host-up', node));
}

/** Undefined if the command is no probe, or if its result cannot be computed. `host` is where it runs. */
export function probe(program: string, args: readonly string[], view: ClusterView, host: string | undefined): ProbeOutput | undefined {
  if (traitsOf(program).isKubectl) return kubectl(args, { ...view, query: [program, ...args].join(' ') }, host);
  if (kubectlSubcommandsOf(program)?.includes(args[0]!)) return probe('kubectl', args.slice(1), view, host);
  if (program === 'curl') return curl(args, view, host);
  if (program === 'wget') return wget(args, view, host);
  if (program === 'ping' || program === 'ssh-keyscan' || (/^(?:nc|ncat)$/.test(program) && parseArguments(args, '*').has('z')))
    return reachability(args, view);
  const query = findResult([...registered('platformQueries'), ...registered('balancerQueries')], (queries) => lookUp(queries, program));
  if (query) return query(args, view, host);
  return host === undefined ? undefined : probeHost(program, args, view, host);
}
