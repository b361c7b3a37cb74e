/** The command, shell, raw and script modules. */
import { registered } from '../../../../model/registry.js';
import { findResult } from '../../../../model/collections.js';
import { hasUnknown, simpleCommands } from '../../../../source/shell.js';
import { UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { baseName } from '../../../../source/paths.js';
import { isTool, traitsOf } from '../../commands/programs.js';
import { gatesOf, inParallel, onlyWaits } from '../../groups.js';
import type { RunbookStep } from '../../runbook.js';
import { joinPath } from '../documents.js';
import { runtimeOf } from '../facts.js';
import { quote } from '../jinja/filters.js';
import { isWhollyUnknown, textOf } from '../jinja/values.js';
import { nodeSelection } from '../queries.js';
import { findFiles } from '../search.js';
import { report } from '../state.js';
import { traceCommandTask } from '../trace.js';
import { movedBinaries } from './binaries.js';
import { adviceFor, type Call, gateSteps, holdsFor, NOTHING, notSimulated, type Outcome } from './call.js';
import { commandTextOf } from './command-text.js';
import { applyWrittenManifest } from './manifests.js';
import {
  asksOwnApiServer,
  isKnownToExist,
  kubeletProbe,
  localKubeconfigs,
  memberOf,
  ownApiServerGates,
  programProbe,
  pythonProbe,
} from './probes.js';
import { runShell, variablesOf } from './shell.js';
import { withoutShell } from './shell-syntax.js';
import { etcdVersionProbe, versionProbe } from './versions.js';
import { noteFootprint } from '../minor-tasks.js';

const pipelineOf = (text: string): string[] =>
  simpleCommands(text)
    .filter(({ words }) => words[0] !== 'set')
    .map(({ words }) => words.join(' '));

const STATIC_POD = /(?<![a-z])(?:etcd|kube-(?:apiserver|scheduler|controller-manager))\b/g;

/** The kubelet restarts a static Pod whose containers are removed, as in `crictl pods --name kube-apiserver -q | xargs crictl rmp`. */
function staticPodRestart(call: Call, text: string): Outcome | undefined {
  const [listing = '', ...filters] = pipelineOf(text.replace(/^([^$\n]+) \$\(([^()]+)\)$/, '$2 | xargs $1'));
  const removal = filters.pop() ?? '';
  const [, program] = /^\S*(crictl|docker) (?:ps|pods)\b/.exec(listing) ?? [];
  const components = [...new Set([listing, ...filters].join(' ').match(STATIC_POD))];
  const node = memberOf(call);
  if (!node || !program || components.length === 0 || filters.some((filter) => !/^(?:e?grep(?!.* -\w*v)|awk|cut) /.test(filter)))
    return undefined;
  if (!/^\S*xargs .*(?:crictl|docker) (?:stopp?|rmp?|kill|restart)\b/.test(removal)) return undefined;
  if (program === 'docker' && (runtimeOf(node, call.environment.variable) ?? program) !== program) return NOTHING;
  const restarts = components.map((component): RunbookStep[] => [
    { at: call.at, document: { action: 'restart', component, nodes: [call.node!] } },
  ]);
  return { steps: inParallel(restarts, call.at) };
}

/** `kubectl get configmap | sed | kubectl replace` restarts no pods. */
function configMapEdit(call: Call, text: string): Outcome | undefined {
  const [read = '', edit = '', write = '', other] = pipelineOf(text);
  if (other || !/kubectl .*get (?:configmap|cm) /.test(read) || !edit.startsWith('sed ') || !/ (?:replace|apply) -f -$/.test(write))
    return undefined;
  noteFootprint(call, { calls: ['cluster'] }, 'ConfigMap edit');
  return NOTHING;
}

const PROGRAM_VARIABLE = /(?:^|_)([a-z\d]+)(?:_(?:bin|binary|path|cmd|command|exe))*$/i;
const UNKNOWN_PROGRAM = /^([ \t]*(?:sudo )?)['"]?(?:\uFDD0\w+\uFDD1[\w/.-]*\/([a-z\d]+)|\uFDD0(\w+)\uFDD1)['"]?(?= +(\S+))/gm;

/** A program is the same wherever it is installed, as in `{{ bin_dir }}/kubectl` or `{{ kubectl_bin }}`. Only kubectl drains nodes. */
const withKnownPrograms = (text: string): string =>
  text.replaceAll(UNKNOWN_PROGRAM, (whole, before: string, file: string | undefined, variable: string | undefined, verb: string) => {
    const named = PROGRAM_VARIABLE.exec(variable ?? '')?.[1]!.toLowerCase() ?? '';
    const program = file ?? (isTool(named) ? named : undefined) ?? (/^(?:drain|cordon|uncordon)$/.test(verb) && 'kubectl');
    return program ? before + program : whole;
  });

const UNKNOWN_OPTION = / --(?:timeout|grace-period)[= ]['"]?\uFDD0\w+\uFDD1\w?['"]?| \uFDD0\w*(?:args|opts|options|flags)\uFDD1(?=\s|$)/g;

/** A drain of a known node is simulated even if some of its options are unknown. */
function withoutUnknownOptions(call: Call, text: string): string {
  const known = /\bkubectl .*\bdrain /s.test(text) ? text.replaceAll(UNKNOWN_OPTION, '') : text;
  if (known !== text)
    report(call.run, 'warning', call.at, 'this drain is simulated without the options whose values are unknown', adviceFor(text));
  return known;
}

/** Scripts that tasks have put on a host are known by their absolute path. */
function inFolder({ run, host }: Call, line: string, folder: unknown): string {
  const [call = '', before, name = ''] = /^((?:\w+=\S* +)*(?:(?:ba)?sh )?)(?:\.\/)?([\w.-]+)(?=\s|$)/.exec(line) ?? [];
  const path = joinPath(textOf(folder), name);
  return folder !== undefined && run.host(host).scripts.has(path) ? before + path + line.slice(call.length) : line;
}

/** A server that polls its own API. After delegation, the answer says nothing about the host of the play. */
function pollsOwnApiServer(call: Call, text: string): boolean {
  const file = variablesOf(call).get('KUBECONFIG');
  const isOwnConfiguration = !file || localKubeconfigs().some((folder) => file.startsWith(folder));
  return call.host === call.target.host && isOwnConfiguration && asksOwnApiServer(call, text);
}

/** The script succeeds only if its last command does, which checks all members. */
function endsWithEtcdCheck(text: string): boolean {
  const last = simpleCommands(text).at(-1)?.words.join(' ') ?? '';
  const lastLine = text.replaceAll('\\\n', ' ').trimEnd().split('\n').at(-1)!;
  const maySucceedOtherwise = lastLine.includes('||') || /\bexit(?! [1-9])/.test(text);
  return /\betcdctl\b(?=.* --cluster\b).* endpoint health\b/.test(last) && !maySucceedOtherwise;
}

/**
 * Gates that a retried command implies, beyond those that the shell interpreter finds.
 * `steps`: what the interpreter has made of the command.
 */
function impliedGates(call: Call, text: string, steps: readonly RunbookStep[]): RunbookStep[] {
  if (!('until' in call.task.fields) || !steps.every(onlyWaits)) return [];
  if (holdsFor(call, 'until', { rc: 1, failed: true, stdout: '', stdout_lines: [] }) !== false) return [];
  if (call.node !== undefined && pollsOwnApiServer(call, text)) return ownApiServerGates(call, call.node);
  const isFound = steps.some(({ document }) => gatesOf(document).includes('etcd-healthy'));
  return !isFound && endsWithEtcdCheck(text) ? gateSteps(call, 'etcd-healthy') : [];
}

export function command(call: Call): Outcome {
  const { stdin, creates, chdir, executable = 'sh' } = call.args();
  const line = commandTextOf(call);
  traceCommandTask(call, line);
  if (isKnownToExist(call, creates)) return NOTHING;
  // The text is read as a shell script, which another interpreter would not do.
  if (!traitsOf(baseName(textOf(executable))).isShell) noteFootprint(call, UNKNOWN_FOOTPRINT);
  const substituted = registered('platformAnsible').reduce(
    (own, { substitute }) => substitute?.(call, own) ?? own,
    inFolder(call, line, chdir),
  );
  const written = withoutUnknownOptions(call, withKnownPrograms(substituted));
  if (/^\S+ --version$/.test(written) && hasUnknown(written)) return NOTHING;
  if (written === '') return NOTHING;
  if (isWhollyUnknown(written)) return notSimulated(call, written);
  const text = call.task.module === 'command' ? withoutShell(call, written) : written;
  const recognized =
    pythonProbe(call, text) ??
    kubeletProbe(call, text) ??
    programProbe(call, text) ??
    versionProbe(call, text) ??
    etcdVersionProbe(call, text) ??
    applyWrittenManifest(call, text) ??
    staticPodRestart(call, text) ??
    configMapEdit(call, text);
  if (recognized) return recognized;
  const installation = movedBinaries(call, text);
  const outcome = runShell(
    call,
    findResult(registered('platformAnsible'), (part) => part.asInstaller?.(call, text, textOf(stdin), () => variablesOf(call))) ??
      (stdin === undefined ? text : `{ ${text}\n} <<< ${quote(textOf(stdin))}`),
  );
  const lines = outcome.result?.['stdout_lines'] ?? nodeSelection(call.run, text, textOf(call.task.fields['register']));
  return {
    ...outcome,
    result: { ...outcome.result, stdout_lines: lines },
    steps: [...installation, ...impliedGates(call, text, outcome.steps), ...outcome.steps],
  };
}

export function script(call: Call): Outcome {
  const { cmd, _raw } = call.args();
  const line = textOf(cmd ?? _raw).trim();
  const [name = ''] = line.split(/\s/);
  const [file] = hasUnknown(name) ? [] : findFiles(name, 'files', call.scope, call.at);
  const text = file && call.run.context.files.read(file);
  return runShell(call, text && /^(?!#!)|^#!.*sh\b/.test(text) ? `set --${line.slice(name.length)}\n${text}` : line);
}
