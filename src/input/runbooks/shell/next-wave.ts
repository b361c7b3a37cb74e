/** `premortem waves --next` in a script. The real command decides on the live cluster, so one node at a time stands for its waves. */
import { SCRIPT } from '../../../generated/maintain.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { isSince } from '../../../kubernetes/versions.js';
import { type Inventory, isControlPlane, workloadPath } from '../../../model/inventory.js';
import type { WaveStep } from '../../../model/maintenance.js';
import { type NodeMaintenance, OLDEST_STEPS_VERSION } from '../../../model/work.js';
import { precautionsNamed } from '../../../kubernetes/procedure/waves/precautions.js';
import { workloadsWithRemedy } from '../../../kubernetes/procedure/waves/preparation.js';
import { backupSteps, controlPlaneSteps, stepLine, waveSteps } from '../../../kubernetes/procedure/waves/steps.js';
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { commandSteps, gateTimeout } from '../commands/steps.js';
import { nodesOf } from '../hosts.js';
import { workDocuments } from '../plan/work-documents.js';
import { attemptSteps } from './failures/attempts.js';
import { withTimeout } from '../failures.js';
import { runText } from './processes.js';
import { print, report, type State, type Status } from './state.js';
import { entriesOf } from './variables.js';
import { readWorkWith } from './work.js';

/** The options of `waves` that take a value, or that are read here. */
const FLAGS = `l|selector= run= to= max-wave= since= forecast= wait= settle= interval= check= alerts= accept= current= fail-on= context=
  kubeconfig= f|format= o|output= tolerate= scalable= seed= config= inventory= today= color= maintenance= control-plane= reboot
  leave-balancer= join-balancer= steps-version= run-on-node= run-locally= reboot-with= reboots= local-jobs= skip= pace= record=`;

/** Stands in `State.changes` for the control plane as a whole. No node can have this name. */
const CONTROL_PLANE = 'the control plane';

/** These steps change nothing that is simulated, and would only use up the interpreter's operations. */
const BOOKKEEPING: ReadonlySet<WaveStep['verb']> = new Set([
  'mark',
  'identify',
  'together',
  'gather',
  'check-boot',
  'check-cordoned',
  'check-host',
  'on-abort',
  'restored',
]);

/** The playbook passes the printed script to every step. A short command that runs it costs far fewer operations than its text. */
const RUN_SCRIPT = '--as-printed-script';

/** The exit status if the cluster has not recovered. */
const NOT_RECOVERED = 3;

type NamedNode = ReturnType<typeof nodesOf>[number];

function selectedNodes(inventory: Inventory, { operands, value }: Arguments): NamedNode[] {
  const selector = value('selector');
  const all = nodesOf(inventory);
  const named = new Set(all.filter(({ name }) => operands.includes(name)));
  return all.filter(
    (one) => named.has(one) || (selector === undefined ? named.size === 0 : matchesSelectorString(one.node.labels ?? {}, selector)),
  );
}

/** Whether the script has not had a wave for `name` yet. Afterwards it has. */
function takeTurn(state: State, name: string): boolean {
  const changes = state.changes.get(name);
  if (!changes?.wasInWave) state.changes = new Map(state.changes).set(name, { ...changes, wasInWave: true });
  return !changes?.wasInWave;
}

/** The first selected node that the script has not maintained. */
function takeNextNode(state: State, inventory: Inventory, selected: readonly NamedNode[], to: string | undefined): string | undefined {
  // An upgrade of the control plane changes its nodes, but leaves their kubelets to the loop.
  const isDone = ({ name, node }: NamedNode): boolean =>
    to === undefined ? state.changes.has(name) : isSince(node.kubeletVersion, to) || state.changes.get(name)?.wasInWave === true;
  const remaining = selected.filter((one) => one.node.ready !== false && !one.node.unschedulable && !isDone(one));
  const serversGoFirst = to !== undefined && platformOf(inventory)?.bundlesKubelet === true;
  const group = remaining.filter(({ node }) => isControlPlane(node) === serversGoFirst);
  const order = [...entriesOf(state.variables.get('forecast_order')).values()];
  const names = (group.length > 0 ? group : remaining).map(({ name }) => name);
  const next = order.find((name) => names.includes(name)) ?? names[0];
  if (next !== undefined) takeTurn(state, next);
  return next;
}

/** The steps that upgrade the control plane on its next node. Empty once all have had them. */
function upgradeSteps(state: State, inventory: Inventory, work: NodeMaintenance): WaveStep[] {
  const isFirst = takeTurn(state, CONTROL_PLANE);
  const server = nodesOf(inventory).find(({ name, node }) => isControlPlane(node) && takeTurn(state, `${CONTROL_PLANE} on ${name}`));
  return server || isFirst ? controlPlaneSteps(inventory, work, server?.name, isFirst) : [];
}

