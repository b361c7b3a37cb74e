/** Adds the steps of a program call to the plan. */
import { actionsWith } from '../../../model/actions.js';
import { findNode } from '../../../model/inventory.js';
import { formatCommand, hasUnknown, showUnknown, type SimpleCommand } from '../../../source/shell.js';
import { commandSteps, isKnownCommand, looksDisruptive } from '../../commands/steps.js';
import { kubectlGet, kubectlOptions } from '../cluster/kubectl-get.js';
import { afterStep } from '../cluster/view.js';
import { gatesOf, hasTarget, namedNodes, onlyWaits } from '../groups.js';
import type { RunbookStep, StepDocument } from '../runbook.js';
import { attempt, splitLines } from '../text/evaluation.js';
import { HYPERVISOR } from './aliases.js';
import { decisiveValues, missesAllWorkloads, withoutAccount } from './decisive.js';
import { triesOtherUnit } from './distributions.js';
import { idiomStep } from './idioms.js';
import { noteContext, noteKubeconfig } from './kubeconfig-contexts.js';
import { baseName, displayPath } from './script.js';
import { observe, print, report, scoped, type State, type Status, UNKNOWN_OUTPUT, viewOf } from './state.js';
import { variableAdvice } from './unknowns.js';
import { scalarOf } from './variables.js';

const DISRUPTIVE: ReadonlySet<unknown> = actionsWith('stopsHost', 'restartsProcess', 'evictsPods', 'targetsWorkload', 'irreversible');

export const isDisruptive = ({ document: { action, command } }: Pick<RunbookStep, 'document'>): boolean =>
  DISRUPTIVE.has(action) || (typeof command === 'string' && looksDisruptive(command));

const STOPS_HOST: ReadonlySet<unknown> = actionsWith('stopsHost');

export const stopsHost = ({ document }: RunbookStep): boolean => STOPS_HOST.has(document['action']);

/** A step with the nodes that its labels select. */
function withNodeNames(state: State, document: StepDocument): StepDocument {
  const { nodes = {} } = document;
  const { labels } = (String(nodes) === '*' ? { labels: {} } : nodes) as { labels?: Readonly<Record<string, string>> };
  if (!labels) return document;
  const selector = Object.entries(labels).map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  const view = { ...viewOf(state), observe: () => true, missLabel: () => undefined };
  const names = attempt(() => kubectlGet(kubectlOptions(['get', 'nodes', '-o', 'name', '-l', selector.join()]), view));
  return { ...document, nodes: splitLines(names ?? '').map(baseName) };
}

const ADDS_NODES = /^(?:aws|az|eksctl|gcloud) .*(?:create[ -]nodegroup|nodepool add|node-pools create|update-nodegroup-config)\b/;

const changesCluster = (step: RunbookStep): boolean =>
  step.document['action'] === 'run' ? isDisruptive(step) || ADDS_NODES.test(String(step.document['command'])) : !onlyWaits(step);

export function addSteps(state: State, steps: readonly RunbookStep[]): void {
  for (const step of steps) {
    state.steps.push(step);
    state.changes = afterStep({ changes: state.changes, inventory: state.session.context.inventory }, withNodeNames(state, step.document));
    if (changesCluster(step)) {
      state.actions++;
      state.session.failedChecks.length = 0;
    }
    if (!onlyWaits(step) && !state.fails) state.observations = [];
  }
}

/** Stands for the unknown host of a command, to find out whether the command acts on its host. */
const SOME_HOST = ['some-host'];
/** Utilities that change nothing in the cluster when they run on the operator's machine. */
const LOCAL_UTILITY =
  /^(?:mkdir|rmdir|touch|rm|cp|mv|ln|chmod|chown|tar|gzip|sed|vim?|nano|sops|yq|scp|rsync|wget|git|mail|ssh-(?:add|agent|keygen|keyscan)|kubectx)$/;
/** The address of a chat or notification service, or a variable that is named after one. */
const NOTIFIES =
  /hooks\.slack\.com|discord\.com\/api\/webhooks|api\.telegram\.org|\/\/ntfy\.|\uFDD0\w*(?:SLACK|DISCORD|TEAMS|NTFY|DINGTALK|FEISHU)/i;
const INFORMATIONAL =
  /^(?:whoami|bc|diff|cmp|nl|fold|figlet|lsb_release|needs-restarting|pgrep|sha\d+sum|md5sum|fzf|whiptail|dialog|notify-send)$/;
/** Programs that are run for their effect and not as a test, and so are assumed to succeed. */
const SUCCEEDS = /^(?:apt|apt-get|apt-mark|yum|dnf|zypper|kubeadm|uptime|uname|whoami|id|scp|mkdir|cp|mv|rm|chmod)$/;

