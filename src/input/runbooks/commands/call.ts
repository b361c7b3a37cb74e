/** Reads one unwrapped program call. */
import { addonAdminTools } from '../../../kubernetes/addons/installations.js';
import { lazy } from '../../../model/memoize.js';
import { baseName } from '../../../source/paths.js';
import { networkPluginNamedIn } from '../../../kubernetes/network-plugins.js';
import { type Call, isReadOnlyCall } from '../../../model/effects.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { editOfCall, printedText } from '../edits/commands.js';
import { readBalancerCommand, takesOutOfService } from './balancers/reading.js';
import { memberChangeOnHost } from './etcd-members.js';
import { binariesOf } from './binaries.js';
import { isBackupName, isPassive, suggestsDisruption } from './disruptive.js';
import { INERT, READ_ONLY, type Reading, tagged, UNKNOWN, QUICK_CHANGE, touching } from './program.js';
import { isTool, programOf, programReaders, traitsOf } from './programs.js';
import { containerCommand } from './programs/kubectl/containers.js';
import { withoutUnknownVersion, withUnpinnedKubelet } from './versions.js';
import { type Footprint, joinFootprints, onlyReads, threatensNode, UNKNOWN_FOOTPRINT } from '../../../model/footprint.js';
import { judged, withFootprint } from './footprint.js';
import { output } from './programs/files.js';
import { readingOfStatement } from './programs/power.js';
import { findFootprint } from './programs/find.js';
import { absolutePath, inDirectory } from '../footprints/paths.js';
import { lookUpFootprint } from '../footprints/table.js';
import { isSentence } from './sentences.js';

/** Reads a command that is an argument of another. */
export type NestedReader = (command: string | SimpleCommand) => readonly Call[];

const STATIC_PODS = /\b(?:kube-apiserver|kube-controller-manager|kube-scheduler|etcd)\b/g;
const CHANGING_VERB = /\b(?:apply|create|replace|patch|delete|install|upgrade|uninstall|restart|set image)\b/;
const toolboxPrograms = lazy(() => addonAdminTools().map(({ program }) => program));
const KEEPS_RUNNING = /^(?:-f|-w|--follow|--watch|--wait)$/;

export function readCall(command: SimpleCommand, readNested: NestedReader): Call {
  const program = programOf(command);
  const args = command.words.slice(1);
  const line = command.words.join(' ');
  const reading = withFootprint(readingOf(program, command, readNested), program, command);
  const call = { ...reading, ...editOfCall(program, command), program, staticPods: line.match(STATIC_PODS) ?? [] };
  if (isReadOnlyCall(call)) {
    const follows =
      (traitsOf(program).namesNodes || /^(?:tail|journalctl|crictl|docker|cilium)$/.test(program)) &&
      args.some((word) => KEEPS_RUNNING.test(word));
    return follows ? { ...call, immediate: false } : call;
  }
  const suggests = (words: readonly string[]): boolean =>
    suggestsDisruption(words, (text) => readNested(text).some(({ looksDisruptive }) => looksDisruptive));
  const known = isDisruptive(reading) ?? (hasOnlyFileNames(reading) ? false : undefined);
  const looksDisruptive = known ?? suggests(command.words);
  const onlyMentions = known === undefined && looksDisruptive && !suggests(command.words.map((word) => (isSentence(word) ? '_' : word)));
  return {
    ...call,
    ...binariesOf(program, command, reading.footprint),
    ...memberChangeOnHost(program, args),
    tags: [...(reading.tags ?? []), ...embeddedCalls(program, command, readNested, reading).flatMap(({ tags = [] }) => tags)],
    networkPlugin:
      !isPassive(program) && reading.effect.kind !== 'inert' && CHANGING_VERB.test(line) ? networkPluginNamedIn(line)?.name : undefined,
    looksDisruptive,
    ...(onlyMentions && { onlyMentionsDisruption: true }),
  };
}

/** The name of a file says nothing about a disruption, unless the node depends on that file. */
const hasOnlyFileNames = ({ onlyFiles, risks = [] }: Reading): boolean => onlyFiles === true && !threatensNode(risks);