/** A step that only tells the interpreter what the operator does, or what depends on where pods have moved. */
const declared = (document: object): WaveStep => ({
  verb: 'run',
  detail: `: # premortem: ${JSON.stringify(document).replaceAll('$', '\\u0024')}`,
});

/** The answer for `--maintenance`. The real command simulates to choose its precautions, so they come from the settings of the script. */
function stepsOfNextWave(state: State, inventory: Inventory, options: Arguments): WaveStep[] {
  const [to, controlPlane] = [options.value('to'), options.value('control-plane')];
  const commands = readWorkWith(state.session.openShell, options.given, options.has('reboot'));
  const { remedies, ...precautions } = precautionsNamed(inventory, [...entriesOf(state.variables.get('precautions')).values()]);
  const reboots = options.has('reboot') || (commands.length === 0 && to === undefined);
  // The user's commands for load balancers are taken to do what the script's own steps would.
  const leavesBalancers = precautions.leavesBalancers || options.has('leave-balancer');
  const leavesCloudBalancers = precautions.leavesCloudBalancers || options.has('leave-balancer');
  const work = {
    ...precautions,
    leavesBalancers,
    leavesCloudBalancers,
    commands,
    // The states of members are known only at run time, so each is taken to be enabled.
    stepsVersion: OLDEST_STEPS_VERSION,
    upgradesTo: to,
    reboots,
    remedies: remedies.filter(({ kind }) => kind !== 'surge'),
  };
  const [upgrades, isBundled] = [to !== undefined && controlPlane !== undefined, platformOf(inventory)?.bundlesKubelet];
  const upgrade = upgrades && !isBundled ? upgradeSteps(state, inventory, work) : [];
  const backup = upgrades && isBundled && takeTurn(state, CONTROL_PLANE) ? backupSteps(inventory) : [];
  const node =
    upgrade.length > 0 || controlPlane === 'only' ? undefined : takeNextNode(state, inventory, selectedNodes(inventory, options), to);
  const pods = workloadsWithRemedy(remedies, 'surge').map(workloadPath);
  return (node === undefined ? upgrade : [...backup, ...waveSteps(inventory, work, new Map([[node, 0]]))]).flatMap((step) => {
    const { action, component, to: version, command, operation, loadBalancer, member, gate, label } = step.declares ?? {};
    if (action === 'lb-member') return declared({ action, operation, loadBalancer, member, gate });
    if (action) return declared({ action, component, to: version, command, label, node: step.node });
    const stated = step.verb === 'work' ? commands[Number.parseInt(step.detail!) - 1] : undefined;
    if (stated?.isVouched) return workDocuments(stated, false).map((document) => declared({ ...document, node }));
    if (step.verb === 'cordon' && pods.length > 0) return declared({ action: 'surge', pods, node });
    return BOOKKEEPING.has(step.verb) ? [] : step.verb === 'await-reboot' ? { verb: step.verb, node } : step;
  });
}

/** Adds the wait of the gate, and prints the answer for the next node. Undefined for any other command. */
export function answerNextWave(state: State, program: string, { words }: SimpleCommand): Status {
  const { inventory } = state.session.context;
  if (program !== 'premortem' || words[1] !== 'waves' || !inventory) return undefined;
  if (words[2] === '--print-script' || words[2] === RUN_SCRIPT) {
    if (words[2] === RUN_SCRIPT) runText(state, SCRIPT);
    else print(state, `premortem waves ${RUN_SCRIPT}\n`);
    return 0;
  }
  const options = parseArguments(words.slice(2), FLAGS);
  const { operands, value, has } = options;
  if (!words.includes('--next') || [...operands, value('selector') ?? ''].some(hasUnknown) || has('format', 'output', 'current'))
    return undefined;
  const lines = has('maintenance')
    ? stepsOfNextWave(state, inventory, options).map(stepLine)
    : [takeNextNode(state, inventory, selectedNodes(inventory, options), value('to')) ?? []].flat();

  const timing = ['since', 'wait', 'settle'].flatMap((name) => (value(name) === undefined ? [] : [`--${name}`, value(name)!]));
  const gate = { words: ['premortem', 'gate', ...timing], environment: {}, writes: [] };
  const steps = commandSteps(gate, { inventory }).map((document) =>
    withTimeout({ at: state.at, document }, gateTimeout(gate.words.join(' '), document)),
  );
  if (!attemptSteps(state, steps)) return NOT_RECOVERED;
  report(
    state,
    'info',
    `waves --next is simulated as one node at a time${has('maintenance') ? '' : ', without its preparation'}`,
    'premortem waves forecasts the waves that it chooses',
  );
  print(state, lines.map((line) => `${line}\n`).join(''));
  return 0;
}
