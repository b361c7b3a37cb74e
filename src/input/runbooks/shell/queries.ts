/** Programs that only compute output. Loops repeat them with the same input, so their results are cached. */
import { lazyRegex } from '../../../model/regex.js';
import { systemdDistributions, nodeApiClients } from '../../../kubernetes/platforms/names.js';
import { lookUp } from '../../../model/values.js';
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import { UNIT_HEADING } from '../cluster/host.js';
import { hasAllLabels } from '../cluster/objects.js';
import { probe } from '../cluster/probes.js';
import { resolveHost } from '../hosts.js';
import { attempt, type Output } from '../text/evaluation.js';
import { OMITTED_LINES, UNKNOWN_FIELD } from '../text/fields.js';
import { FILTERS } from '../text/filters.js';
import { withUnknownFields } from './records.js';
import { readFile } from './script.js';
import { viewOf } from './observations.js';
import { bounded, spender, type State, UNKNOWN_OUTPUT } from './state.js';
import { scalarOf } from './variables.js';
import { consumeInput } from './early-ends.js';
import { listMembers, searchesOneMember } from './etcd-members.js';
import { inputOf, write } from './streams.js';
import { etcdctl } from '../cluster/health-endpoints.js';
import { traitsOf } from '../commands/programs.js';
import { unwrap } from '../commands/wrappers.js';

const MAX_CACHED_INPUT = 10_000;

function run(state: State, program: string, args: readonly string[], text: string | undefined): Output | undefined {
  if (text === undefined) return undefined;
  const input = hasUnknown(text) && /^(?:cut|awk|sort|head|tail|tac)$/.test(program) ? withUnknownFields(state, text) : text;
  spender(state)(input.length / 200);
  const { filtered } = state.session;
  const key = input.length > MAX_CACHED_INPUT || /q$|^envsubst$/.test(program) ? undefined : JSON.stringify([program, args, input]);
  if (key !== undefined && filtered.has(key)) return filtered.get(key);
  const isOpaque = program !== 'cat' && hasUnknown(input.replaceAll(UNKNOWN_FIELD, ''));
  const environment = (name: string): string => scalarOf(state, name) ?? unknownValue(name);
  const result = isOpaque ? undefined : attempt(() => FILTERS[program]!(args, input, spender(state), environment));
  const output = typeof result === 'string' ? { text: result, status: 0 } : result;
  if (key !== undefined) filtered.set(key, output);
  return output;
}

const unitPattern = lazyRegex`^[\^ ]*${systemdDistributions}[\w\\.-]*$`;

/** Whether a pattern finds only lines that are present in partial output of `kubectl describe` or `-o yaml`. */
const searchesKnownLines = (pattern: string, input = ''): boolean =>
  /^(?:[\w.\\/-]*(?:control-plane|master)(?:\\?\||$))+$/.test(pattern.slice(0, 200)) ||
  searchesOneMember(pattern, input) ||
  (input.startsWith(UNIT_HEADING) && unitPattern().test(pattern)) ||
  (input.startsWith('Name:') && /InternalIP|\^Name:|Hostname:|Roles|Unschedulable:/i.test(pattern));

/** Whether a filter can end before its input does. The input is then assumed to stay unread, so that no iteration of a loop is lost. */
const mayLeaveInput = (program: string, args: readonly string[]): boolean =>
  /^(?:head|sed|g?awk|[jy]q)$/.test(program) || (program.endsWith('grep') && args.some((arg) => /^--?[a-z]*[qml]/i.test(arg)));

/** Whether jq only puts its arguments into an object, such as a chat message. It then neither reads its input nor compares unknown values. */
const buildsObject = (args: readonly string[]): boolean =>
  args.some((arg) => /^-[cr]?n[cr]?$|^--null-input$/.test(arg)) &&
  /^\s*\{[^|=<>]*$/.test(args.at(-1)!) &&
  args.every((arg, index) => !hasUnknown(arg) || args[index - 2] === '--arg');

/** With this option and no input, jq 1.6 succeeds, although jq(1) promises the status 4. */
const JQ_EXIT_STATUS = /^-[a-z]*e|^--exit-status$/;

function filter(state: State, program: string, args: readonly string[]): Output | undefined {
  if (program === 'jq' && buildsObject(args)) return run(state, program, args, '');
  if (args.some((arg) => hasUnknown(arg) && !state.written.has(arg))) return undefined;
  if (program === 'cat' && args.length > 1 && args.every((arg) => !arg.startsWith('-')))
    return run(state, program, [], bounded(state, args.map((path) => readFile(state, path) ?? `${UNKNOWN_OUTPUT}\n`).join('')));
  const stream = state.descriptors.get(0);
  // GNU tac seeks back to the start of a regular file.
  const input = program === 'tac' && stream?.path !== undefined ? stream.text : inputOf(state);
  const needsOnlyKnownLines =
    program === 'yq' || (!args.some((arg) => /^-[a-z]*[vABC]/.test(arg)) && args.some((arg) => searchesKnownLines(arg, input)));
  if (program === 'jq' && input === '' && args.some((arg) => JQ_EXIT_STATUS.test(arg))) return undefined;
  const output = run(state, program, args, needsOnlyKnownLines ? input?.replaceAll(OMITTED_LINES, '') : input);
  if (output && !mayLeaveInput(program, args)) consumeInput(state, program);
  return output ?? run(state, program, args.slice(0, -1), readFile(state, args.at(-1) ?? ''));
}

/** Stands for the producer of a list of pods, workloads or namespaces. */
const WORKLOAD_LIST = 'kubectl get';

/** Whether grep failed to find a name that the inventory may not list. */
function missesUnlisted({ producer, session }: State, program: string, args: readonly string[]): boolean {
  if (producer !== WORKLOAD_LIST || !program.endsWith('grep') || args.some((arg) => /^-[a-z]*v/.test(arg))) return false;
  const { inventory } = session.context;
  const name = args.find((arg) => /^\^?[a-z][a-z\d|\\-]*$/.test(arg) && !/error|crash|pending|termin|fail|evict/.test(arg));
  return name !== undefined && !resolveHost(inventory, name) && (/etcd|kube-/.test(name) || !inventory?.nodes.some(hasAllLabels));
}

/** Undefined if the program is neither a filter nor a probe, or if its output is unknown. */
export function query(state: State, program: string, args: readonly string[]): Output | undefined {
  if (lookUp(FILTERS, program)) {
    const output = filter(state, program, args);
    return output?.status === 1 && missesUnlisted(state, program, args) ? undefined : output;
  }
  if (program === 'etcdctl')
    return listMembers(state, args) ?? etcdctl(args, viewOf(state), state.hosts?.[0], scalarOf(state, 'ETCDCTL_ENDPOINTS'));
  const inPod =
    args.includes('exec') && traitsOf(program).isKubectl ? unwrap({ words: [program, ...args], environment: {}, writes: [] }) : undefined;
  if (typeof inPod?.runs === 'object' && inPod.runs.words[0] === 'etcdctl')
    return etcdctl(inPod.runs.words.slice(1), viewOf(state), inPod.host);
  const output = probe(program, args, viewOf(state), state.hosts?.[0]);
  if (output?.error) write(state, state.descriptors.get(2), output.error);
  const listsWorkloads = args.includes('get') && !args.some((arg) => /^(?:no|nodes?)(?:\/|$)|^--raw\b/.test(arg));
  if (output && listsWorkloads && !nodeApiClients().includes(program)) state.producer = WORKLOAD_LIST;
  return output;
}