/** A host on which a command mentions these is probably a node under another name. */
const NODE_SOFTWARE = /kubelet|kubeadm|containerd|k3s|rke2|\/etc\/kubernetes/;
const REBOOTS_HOST = /(?<![\w/@-])(?:reboot|shutdown|poweroff)(?![\w-])/;
/** Logging functions from a library that is not available. */
const LOGS =
  /^(?:(?:log|print|echo)[_:]*)?(?:log|info|warn|warning|err|error|debug|success|ok|msg|note|step|header|confirm)$|^(?:log|print|echo)_\w+$/;

/** Such a function may also run its arguments, as in `step "Reboot" ssh cp-1 reboot`. */
export const isLogging = ([program = '', ...args]: readonly string[]): boolean =>
  (LOGS.test(program) || program === 'gum') && !args.some((word) => /^(?:ssh|sudo|kubectl|oc|systemctl|ansible(?:-playbook)?)$/.test(word));

const isUnrecognized = (document: StepDocument): boolean => document['action'] === 'run' && !isKnownCommand(document, hasTarget(document));

/** An import of anything but the modules with which scripts process text, or a function that starts a program. */
const PYTHON_ACTS =
  /\bimport\s(?!(?:(?:json|sys|re|os|yaml|datetime|time|math|collections)\b[, ]*)+(?:$|;))|\bos\.(?:system|popen|exec|spawn|kill)|__import__/m;

function executesDisruptiveInput({ words: [program = ''], input }: SimpleCommand): boolean {
  if (
    input === undefined ||
    !/(?:^|\/)(?:at|batch|crontab|socat|nc|tmsh|expect|python[\d.]*|perl|ruby|node|docker|lxc|vagrant)$/.test(program)
  )
    return false;
  if (/python/.test(program) && !PYTHON_ACTS.test(input)) return false;
  return REBOOTS_HOST.test(input) || looksDisruptive(input.slice(0, 10_000).replaceAll('@reboot', ''));
}

function isSameStep(a: readonly StepDocument[], b: readonly StepDocument[]): boolean {
  return a.map(isUnrecognized).join() === b.map(isUnrecognized).join();
}

const NAMES_NODE = /\b(?:drain|(?:un)?cordon|delete nodes?|talosctl|instances?|vm|qm|virsh)\b/;

/** Why the steps of a command cannot be simulated, and what to do about it. */
function missingInput(state: State, command: SimpleCommand, documents: readonly StepDocument[]): readonly [string, string] | undefined {
  const inputs = [...(state.hosts ?? []), ...command.words].join(' ');
  const isAffected = (document: StepDocument): boolean =>
    document['action'] === 'run'
      ? isDisruptive({ document }) ||
        /\bkubelet[=-]v?\uFDD0/.test(inputs) ||
        /\b(?:un)?cordon\b|^(?:\S+ )*systemctl (?:restart|stop) \W/.test(inputs)
      : showUnknown(JSON.stringify(document)).includes('${');
  const isRecognized = documents.length === 1 && documents[0]!['action'] === 'run' && !isUnrecognized(documents[0]!);
  const needed = isRecognized && hasUnknown(inputs) ? [...(state.hosts ?? []), decisiveValues(command)].join(' ') : withoutAccount(inputs);
  if (hasUnknown(command.words[0]!) || (hasUnknown(needed) && documents.some(isAffected)))
    return [
      'this command depends on an unknown value',
      variableAdvice(state, needed, hasUnknown(state.hosts?.join() ?? '') || NAMES_NODE.test(inputs)),
    ];
  if (/^(?:kubectl|oc)$/.test(command.words[0]!) && REBOOTS_HOST.test(command.input ?? ''))
    return ['this manifest seems to stop a host', variableAdvice(state, '')];
  if (executesDisruptiveInput(command) && documents.some(isUnrecognized))
    return ['the input of this command looks disruptive', variableAdvice(state, '')];
  if (state.hosts || state.session.interactive || !documents.some(({ action }) => action === 'run')) return undefined;
  const needsHost =
    inputs.startsWith('kubeadm upgrade node') ||
    !isSameStep(documents, commandSteps(command, { hosts: SOME_HOST, inventory: state.session.context.inventory }));
  if (needsHost && hasUnknown(inputs) && /^(?:kubectl|oc)$/.test(command.words[0]!))
    return ['this command depends on an unknown value', variableAdvice(state, inputs)];
  return needsHost ? ['this command acts on the host that runs the script', 'name that node with --var HOSTNAME=NODE'] : undefined;
}

