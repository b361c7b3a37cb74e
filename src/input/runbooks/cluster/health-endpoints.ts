/** Requests for the health endpoint of one API server or etcd member, and what they print. */
import { isBalancerMachine } from '../../../model/machines.js';
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { resolveHost, resolveKnownHost } from '../hosts.js';
import type { Output } from '../text/evaluation.js';
import { memberHealth } from './etcd-member.js';
import { type ClusterView, type Health, healthOf, outcome, type ProbeOutput } from './view.js';

/** https://kubernetes.io/docs/reference/using-api/health-checks/ */
const API_SERVER = /^https:\/\/([^/]+):(\d+)\/(readyz|healthz|livez)\/?(\?verbose(?:=\w*)?)?$/;
/** The client port and kubeadm's metrics port. */
const ETCD_MEMBER = /^https?:\/\/([^/]+):23(?:79|81)\/health$/;

export const isHealthEndpoint = (url: string): boolean => API_SERVER.test(url) || ETCD_MEMBER.test(url);

/** The node behind an address. `host` is where the request is sent from. */
const nodeAt = (address: string, { inventory }: ClusterView, host: string | undefined): string | undefined =>
  /^(?:localhost|127\.0\.0\.1|\[::1\])$/.test(address) ? host : resolveHost(inventory, address);

/** An external etcd member is on no node. */
function memberAt(address: string, view: ClusterView, host: string | undefined): string {
  const member = view.inventory?.etcd?.members?.find((one) => one.address === address);
  return nodeAt(address, view, host) ?? member?.host ?? member?.name ?? address;
}

/** Whether a load balancer accepts a connection on a port of its own machine. Undefined if none listens there. */
export function balancerAnswers({ inventory, changes, observe }: ClusterView, host: string, port: number): boolean | undefined {
  const balancer = inventory?.loadBalancers.find((one) => one.port === port && one.hosts?.includes(host));
  if (!inventory || !balancer || !isBalancerMachine(inventory, host)) return undefined;
  return !changes.get(host)?.stoppedUnits?.includes(balancer.vendor) && observe('lb-ready', host);
}

interface Answer {
  readonly health: Health;
  /** The HTTP status, as curl prints it. */
  readonly code: string;
  readonly body: string;
}

const NO_ANSWER: Answer = { health: 'silent', code: '000', body: '' };

/** The HTTP status of an endpoint that reports a failure. That of etcd is in the handler of `/health` in its package `etcdhttp`. */
export const failureCodeOf = (url: string): number => (ETCD_MEMBER.test(url) ? 503 : 500);

function answerFor(health: Health, url: string, passed: string, failed: string): Answer {
  if (health === 'silent') return NO_ANSWER;
  return health === 'healthy' ? { health, code: '200', body: passed } : { health, code: `${failureCodeOf(url)}`, body: failed };
}

function answerOf(url: string, view: ClusterView, host: string | undefined): Answer | undefined {
  const [, member] = ETCD_MEMBER.exec(url) ?? [];
  if (member) {
    const health = memberHealth(memberAt(member, view, host), view);
    return health && answerFor(health, url, '{"health":"true","reason":""}', '{"health":"false"}');
  }
  const [, address, port, check, isVerbose] = API_SERVER.exec(url) ?? [];
  if (!view.reachesApi()) return NO_ANSWER;
  if (!address) return undefined;
  const node = nodeAt(address, view, host);
  const passed = isVerbose ? `[+]ping ok\n${check} check passed\n` : 'ok';
  // A request through an instance of a load balancer shows only that this instance runs.
  const throughBalancer = balancerAnswers(view, node ?? resolveKnownHost(view.inventory, address) ?? '', Number(port));
  if (throughBalancer !== undefined) return answerFor(throughBalancer ? 'healthy' : 'silent', url, passed, '');
  if (!node || port !== '6443') return undefined;
  // A server is live before it is ready, so that answer shows only that its host is up.
  if (check === 'livez') return answerFor(view.observe('host-up', node) ? 'healthy' : 'silent', url, passed, '');
  // A failure lists every check, also without `verbose`.
  const failed = `[+]ping ok\n[-]etcd failed: reason withheld\n${check} check failed\n`;
  return answerFor(healthOf(view, 'apiserver-ready', node), url, passed, failed);
}

const CURL_FLAGS = `o|output= w|write-out= f|fail fail-with-body s|silent S|show-error resolve= x|connect-to|proxy= m|max-time= H=
  connect-timeout= retry= retry-delay= retry-max-time= retry-all-errors *`;

/** EXIT CODES in curl(1). */
export const CURL_STATUS = { silent: 7, failing: 22, healthy: 0 } as const;

function curlError({ health, code }: Answer): string {
  const reason = health === 'silent' ? 'Failed to connect' : `The requested URL returned error: ${code}`;
  return `curl: (${CURL_STATUS[health]}) ${reason}\n`;
}

