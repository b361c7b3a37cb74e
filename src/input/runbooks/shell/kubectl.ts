/** kubectl commands whose meaning depends on what the script has done so far. */
import { upgradePlanGroups } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { declaredFlags } from '../commands/program.js';
import { traitsOf } from '../commands/programs.js';
import { KUBECTL_FLAGS } from '../commands/programs/kubectl/kubectl.js';
import { usualSpelling } from '../commands/programs/kubectl/options.js';
import { DEFAULT_WAIT_TIMEOUT } from '../commands/programs/kubectl/wait.js';
import { objectsOf } from '../commands/programs/kubectl/objects.js';
import { kubectlGet, kubectlOptions } from '../cluster/kubectl-get.js';
import { hasStaleStatus } from '../cluster/view.js';
import { stepOf } from '../documents.js';
import { nodesOf } from '../hosts.js';
import { attempt, splitLines } from '../text/evaluation.js';
import { upgradePlanSteps } from '../upgrade-manifests.js';
import { attemptSteps } from './failures/attempts.js';
import { withTimeout } from '../failures.js';
import { readFile } from './script.js';
import { viewOf } from './observations.js';
import { report, spender, type State, type Status } from './state.js';
import { addSteps } from './steps.js';
import { inputOf } from './streams.js';
import { asLimit } from './time-limits.js';
import type { StepDocument } from '../../../model/step-document.js';

/** Replaces a selector by the nodes that it matches, if it is set-based or the script has changed labels. */
export function withSelectedNodes(state: State, program: string, command: SimpleCommand): SimpleCommand {
  const { words } = command;
  if (!traitsOf(program).isKubectl || !words.some((word) => /^(?:drain|cordon|uncordon)$/.test(word))) return command;
  const selector = kubectlOptions(words.slice(1)).value('l', 'selector');
  const hasNewLabels = [...state.changes.values()].some(({ labels }) => labels);
  if (selector === undefined || !(hasNewLabels || /[!(]/.test(selector))) return command;
  const names = attempt(() => splitLines(kubectlGet(kubectlOptions(['get', 'nodes', '-o', 'name', '-l', selector]), viewOf(state))));
  if (!names?.length) return command;
  const isSelector = (word: string, index: number): boolean =>
    /^(?:-l|--selector)/.test(word) || /^(?:-l|--selector)$/.test(words[index - 1] ?? '');
  return { ...command, words: [...words.filter((word, index) => !isSelector(word, index)), ...names.map(baseName)] };
}

/** kubeadm names a static Pod after its component and node, and labels it with `component` and `tier`. */
function staticPodsOf(names: readonly string[], selector: string | undefined, inventory: Inventory): [component: string, node: string][] {
  const components = ['kube-apiserver', 'etcd'].filter(
    (name) => selector === undefined || selector === `component=${name}` || selector === 'tier=control-plane',
  );
  return nodesOf(inventory)
    .filter(({ node }) => isControlPlane(node))
    .flatMap(({ name }) => components.map((component): [string, string] => [component, name]))
    .filter((pod) => selector !== undefined || names.includes(pod.join('-')));
}

/** `kubectl wait` for the Pod of etcd or an API server. Undefined for any other command. */
export function awaitStaticPods(state: State, program: string, args: readonly string[]): Status {
  const { inventory } = state.session.context;
  if (!traitsOf(program).isKubectl || !inventory || !args.includes('wait') || state.listsCommands) return undefined;
  const { operands, value } = parseArguments(usualSpelling(args), `${declaredFlags(KUBECTL_FLAGS)} for= timeout= l|selector=`);
  const { kinds, named } = objectsOf(operands.slice(1));
  if (kinds.join() !== 'Pod' || value('namespace') !== 'kube-system' || !/^condition=ready(?:=true)?$/i.test(value('for') ?? ''))
    return undefined;
  const pods = staticPodsOf(
    named.map(({ name }) => name),
    value('selector'),
    inventory,
  );
  if (pods.length === 0 || pods.some(([, node]) => hasStaleStatus(state.changes, node))) return undefined;
  const limit = asLimit(state, value('timeout') ?? DEFAULT_WAIT_TIMEOUT);
  const nodes = pods.filter(([component]) => component !== 'etcd').map(([, node]) => node);
  const gates: StepDocument[] = [];
  if (nodes.length > 0) gates.push({ action: 'gate', gate: 'apiserver-ready', nodes });
  if (nodes.length < pods.length) gates.push({ action: 'gate', gate: 'etcd-healthy' });
  const steps = gates.map((document) => withTimeout({ at: state.at, document }, limit));
  return attemptSteps(state, steps) ? 0 : 1;
}

/** An object that may have an effect of its own. */
const OTHER_KIND = /^kind: +(?!["']?(?:Plan|Namespace|Secret|ServiceAccount)\b)\S/m;

/** `kubectl apply` of Plans of the system-upgrade-controller, from a file or from the input. False for any other command. */
export function applyUpgradePlans(state: State, program: string, args: readonly string[]): boolean {
  const { inventory } = state.session.context;
  if (!traitsOf(program).isKubectl || !inventory || state.listsCommands || !args.some((arg) => arg === 'apply' || arg === 'create'))
    return false;
  const options = parseArguments(args, 'f= filename= n= namespace= context= kubeconfig= *');
  const paths = options.all('f', 'filename');
  const text = paths.length !== 1 || options.has('dry-run') ? undefined : paths[0] === '-' ? inputOf(state) : readFile(state, paths[0]!);
  if (!text || !upgradePlanGroups().some((group) => text.includes(`${group}/`)) || OTHER_KIND.test(text)) return false;
  spender(state)(text.length / 20);
  const { steps, caveats } = upgradePlanSteps(text, inventory);
  if (steps.length === 0) return false;
  for (const { severity, message, advice } of caveats) report(state, severity, message, advice);
  addSteps(
    state,
    steps.map((step) => stepOf(step, state.at)),
  );
  return true;
}
