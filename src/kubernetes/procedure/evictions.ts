/** Moving single pods off a node: by an eviction, a deletion or a rolling restart. */
import type { ActionStep } from '../../model/plan.js';
import type { Site, SiteWorkload } from '../../model/site.js';
import { manualStep, type Command, NODE, timeoutOf } from '../platforms/command.js';
import { deletion, findWorkload, mark, rolloutStatus, rolloutTimeoutFlag } from './kubectl.js';
import { kubectlIn, shellWord } from '../../model/shell-words.js';
import { INTERVAL } from './shell.js';

/** Keeps new pods off a node. Unlike a cordon, removing it cannot undo what an earlier step has done. */
const EVICTING = 'premortem.dev/evicting:NoSchedule';

/**
 * kubectl has no subcommand for it, so this posts an Eviction for each pod, again while a budget refuses it
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/). The pods are listed once, which spares their replacements.
 * It then waits for each to be gone, by its UID, because a StatefulSet reuses the name.
 */
function evictionLines(namespace: string, evictionVersion: string, timeout: number): string[] {
  const get = `${kubectlIn(namespace)} get pod --request-timeout=10s`;
  const body = `{\\"apiVersion\\":\\"${evictionVersion}\\",\\"kind\\":\\"Eviction\\",\\"metadata\\":{\\"name\\":\\"$name\\"} }`;
  const path = `${shellWord(`/api/v1/namespaces/${namespace}/pods/`)}"$name"/eviction`;
  return [
    `end=$(($(date +%s) + ${timeout}))`,
    `pause() { [ "$(date +%s)" -lt "$end" ] || { echo "Timed out: evict $name" >&2; exit 1; }; sleep ${INTERVAL}; }`,
    `pods=$(${get} "$@" -o name)`,
    'for pod in $pods',
    'do name=${pod#pod/}',
    `old=$(${get} "$name" -o jsonpath={.metadata.uid})`,
    `until echo "${body}" | kubectl create --request-timeout=10s --raw ${path} -f -; do pause; done`,
    `until uid=$(${get} "$name" --ignore-not-found -o jsonpath={.metadata.uid}) && [ "$uid" != "$old" ]; do pause; done`,
    'done',
  ];
}

/** The eviction on one line, by which a reader recognizes it. */
export const evictionScript = (namespace: string, evictionVersion: string, timeout: number): string =>
  evictionLines(namespace, evictionVersion, timeout).join('; ');

type ScriptCall = Pick<Command, 'text' | 'multilineText'>;

function scriptCall(lines: readonly string[], args: string): ScriptCall {
  const body = lines.map((line) => `  ${line.replaceAll("'", "'\\''")}\n`).join('');
  return { text: `sh -ec ${shellWord(lines.join('; '))} ${args}`, multilineText: `sh -ec '\n${body}' ${args}` };
}

function eviction(
  step: ActionStep,
  { evictionVersion }: Site,
  { namespace, pod, selector = '' }: SiteWorkload,
  isOnNode: boolean,
): ScriptCall {
  const lines = evictionLines(namespace, evictionVersion, timeoutOf(step));
  const pods = pod === undefined ? `-l ${shellWord(selector)}${isOnNode ? ` --field-selector spec.nodeName=${NODE}` : ''}` : shellWord(pod);
  return scriptCall(lines, `evict ${pods}`);
}

/** `evict` respects PodDisruptionBudgets, and clears its node. `delete` does neither. */
export function removePods(step: ActionStep, site: Site, node: string): Command[] {
  const evicts = step.action === 'evict';
  const isOnNode = node !== '';
  const commands = (step.pods ?? []).flatMap((reference): Command[] => {
    const workload = findWorkload(site, reference);
    const declares = { ...step, pods: [reference] };
    const title = `${evicts ? 'Evict' : 'Delete'} the ${workload?.pod ? 'pod' : 'pods of'} ${reference}${isOnNode ? ` on ${NODE}` : ''}`;
    if (!workload || !(workload.pod ?? workload.selector)) return [manualStep(declares, title)];
    const wait = /^(?:deployment|statefulset|daemonset)\//.test(workload.object) ? [rolloutStatus(step, workload)] : [];
    const own = evicts ? { ...eviction(step, site, workload, isOnNode), declares } : { text: deletion(step, workload, isOnNode) };
    return [{ title, ...own }, ...wait];
  });
  if (!evicts || !isOnNode) return commands;
  const taint = (operation: string): Command[] => mark({ ...step, action: 'taint', operation });
  return [...taint(EVICTING), ...commands, ...taint(`${EVICTING}-`)];
}

/**
 * Earlier steps may have moved pods, so the command looks up which of the Deployments run on the node. A ReplicaSet has the name of its
 * Deployment and a hash (https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#creating-a-deployment).
 */
function surgeLines(flags: string, timeoutFlag: string): string[] {
  // The timestamp keeps a terminating pod from matching.
  const owners = '{range .items[*]}{.metadata.deletionTimestamp}{.metadata.namespace}/{.metadata.ownerReferences[0].name} {end}';
  const rollout = (verb: string): string => `kubectl -n "\${one%/*}" rollout ${verb} "deployment/\${one#*/}"`;
  return [
    'node=$1; shift; found=',
    `owners=$(kubectl get pods --all-namespaces --request-timeout=1m --field-selector "spec.nodeName=$node,status.phase!=Failed" -o "jsonpath=${owners}")`,
    'for one; do for owner in $owners; do if [ "${owner%-*}" = "$one" ]; then found="$found $one"; break; fi; done; done',
    `for one in $found; do ${rollout(`restart${flags}`)}; done`,
    `for one in $found; do ${rollout('status')} ${timeoutFlag}; done`,
  ];
}

/** The surge on one line, by which a reader recognizes it. */
export const surgeScript = (flags: string, timeoutFlag: string): string => surgeLines(flags, timeoutFlag).join('; ');

export function surge(step: ActionStep, site: Site): Command[] {
  const workloads = (step.pods ?? []).map((reference) => findWorkload(site, reference));
  const title = `Restart the Deployments that would lose their pods with ${NODE}`;
  if (!workloads.every((one) => one?.object.startsWith('deployment/'))) return [manualStep(step, `${title}: ${step.pods?.join(', ')}`)];
  const flags = workloads.find((one) => one!.restartFlags)?.restartFlags ?? '';
  const minutes = Math.max(0, ...workloads.map((one) => one!.rolloutMinutes ?? 0));
  const lines = surgeLines(flags, rolloutTimeoutFlag(step, minutes));
  const names = workloads.map((one) => shellWord(one!.object.replace('deployment', one!.namespace)));
  return [{ title, ...scriptCall(lines, `surge ${NODE} ${names.join(' ')}`), declares: step }];
}
