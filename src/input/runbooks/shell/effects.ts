/** Adds the steps of a program call to the plan. */
import { machinesOf } from '../../../model/machines.js';
import { onlyReads } from '../../../model/footprint.js';
import { lazyRegex } from '../../../model/regex.js';
import { nodePrograms } from '../../../kubernetes/platforms/names.js';
import { baseName } from '../../../source/paths.js';
import { findNode } from '../../../model/inventory.js';
import { formatCommand, hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { readBalancerCommand } from '../commands/balancers/reading.js';
import { parseCommand } from '../commands/parse.js';
import { isTool, traitsOf } from '../commands/programs.js';
import { commandSteps, downloadsBinary, risksOfCommand, isRefused, footprintOf } from '../commands/steps.js';
import { gatesOf, hasTarget, namedNodes } from '../groups.js';
import type { StepDocument } from '../../../model/step-document.js';
import { HYPERVISOR } from './aliases.js';
import { missesAllWorkloads } from './decisive.js';
import { triesOtherUnit } from './distributions.js';
import { commandText } from './edits.js';
import { idiomStep } from './idioms.js';
import { noteCluster, noteConnection } from './kubeconfig-contexts.js';
import { deletesOwnPods } from './own-pods.js';
import { isDescribedPower, isSevere, mayDestroy, missingInput, takesNodeDown } from './missing-inputs.js';
import { displayPath } from './script.js';
import { observe } from './observations.js';
import { print, report, scoped, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { addSteps, forgetFactsOf, isDisruptive, isUnrecognized, noteSteps } from './steps.js';
import { scalarOf } from './variables.js';
import { attemptSteps } from './failures/attempts.js';
import { withAddressedServer } from './addressed-servers.js';
import { isRisky } from './footprints.js';
import { withOwnLimit } from './time-limits.js';
import { variableAdvice } from './unknowns.js';

/** Programs that are run for their effect and not as a test, and so are assumed to succeed. */
const succeeds = (program: string): boolean => Boolean(traitsOf(program).managesPackages ?? traitsOf(program).succeeds);

/** A host on which a command mentions these is probably a node under another name. */
const nodeSoftwarePattern = lazyRegex`kubelet|containerd|${nodePrograms}|/etc/kubernetes`;
/** The usual logging functions of a library. */
const LOGS = /^(?:(?:log|print|echo)[_:]*)?(?:log|info|warn|warning|err|error|debug|success|ok|msg|note|step|header|confirm)$/;

const SKIPPED_LIBRARY = /^[ \t]*(?:source|\.) .*premortem: skip|premortem: skip.*\n[ \t]*(?:source|\.) /m;

/** Only then can such a name be that of a function. The missing code is reported itself, unless its author has skipped it. */
const lacksLibrary = ({ session, script }: State): boolean => session.maybeSet.has('*') || SKIPPED_LIBRARY.test(script.text);

/** Such a function may also run its arguments, as in `step "Reboot" ssh cp-1 reboot`, and so does `gum spin`. */
export const isLogging = (state: State, [program = '', ...args]: readonly string[]): boolean =>
  (program === 'gum' ? args[0] !== 'spin' : LOGS.test(program) && lacksLibrary(state)) && !args.some((word) => isTool(word));

/** Work with a risk is a doubt wherever it runs. */
function onUnknownHost(state: State, { action, command }: StepDocument): StepDocument[] {
  const { inventory } = state.session.context;
  const hasRisksOn = (hosts: State['hosts']): boolean =>
    action === 'run' && risksOfCommand(String(command), { hosts, inventory }).length > 0;
  if (command !== undefined && hasRisksOn(undefined)) return [{ duration: '1s', action: 'run', command }];
  if (hasRisksOn([]))
    report(
      state,
      'warning',
      'this command depends on an unknown value and is not simulated',
      variableAdvice(state, String(state.hosts), true),
    );
  return [];
}

/** Local work on files, and a message, need no step unless they have a risk or a later step installs their download. */
function needsNoStep({ session, script }: State, document: StepDocument, program: string): boolean {
  // A copy decides which snapshot a member of etcd restores.
  if (/^(?:scp|rsync)$/.test(program) && script.text.includes('snapshot restore')) return false;
  const text = String(document.command);
  const hosts = hasTarget(document) ? [] : undefined;
  const isMinor = program === 'curl' ? footprintOf(text).calls?.includes('notice') : !hosts && traitsOf(program).changesFiles;
  return isMinor === true && !downloadsBinary(text) && risksOfCommand(text, { hosts, inventory: session.context.inventory }).length === 0;
}

/** Adds what follows from a command being in a script instead of being typed. */
function scripted(state: State, document: StepDocument, [program = '']: readonly string[]): StepDocument[] {
  const { action } = document;
  if (namedNodes(document).some(hasUnknown)) return onUnknownHost(state, document);
  const isHarmless = !state.listsCommands && isUnrecognized(document) && !isDisruptive({ document });
  const text = String(document.command);
  if (isHarmless && needsNoStep(state, document, program)) return [];
  if (state.isTyped) return [document];
  if ((action === 'reboot' || action === 'shutdown') && state.hosts) return [{ async: true, ...document }];
  const most = action === 'run' ? parseCommand(text).calls[0]?.longestRun : undefined;
  if (most !== undefined) return [{ duration: { least: '0s', likely: '1s', most }, ...document }];
  // The default duration of an unknown command would pass for a wait between two reboots.
  return [isHarmless && !hasTarget(document) && !succeeds(program) ? { duration: '1s', ...document } : document];
}

/** Whether a script runs a command on a jump host or a hypervisor, which the command does not disrupt. */
function actsElsewhere({ hosts, session }: State, command: SimpleCommand): boolean {
  const { inventory } = session.context;
  if (
    !hosts ||
    !inventory ||
    session.scripts.size === 0 ||
    hosts.some((host) => hasUnknown(host) || findNode(inventory, host) || machinesOf(inventory).has(host))
  )
    return false;
  if (readBalancerCommand(command)?.balancer) return false;
  if (HYPERVISOR.test(command.words[0]!)) return true;
  const risksOn = (where: State['hosts']): number => risksOfCommand(formatCommand(command), { hosts: where, inventory }).length;
  if (risksOn(hosts) > 0 && risksOn(undefined) === 0) return false;
  const documents = commandSteps(command, { hosts, inventory });
  return (
    !nodeSoftwarePattern().test(command.words.join(' ')) &&
    documents.every((document) => isUnrecognized(document) && !isDisruptive({ document }))
  );
}

/** Terraform reads its variables from the environment. */
function terraformInputs(state: State, { words: [program = ''] }: SimpleCommand): Record<string, string> {
  const names = /^(?:terraform|tofu|terragrunt)$/.test(program)
    ? [...state.variables.keys(), ...state.session.context.variables.keys()]
    : [];
  return Object.fromEntries(names.filter((name) => /^TF_VAR_\w*version$/.test(name)).map((name) => [name, scalarOf(state, name) ?? '']));
}

/** The shell truncates the file of a redirection before it runs a function, a group or another shell. */
export function afterWriting(state: State, writes: readonly string[], run: () => Status): Status {
  if (isRisky(state, { writes })) runProgram(state, { words: [':'], environment: {}, writes });
  return run();
}

function isQuery(state: State, command: SimpleCommand): boolean {
  if (traitsOf(command.words[0]!).informsOperator || isLogging(state, command.words)) return false;
  return onlyReads(footprintOf(formatCommand(command)));
}

export function runProgram(state: State, called: SimpleCommand): Status {
  const command = {
    ...called,
    words: called.words.map(displayPath),
    environment: { ...terraformInputs(state, called), ...called.environment },
  };
  if (state.recording) return state.session.paths!.runProgram(state, command);
  if (triesOtherUnit(state, command)) return 1;
  if (actsElsewhere(state, command)) return scoped(state, { hosts: undefined }, () => runProgram(state, command));
  noteConnection(state, command);
  if (deletesOwnPods(state, command)) return 0;
  const { at, session } = state;
  // With hosts, an unknown node name would be taken for the host itself, as in an `each` step.
  const hosts =
    command.words.some(hasUnknown) && command.words.some((word) => traitsOf(baseName(word)).namesNodes) ? undefined : state.hosts;
  const program = command.words[0]!;
  const documents =
    (traitsOf(program).informsOperator || (isLogging(state, command.words) && !state.hosts)) && command.writes.length === 0
      ? []
      : commandSteps(command, {
          hosts,
          text: commandText(state, command),
          inventory: session.context.inventory,
          isTyped: state.isTyped,
          isDescribed: isDescribedPower(state, command),
        });
  if (documents.some((document) => document.action === 'cordon' || isDisruptive({ document }))) noteCluster(state, command);
  const stopped = idiomStep(state, command);
  state.producer = formatCommand(command);
  if (documents.length === 0 && isQuery(state, command)) session.context.noteRole(at, 'query');
  if (documents.length > 0 && isRefused(state.producer)) {
    addSteps(
      state,
      documents.map((document) => ({ at, document })),
    );
    return 1;
  }
  print(state, `${UNKNOWN_OUTPUT}\n`);
  if (stopped) {
    addSteps(state, [{ at, document: stopped }]);
    return 0;
  }
  const missing = missingInput(state, command, documents);
  if (missing || documents.some((document) => namedNodes(document).some(hasUnknown)))
    noteSteps(
      state,
      documents.map((document) => ({ at, document })),
    );
  if (missing && missesAllWorkloads(command, session.context.inventory)) {
    report(state, 'warning', 'this command acts on workloads that the inventory does not have, and is not simulated', {
      advice: session.context.inventory?.assumed ? 'lint the plan with a snapshot' : 'add them to the inventory',
      isDestructive: isSevere(command, documents),
    });
    return 0;
  }
  if (missing) {
    state.actions++;
    forgetFactsOf(state, documents);
    const [reason, advice] = missing;
    const details = {
      ...(typeof advice === 'string' ? { advice } : advice),
      hidesNoNodeWork: !takesNodeDown(state, command, documents),
      isDestructive: isSevere(command, documents) && mayDestroy(state, command),
    };
    report(state, isSevere(command, documents) ? 'error' : 'warning', `${reason} and is not simulated`, details);
    return 0;
  }
  if (state.fails && documents.some((document) => gatesOf(document).includes('etcd-healthy')))
    return Number(!observe(state, 'etcd-healthy'));
  const text = state.producer;
  const steps = withAddressedServer(state, command.words, documents)
    .flatMap((document) => scripted(state, document, command.words))
    .map((document) => withOwnLimit(state, text, document));
  if (!attemptSteps(state, steps)) return 1;
  const isKnown =
    documents.some((document) => !isUnrecognized(document) || isDisruptive({ document })) ||
    (succeeds(program) && !/check|needs/.test(command.words.join()));
  return isKnown ? 0 : undefined;
}
