/** Evicting and deleting single pods. */
import type { ActionStep } from '../model/plan.js';
import type { Site, SiteWorkload } from '../model/site.js';
import { byHand, type Command, NODE, timeoutOf } from './command.js';
import { deletion, findWorkload, mark, rolloutStatus } from './kubectl.js';
import { kubectlIn, shellWord } from '../model/shell-words.js';
import { INTERVAL } from './shell.js';

/** Keeps new pods off a node. Unlike a cordon, removing it cannot undo what an earlier step has done. */
const EVICTING = 'premortem.dev/evicting:NoSchedule';

/**
 * kubectl has no subcommand for it, so this posts an Eviction for each pod, again while a budget refuses it
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/). The pods are listed once, which spares their replacements.
 * It then waits for each to be gone, by its UID, because a StatefulSet reuses the name.
 */
function eviction(step: ActionStep, { evictionVersion }: Site, { namespace, pod, selector = '' }: SiteWorkload, isOnNode: boolean): string {
  const get = `${kubectlIn(namespace)} get pod --request-timeout=10s`;
  const body = `{\\"apiVersion\\":\\"${evictionVersion}\\",\\"kind\\":\\"Eviction\\",\\"metadata\\":{\\"name\\":\\"$name\\"} }`;
  const path = `${shellWord(`/api/v1/namespaces/${namespace}/pods/`)}"$name"/eviction`;
  const script = [
    `end=$(($(date +%s) + ${timeoutOf(step)}))`,
    `pause() { [ "$(date +%s)" -lt "$end" ] || { echo "Timed out: evict $name" >&2; exit 1; }; sleep ${INTERVAL}; }`,
    `pods=$(${get} "$@" -o name)`,
    'for pod in $pods',
    'do name=${pod#pod/}',
    `old=$(${get} "$name" -o jsonpath={.metadata.uid})`,
    `until echo "${body}" | kubectl create --request-timeout=10s --raw ${path} -f -; do pause; done`,
    `until uid=$(${get} "$name" --ignore-not-found -o jsonpath={.metadata.uid}) && [ "$uid" != "$old" ]; do pause; done`,
    'done',
  ].join('; ');
  const pods = pod === undefined ? `-l ${shellWord(selector)}${isOnNode ? ` --field-selector spec.nodeName=${NODE}` : ''}` : shellWord(pod);
  return `sh -ec ${shellWord(script)} evict ${pods}`;
}

/** `evict` respects PodDisruptionBudgets, and clears its node. `delete` does neither. */
export function removePods(step: ActionStep, site: Site, node: string): Command[] {
  const evicts = step.action === 'evict';
  const isOnNode = node !== '';
  const commands = (step.pods ?? []).flatMap((reference): Command[] => {
    const workload = findWorkload(site, reference);
    const declares = { ...step, pods: [reference] };
    const title = `${evicts ? 'Evict' : 'Delete'} the ${workload?.pod ? 'pod' : 'pods of'} ${reference}${isOnNode ? ` on ${NODE}` : ''}`;
    if (!workload || !(workload.pod ?? workload.selector)) return [byHand(declares, title)];
    const wait = /^(?:deployment|statefulset|daemonset)\//.test(workload.object) ? [rolloutStatus(step, workload)] : [];
    const own = evicts ? { text: eviction(step, site, workload, isOnNode), declares } : { text: deletion(step, workload, isOnNode) };
    return [{ title, ...own }, ...wait];
  });
  if (!evicts || !isOnNode) return commands;
  const taint = (operation: string): Command[] => mark({ ...step, action: 'taint', operation });
  return [...taint(EVICTING), ...commands, ...taint(`${EVICTING}-`)];
}