/** Adds what follows from a command being in a script instead of being typed. */
function scripted(state: State, document: StepDocument, [program = '', ...args]: readonly string[]): StepDocument[] {
  const { action } = document;
  if (namedNodes(document).some(hasUnknown)) return [];
  const isHarmless = !state.listsCommands && isUnrecognized(document) && !isDisruptive({ document });
  if (isHarmless && !hasTarget(document) && LOCAL_UTILITY.test(program)) return [];
  if (isHarmless && program === 'curl' && NOTIFIES.test(args.join(' '))) return [];
  if (state.isTyped) return [document];
  if ((action === 'reboot' || action === 'shutdown') && state.hosts) return [{ async: true, ...document }];
  // The default duration of an unknown command would pass for a wait between two reboots.
  return [isHarmless && !hasTarget(document) && !SUCCEEDS.test(program) ? { duration: '1s', ...document } : document];
}

export const ignoresFailure = ({ isTolerated, isTested, options, session }: State): boolean =>
  isTolerated || !(isTested || options.has('errexit') || session.stopsOnFailure);

/** Whether a script runs a command on a jump host or a hypervisor, which the command does not disrupt. */
function actsElsewhere({ hosts, session }: State, command: SimpleCommand): boolean {
  const { inventory } = session.context;
  if (!hosts || !inventory || session.scripts.size === 0 || hosts.some((host) => hasUnknown(host) || findNode(inventory, host)))
    return false;
  if (HYPERVISOR.test(command.words[0]!)) return true;
  const documents = commandSteps(command, { hosts, inventory });
  return (
    !NODE_SOFTWARE.test(command.words.join(' ')) && documents.every((document) => isUnrecognized(document) && !isDisruptive({ document }))
  );
}

/** Terraform reads its variables from the environment. */
function terraformInputs(state: State, { words: [program = ''] }: SimpleCommand): Record<string, string> {
  const names = /^(?:terraform|tofu|terragrunt)$/.test(program)
    ? [...state.variables.keys(), ...state.session.context.variables.keys()]
    : [];
  return Object.fromEntries(names.filter((name) => /^TF_VAR_\w*version$/.test(name)).map((name) => [name, scalarOf(state, name) ?? '']));
}

export function runProgram(state: State, called: SimpleCommand): Status {
  const command = {
    ...called,
    words: called.words.map(displayPath),
    environment: { ...terraformInputs(state, called), ...called.environment },
  };
  if (triesOtherUnit(state, command)) return 1;
  if (actsElsewhere(state, command)) return scoped(state, { hosts: undefined }, () => runProgram(state, command));
  const hasActed = (): boolean => state.changes.size > 0 || state.steps.some(isDisruptive);
  noteContext(state, command, hasActed);
  const { at, session } = state;
  // With hosts, an unknown node name would be taken for the host itself, as in an `each` step.
  const hosts =
    command.words.some(hasUnknown) && command.words.some((word) => /(?:^|\/)(?:kubectl|oc|talosctl)$/.test(word)) ? undefined : state.hosts;
  const program = command.words[0]!;
  const documents =
    (INFORMATIONAL.test(program) || isLogging(command.words)) && command.writes.length === 0
      ? []
      : commandSteps(command, {
          hosts,
          inventory: session.context.inventory,
          isTyped: state.isTyped,
          ignoresFailure: ignoresFailure(state) && !session.interactive && !state.fails,
        });
  if (documents.some((document) => document['action'] === 'cordon' || isDisruptive({ document }))) noteKubeconfig(state, command, hasActed);
  const stopped = idiomStep(state, command);
  state.producer = formatCommand(command);
  print(state, `${UNKNOWN_OUTPUT}\n`);
  if (stopped) {
    addSteps(state, [{ at, document: stopped }]);
    return 0;
  }
  const missing = missingInput(state, command, documents);
  if (missing && missesAllWorkloads(command, session.context.inventory)) {
    report(
      state,
      'warning',
      'this command acts on workloads that the inventory does not have, and is not simulated',
      'add them to the inventory',
    );
    return 0;
  }
  if (missing) {
    state.actions++;
    const isSevere =
      executesDisruptiveInput(command) ||
      REBOOTS_HOST.test(command.input ?? '') ||
      documents.some((document) => isDisruptive({ document }));
    report(state, isSevere ? 'error' : 'warning', `${missing[0]} and is not simulated`, missing[1]);
    return 0;
  }
  if (documents.some((document) => gatesOf(document).includes('etcd-healthy'))) {
    if (state.fails) return Number(!observe(state, 'etcd-healthy'));
    // This check does not wait, so it protects only a script that stops when it fails.
    if (ignoresFailure(state)) return 0;
  }
  addSteps(
    state,
    documents.flatMap((document) => scripted(state, document, command.words)).map((document) => ({ at, document })),
  );
  const isKnown =
    documents.some((document) => !isUnrecognized(document) || isDisruptive({ document })) ||
    (SUCCEEDS.test(program) && !/check|needs/.test(command.words.join()));
  return isKnown ? 0 : undefined;
}