function readingOf(program: string, command: SimpleCommand, readNested: NestedReader): Reading {
  const args = command.words.slice(1);
  const reader = programReaders().get(program);
  const printsVersion = args.join() === '--version' && (!/\.\w+$|\//.test(program) || isTool(baseName(program)));
  const printsHelp = args.join() === '--help' && reader && !program.endsWith('.sh');
  if (printsVersion || printsHelp) return { ...READ_ONLY, footprint: {} };
  const onBalancer = readBalancerCommand(command);
  if (onBalancer) return { footprint: onBalancer.effect.kind === 'unknown' ? UNKNOWN_FOOTPRINT : {}, ...onBalancer };
  const readWords = (words: readonly string[]): readonly Call[] => readNested({ words, environment: {}, writes: [] });
  if (program === 'find') return { ...QUICK_CHANGE, footprint: findFootprint(args, (words) => nestedFootprint(readWords(words))) };
  const coded = reader?.(args, command) ?? unknownProgram(program, command);
  const statement = coded === UNKNOWN ? lookUpFootprint(program, args)?.statement : undefined;
  const read = statement ? readingOfStatement(statement) : coded;
  const known = traitsOf(program).managesPackages ? withUnpinnedKubelet(read, args) : withoutUnknownVersion(read);
  const container = known.effect.kind === 'unknown' ? containerCommand(program, args) : undefined;
  return container ? inContainer(readWords(container.words), container.namespace) : known;
}

/** The footprint of the calls that another program runs. Their hosts and containers would be lost. */
const nestedFootprint = (calls: readonly Call[]): Footprint =>
  joinFootprints(
    calls.map((call) => {
      const { footprint = UNKNOWN_FOOTPRINT, host } = call;
      if (isReadOnlyCall(call)) return {};
      return footprint.isInContainer || host !== calls[0]!.host || onlyReads(footprint) ? UNKNOWN_FOOTPRINT : footprint;
    }),
  );

/** No call in a container is simulated, except one that sets the setting of an add-on. */
function inContainer(calls: readonly Call[], namespace: string | undefined): Reading {
  const waits = calls.some((call) => call.waits);
  const [change, ...others] = calls.filter(({ effect, immediate }) => effect.kind !== 'read-only' || !immediate);
  if (!change) return { ...(calls.length > 0 ? READ_ONLY : UNKNOWN), waits };
  const { addonSetting, effect, program, toggles } = change;
  if (others.length === 0 && toolboxPrograms().includes(program) && effect.kind === 'inert')
    return { ...INERT, ...(toggles && { toggles }), ...(addonSetting && { addonSetting: { ...addonSetting, namespace } }) };
  // A wait may be a gate, which the plan decides.
  return waits ? { ...UNKNOWN, waits } : touching({ ...nestedFootprint(calls), reads: [], isInContainer: true });
}

/** Undefined if the effect does not decide it. */
function isDisruptive({ effect, looksDisruptive, balancer, risks = [] }: Reading): boolean | undefined {
  if (effect.kind === 'unknown') {
    if (risks.some(({ threat }) => threat === 'at-once')) return true;
    return balancer ? balancer.requests.some(takesOutOfService) : looksDisruptive;
  }
  if (effect.kind === 'inert') return false;
  if (effect.kind === 'manifests') return effect.operation !== 'start';
  if (effect.kind === 'power') return effect.document.action !== 'start';
  return ['uninstall', 'uninstall-node', 'kill-all', 'reboot-pools', 'cluster-upgrade'].includes(effect.kind) ? true : undefined;
}

/** Nothing is known about a script or a playbook but its name. */
function unknownProgram(program: string, { words }: SimpleCommand): Reading {
  if (isPassive(program) || lookUpFootprint(program, words.slice(1))) return UNKNOWN;
  const scripts = words.filter((word, index) => index === 0 || program === 'make' || /^\S+\.(?:sh|py|ya?ml)$/.test(word));
  const backsUp = scripts.map(baseName).some(isBackupName) && !words.some((word) => /^-*(?:restore|list|check|dry-run|help)$/.test(word));
  return tagged(UNKNOWN, { 'backs-up-etcd': backsUp, 'may-remove-etcd-member': !backsUp });
}

/** The commands in the arguments of runners such as pdsh, `ansible -a` and `kubectl exec`. */
function embeddedCalls(
  program: string,
  command: SimpleCommand,
  readNested: NestedReader,
  { footprint, onlyFiles }: Reading,
): readonly Call[] {
  if (onlyFiles || (!footprint?.isUnknown && !footprint?.isInContainer)) return [];
  const args = command.words.slice(1);
  const isRunner = programReaders().has(program) ? args.some((word) => /^(?:exec|debug|run|rsh|ssh)$/.test(word)) : !isPassive(program);
  if (!isRunner) return [];
  const start = args.findIndex((word) => programReaders().has(baseName(word)));
  const quoted = args.filter((word) => /\s/.test(word)).flatMap((word) => readNested(word.replace(/^--[\w-]+=/, '')));
  return start < 0 ? quoted : [...quoted, ...readNested({ ...command, words: args.slice(start), writes: [] })];
}

/** What a reader or the table states about a call. It is empty for a builtin and for an unknown program. */
export function statedFootprint(command: SimpleCommand): Footprint {
  const program = programOf(command);
  const args = command.words.slice(1);
  const stated = programReaders().get(program)?.(args, command).footprint ?? lookUpFootprint(program, args)?.footprint ?? {};
  return inDirectory(stated, command.environment['PWD']);
}

/** Output redirection, as a call of its own. */
export function redirection(commands: readonly SimpleCommand[], files: readonly string[], directory: string | undefined): Call {
  const paths = files.map((file) => absolutePath(file, directory));
  const writer = files.length === 1 ? commands.find(({ writes }) => writes.length > 0) : undefined;
  const written = output(paths, writer && printedText(writer), writer?.appends === true);
  const reading = judged(written, written.footprint!);
  const looksDisruptive = reading.looksDisruptive === true || reading.tags?.includes('restarts-static-pods') === true;
  return { ...reading, program: '>', immediate: true, looksDisruptive };
}