export function curl(args: readonly string[], view: ClusterView, host: string | undefined): ProbeOutput | undefined {
  const { operands, has, value, all } = parseArguments(args, CURL_FLAGS);
  const url = operands.find(isHealthEndpoint);
  if (url === undefined || has('proxy')) return undefined;
  const [, name = '', address = ''] =
    all('resolve')
      .map((entry) => /^([^:]+):\d+:(.+)$/.exec(entry))
      .find((match) => url.includes(`//${match?.[1]}:`)) ?? [];
  const answer = answerOf(name ? url.replace(`//${name}:`, `//${address}:`) : url, view, host);
  if (!answer) return undefined;
  // Without --fail, curl also succeeds if the server answers with an error. Only its output then shows readiness.
  const status = answer.health === 'failing' && !has('fail', 'fail-with-body') ? 0 : CURL_STATUS[answer.health];
  const printsBody = (value('output') ?? '-') === '-' && (status === 0 || has('fail-with-body'));
  const written = (value('write-out') ?? '')
    .replaceAll(/%\{(?:http|response)_code\}/g, answer.code)
    .replaceAll(/%\{\w+\}/g, unknownValue('output'))
    .replaceAll('\\n', '\n');
  const printsError = status !== 0 && (!has('silent') || has('show-error'));
  return { text: (printsBody ? answer.body : '') + written, status, ...(printsError && { error: curlError(answer) }) };
}

/** EXIT STATUS in wget(1). */
const WGET_STATUS = { silent: 4, failing: 8, healthy: 0 } as const;

export function wget(args: readonly string[], view: ClusterView, host: string | undefined): ProbeOutput | undefined {
  const { operands, value, has } = parseArguments(args, 'O|output-document= q|quiet spider content-on-error *');
  const url = operands.find(isHealthEndpoint);
  const writesToOutput = value('output-document') === '-';
  if (url === undefined || !(writesToOutput || has('spider') || value('output-document') === '/dev/null')) return undefined;
  const answer = answerOf(url, view, host);
  if (!answer) return undefined;
  const printsBody = writesToOutput && (answer.health === 'healthy' || has('content-on-error'));
  const log = has('quiet') ? {} : { error: `${unknownValue('output')}\n` };
  return { text: printsBody ? answer.body : '', status: WGET_STATUS[answer.health], ...log };
}

/** kubectl prints this for a server that does not answer (https://kubernetes.io/docs/tasks/tools/install-kubectl-linux/). */
export const KUBECTL_REFUSED: ProbeOutput = { text: '', status: 1, error: 'The connection to the server was refused\n' };

/** kubectl quotes the body of a failed request in its error, with the checks that are `ok`. */
function kubectlOutput({ health, body }: Answer): ProbeOutput {
  if (health === 'healthy') return outcome(true, body);
  return health === 'silent' ? KUBECTL_REFUSED : { ...outcome(false), error: `Error from server: ${JSON.stringify(body)}\n` };
}

/** `kubectl get --raw` for a path on one API server. */
export function kubectlRaw(server: string, path: string, view: ClusterView, host: string | undefined): ProbeOutput | undefined {
  if (path !== '/readyz/etcd') {
    const answer = isHealthEndpoint(server + path) ? answerOf(server + path, view, host) : undefined;
    return answer && kubectlOutput(answer);
  }
  const health = memberHealth(nodeOfServer(server, view, host), view);
  return health && kubectlOutput(answerFor(health, server, 'ok', 'internal server error: etcd'));
}

/** The node behind the address of an API server, as `--server` gives it. */
export const nodeOfServer = (server: string, view: ClusterView, host: string | undefined): string | undefined =>
  nodeAt(/^(?:https:\/\/)?([^/]+):6443$/.exec(server)?.[1] ?? '', view, host);

/** For how many seconds curl repeats a request to a server that is down or not healthy. curl(1) waits at least 1 s between attempts. */
export function retriedSeconds(args: readonly string[]): number {
  const { has, value } = parseArguments(args, CURL_FLAGS);
  if (!has('retry-all-errors', 'retry-connrefused') || hasUnknown(value('retry-max-time') ?? '')) return 0;
  const seconds = (Number(value('retry')) || 0) * (Number(value('retry-delay')) || 1);
  return Math.min(seconds, Number(value('retry-max-time')) || Infinity);
}

/** `etcdctl endpoint health` for a single member. `endpoints` is the default from the environment. */
export function etcdctl(
  args: readonly string[],
  view: ClusterView,
  host: string | undefined,
  endpoints = '127.0.0.1:2379',
): Output | undefined {
  const { operands, has, value, all } = parseArguments(
    args,
    'endpoints= cacert= cert= key= user= command-timeout= dial-timeout= w|write-out= *',
  );
  const [, address] = /^(?:https?:\/\/)?([^,/]+):2379$/.exec(value('endpoints') ?? endpoints) ?? [];
  if (operands.join(' ') !== 'endpoint health' || has('cluster') || all('endpoints').length > 1 || !address) return undefined;
  const health = memberHealth(memberAt(address, view, host), view);
  // Which stream gets the result differs between releases.
  return health && outcome(health === 'healthy', unknownValue('output'), unknownValue('output'));
}
