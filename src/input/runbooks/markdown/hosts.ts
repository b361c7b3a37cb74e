/** Decides on which node a command runs, where the runbook does not say so. */
import { nodeUpgradeCommands } from '../../../kubernetes/platforms/names.js';
import { simpleCommands } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { traitsOf } from '../commands/programs.js';
import { commandSteps, isReadOnlyCommand } from '../commands/steps.js';
import { hasTarget, namedNodes, onlyWaits } from '../groups.js';
import { nodesOf } from '../hosts.js';
import type { RunbookStep } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { isDisruptive } from '../shell/steps.js';
import { targetOf } from './prose/targets.js';
import { askForNodes, assumedNode, report, type Session } from './session.js';
import { headOf } from './transcript.js';

const programOf = (command: unknown): string => String(command).split(' ', 1)[0]!;

/** Such a program names the machines that it acts on, wherever it is typed. */
function isRemoteTool({ command }: StepDocument): boolean {
  const { actsRemotely, callsApi, fansOut, runsCommands } = traitsOf(programOf(command));
  const isTool = actsRemotely && !callsApi && (fansOut ?? !runsCommands) && programOf(command) !== 'curl';
  return isTool === true || /^(?:make|task|just) /.test(String(command));
}

const CHANGES_HOST = /^(?:host-step|install|manifests|stop-containers|reset-node|kill-all|uninstall-node)$/;

const ON_SERVER = /\betcd|apiserver|certs renew/;

/** On an assumed cluster, work on the control plane does not go to the worker of an earlier section. */
function withServer({ inventory }: Session, command: string, hosts: readonly string[] | undefined): readonly string[] | undefined {
  if (!hosts || !inventory.assumed || !ON_SERVER.test(command)) return hosts;
  const { nodes: servers } = targetOf('control plane', inventory)!;
  return servers.length === 0 || hosts.some((host) => servers.includes(host)) ? hosts : servers.slice(0, 1);
}

/** A command for an unnamed host runs on the node of the step before it, or on the only node. Otherwise its node is asked for. */
export function withHost(session: Session, step: RunbookStep): readonly RunbookStep[] {
  const { at, document } = step;
  const { inventory } = session;
  if (document.action !== 'run') return [step];
  const text = String(document.command);
  const { nodes: _nodes, ...anywhere } = document;
  if (isRemoteTool(document) || traitsOf(programOf(text)).callsApi) return [{ ...step, document: anywhere }];
  const [command, ...others] = hasTarget(document) ? [] : simpleCommands(text);
  const effects = parseCommand(text).calls.map(({ effect }) => effect.kind);
  // A document for a node of the reader's choice may run any program there.
  const assumed = assumedNode(session);
  const mayBeOnHost = assumed !== undefined && effects.includes('unknown');
  if (!command || !(mayBeOnHost || traitsOf(command.words[0]!).actsOnHost || effects.some((kind) => CHANGES_HOST.test(kind))))
    return [step];
  const all = nodesOf(inventory);
  const only = all.length === 1 ? all[0]!.name : assumed;
  const hosts = withServer(session, text, session.latest ?? (only === undefined ? undefined : [only]));
  const stepsOn = (nodes: readonly string[]): RunbookStep[] =>
    (others.length > 0 ? [{ ...document, nodes }] : commandSteps(command, { hosts: nodes, inventory })).flatMap((one) =>
      one['action'] === 'run' && hasTarget(one) ? withHost(session, { at, document: one }) : { at, document: one },
    );
  const needsNode = (isDisruptive(step) || effects.includes('install')) && !command.words.includes('apply');
  if (!hosts) return needsNode ? askForNodes(session, at, headOf(text), (node) => stepsOn([node])) : [step];
  const isUpgradedTwice =
    nodeUpgradeCommands().some((upgrade) => command.words.join(' ').startsWith(upgrade)) &&
    hosts.every((host) => session.upgraded.has(host));
  const message = 'this command is assumed to run on the node of the step before it';
  if (isDisruptive(step) && all.length > 1)
    report(session, at, isUpgradedTwice ? 'warning' : 'info', message, 'name the node in the heading or lead-in');
  return stepsOn(hosts);
}

/** Commands that select their own nodes give the same steps in every iteration of a loop, and count once. */
const selectsOwnNodes = (step: RunbookStep): boolean =>
  step.steps !== undefined ||
  (isRemoteTool(step.document) && !isReadOnlyCommand(String(step.document.command))) ||
  (namedNodes(step.document).length > 0 && !onlyWaits(step));

/** Such a step stays in the first iteration, or in the last one if it is written below the steps for one node. */
export function withoutRepetitions(iterations: readonly (readonly RunbookStep[])[]): RunbookStep[][] {
  const keys = iterations.map((all) => all.map((step) => (selectsOwnNodes(step) ? JSON.stringify(step) : '')));
  const isShared = (key: string): boolean => key !== '' && keys[0]!.includes(key) && keys.at(-1)!.includes(key);
  const lastOwn = keys[0]?.findLastIndex((key) => key !== '' && !isShared(key)) ?? -1;
  return iterations.map((all, index) => {
    const home = (key: string): number => (lastOwn >= 0 && keys[0]!.indexOf(key) > lastOwn ? iterations.length - 1 : 0);
    const steps = all.filter((_, position) => !isShared(keys[index]![position]!) || home(keys[index]![position]!) === index);
    return steps.length < all.length && steps.every(onlyWaits) ? [] : steps;
  });
}
