import '../../plugins/registry/all.js';
import { SCRIPT } from '../../generated/maintain.js';
import { MAX_DURATION, milliseconds } from '../../model/duration.js';
import type { Waves } from '../../model/maintenance.js';
import type { Masked } from '../../model/masked.js';
import type { Progress } from '../../model/progress.js';
import { OLDEST_STEPS_VERSION, type Work } from '../../model/work.js';
import { playbookWith, scriptWith } from '../../kubernetes/procedure/waves/emit.js';
import { quoted } from '../../model/command-error.js';
import type { Language } from '../../maintenance/fix/emit.js';
import { refuseUnknownWorkloads } from '../../maintenance/cluster.js';
import { withCurrentVersion } from '../../maintenance/upgrade/current-version.js';
import { versionOfWaves } from '../../maintenance/upgrade/target-version.js';
import { type PlannedWaves, planWaves, type WavesRequest } from '../../maintenance/waves/waves.js';
import { wavesJson } from '../../report/maintenance/waves-json.js';
import { wavesLines } from '../../report/maintenance/waves.js';
import { versionSourceText } from '../../report/sections/readiness.js';
import { paint } from '../../report/text/paint.js';
import { readStatedWork } from '../../input/runbooks/work.js';
import type { HostCheckValues } from '../check-hosts.js';
import { CommandError } from '../../model/command-error.js';
import { outputTargets } from '../flags/targets.js';
import type { NextValues } from '../next-wave.js';
import { note, type Output, outputCapabilities, writeOutput, writeOutputs } from '../output.js';
import { selectFromArguments, type SelectionValues } from '../selected-nodes.js';
import { terminalProgress } from '../terminal/progress.js';
import { printToStderr } from '../terminal/streams.js';
import { isUsable, statusOfOrder } from '../../engine/decision/order.js';
import { useEncodings } from '../../project/config/encodings.js';
import { toolMetadata, withHtmlAssets } from '../../project/reporting/about.js';
import { wavesPage } from '../../report/maintenance/waves-page.js';
import { isPageFormat } from '../../report/reporters.js';

interface WavesValues extends SelectionValues, NextValues, HostCheckValues {
  readonly next?: boolean;
  readonly from?: string;
  readonly reboot?: boolean;
  readonly window?: string;
  readonly 'max-wave'?: string;
  readonly emit?: Language | 'plan';
  readonly part?: string;
  readonly 'in-place'?: boolean;
  readonly prepare?: boolean;
  readonly 'prepare-only'?: readonly string[];
  readonly 'leave-balancer'?: string;
  readonly 'join-balancer'?: string;
  readonly 'control-plane'?: 'first' | 'only';
  readonly 'print-script'?: boolean;
  readonly 'steps-version'?: string;
  readonly 'local-jobs'?: string;
  readonly pace?: string;
}

function countOf(values: WavesValues, name: 'max-wave' | 'part' | 'steps-version' | 'local-jobs' | 'pace'): number | undefined {
  const text = values[name];
  if (text !== undefined && !/^[1-9]\d{0,5}$/.test(text)) throw new CommandError(`--${name} takes a number from 1, not ${quoted(text)}`);
  return text === undefined ? undefined : Number(text);
}

function windowOf({ window: text }: WavesValues): number | undefined {
  const window = text === undefined ? undefined : (milliseconds(text) ?? 0);
  if (window === 0 || (window ?? 0) > MAX_DURATION)
    throw new CommandError(`--window takes a duration such as 90m or 4h, not ${quoted(text!)}`);
  return window;
}

const ONLY_WITH_NEXT = [
  'since',
  'maintenance',
  'continue',
  'forecast',
  'marked',
  'wait',
  'settle',
  'interval',
  'check',
  'alerts',
  'strict',
  'steps-version',
  'skip',
  'pace',
  'record',
] as const;
const NEVER_WITH_NEXT = ['emit', 'window', 'part', 'from', 'check-hosts'] as const;

function checkUsage(values: WavesValues): void {
  const { ordered = [], emit, format, targets, next } = values;
  const [blank] = ordered.find(([, text]) => text.trim() === '') ?? [];
  if (blank) throw new CommandError(`--${blank} needs a value: COMMAND`);
  if (ordered.some(([name], index) => name === 'reboots' && !ordered[index - 1]?.[0].startsWith('run')))
    throw new CommandError('--reboots must follow the --run-on-node, --run-locally or --run that it describes');
  const misplaced = (next ? NEVER_WITH_NEXT : ONLY_WITH_NEXT).find((name) => values[name] !== undefined);
  if (misplaced) throw new CommandError(next ? `--next and --${misplaced} exclude each other` : `--${misplaced} needs --next`);
  const checksHosts = values['check-hosts'] !== undefined;
  if (values.accept && !next && !checksHosts) throw new CommandError('--accept needs --next');
  const ofHostCheck = (['save-warnings', 'known-warnings'] as const).find((name) => values[name] !== undefined);
  if (ofHostCheck && !checksHosts) throw new CommandError(`--${ofHostCheck} needs --check-hosts`);
  if (emit && checksHosts) throw new CommandError('--emit and --check-hosts exclude each other');
  if (emit && (format ?? targets)) throw new CommandError('--emit and --format exclude each other');
  if (values.live && values.current !== undefined) throw new CommandError('--live and --current exclude each other');
  if (values.part !== undefined && !emit) throw new CommandError('--part needs --emit');
  const ofUpgrade = (['from', 'control-plane'] as const).find((name) => values[name] !== undefined);
  if (ofUpgrade && values.to === undefined) throw new CommandError(`--${ofUpgrade} needs --to`);
}

function balancerCommandsOf({ 'leave-balancer': leave, 'join-balancer': join, next, maintenance }: WavesValues): Work['balancerCommands'] {
  if (leave === undefined && join === undefined) return undefined;
  if (!leave?.trim() || !join?.trim()) throw new CommandError('--leave-balancer and --join-balancer need each other, each with a command');
  if (next && maintenance === undefined)
    throw new CommandError('with --next, --leave-balancer needs --maintenance', 'run both commands in your own loop');
  return { leave, join };
}

/** A script asks for its steps with `--maintenance`. Throws a CommandError if it is too old to carry them out. */
function stepsVersionOf(values: WavesValues): number | undefined {
  const version = countOf(values, 'steps-version');
  const isScript = version !== undefined || values.maintenance !== undefined;
  if (isScript && (version ?? 1) < OLDEST_STEPS_VERSION)
    throw new CommandError(
      `this script or playbook knows only steps of version ${version ?? 1}, which lack the checks of version ${OLDEST_STEPS_VERSION}`,
      'emit it again with premortem waves --emit, and run the new one',
    );
  return version;
}

/** Throws a CommandError if the work is for the script, which cannot run one of its commands as it is. */
function workOf(values: WavesValues): Work {
  const { ordered = [], reboot, to, emit = 'plan', maintenance } = values;
  const commands = readStatedWork(ordered, reboot === true);
  const isForScript = emit !== 'plan' || maintenance !== undefined;
  for (const [index, { refusal, option }] of commands.entries())
    if (refusal && (isForScript || option !== 'run'))
      throw new CommandError(`command ${index + 1} of the work ${refusal.problem}`, refusal.hint);
  return {
    commands,
    reboots: reboot === true || (commands.length === 0 && to === undefined),
    upgradesTo: to,
    balancerCommands: balancerCommandsOf(values),
    localJobs: countOf(values, 'local-jobs'),
    stepsVersion: stepsVersionOf(values),
  };
}

export async function run(words: readonly string[], values: WavesValues): Promise<number> {
  useEncodings(values);
  checkUsage(values);
  if (values['print-script']) return printScript(values);
  const request = requestOf(values);
  if (values.next) return (await import('../next-wave.js')).runNextWave(words, values, request);
  if (values['check-hosts'] !== undefined) return (await import('../check-hosts.js')).runHostCheck(words, values, request.work);

  const progress = terminalProgress(values.quiet === true);
  const planned = await forecast(words, values, request, progress).finally(progress.end);
  return values.emit ? emitOrder(planned, values.emit, request.part, values) : printOrder(planned.result, values);
}

function printScript({ output }: WavesValues): number {
  writeOutput(SCRIPT, output);
  return 0;
}

type Request = Omit<WavesRequest, 'nodes'> & { readonly part: number | undefined; readonly pace: number };

const requestOf = (values: WavesValues): Request => ({
  maxWave: countOf(values, 'max-wave'),
  part: countOf(values, 'part'),
  pace: (countOf(values, 'pace') ?? 100) / 100,
  window: windowOf(values),
  work: workOf(values),
  controlPlane: values['control-plane'],
  isInPlace: values['in-place'] === true,
  prepares: values.prepare === true || (values['prepare-only'] ?? false),
});

async function forecast(words: readonly string[], values: WavesValues, request: Request, progress: Progress): Promise<PlannedWaves> {
  const { controlPlane, work } = request;
  const { cluster, nodes, named } = await selectFromArguments(words, values, progress);
  // The script passes --current, and a Job that it waits for may be gone by then.
  if (values.current === undefined) refuseUnknownWorkloads(cluster.inventory, '--prepare-only', values['prepare-only']);
  const versioned = values.to === undefined ? undefined : withCurrentVersion(cluster, values.from);
  const upgradesTo = versioned && versionOfWaves(versioned, values.to!, nodes, controlPlane);
  const selection = values.selector === undefined ? named : named.length === 0 ? ['-l', values.selector] : undefined;

  const selected = { ...request, nodes: controlPlane === 'only' ? [] : nodes, selection, work: { ...work, upgradesTo } };
  const assumed = (versioned && versionSourceText(versioned.current.version.text, versioned.current.source)) ?? [];
  const upgrade = versioned && { from: versioned.current.version.text.replace(/^v/, ''), fromSource: versioned.current.source };
  const isEmitted = (values.emit ?? values.current) !== undefined;
  const about = { upgrade, isEmitted, notChecked: [assumed].flat() };
  return planWaves(versioned ?? cluster, { ...selected, about }, progress);
}

async function printOrder(result: Masked<Waves>, values: WavesValues): Promise<number> {
  const outputs: Output[] = [];
  for (const { format, output } of outputTargets(values)) {
    const display = outputCapabilities({ ...values, ...(output !== undefined && { output }) });
    const page = isPageFormat(format) ? wavesPage(result, format, await withHtmlAssets(toolMetadata([]), format)) : undefined;
    const text = format === 'json' ? wavesJson(result) : page;
    outputs.push({ text: text ?? paint(wavesLines(result, display), display.colour), file: output });
  }
  writeOutputs(outputs);
  return statusOfOrder(result);
}

function emitOrder(planned: PlannedWaves, what: Language | 'plan', part: number | undefined, values: WavesValues): number {
  const { result } = planned;
  const [pool] = result.pools;
  if (pool)
    throw new CommandError(
      `${pool.provider} replaces the nodes of its pools itself`,
      'leave out --emit for its settings, or add --in-place',
    );
  const hasWarnings = result.commands.some(({ warnings }) => warnings.length > 0);
  if (!values.quiet || statusOfOrder(result) !== 0 || hasWarnings)
    printToStderr(paint(wavesLines(result, outputCapabilities(values)), false));
  if (result.parts.length === 0 || !isUsable(result)) return 1;
  writeOutput(emittedText(planned, what, part), values.output);
  if (planned.isMasked) note('a credential in it is masked: put it back before you run it');
  return statusOfOrder(result);
}

/** A plan holds all windows, and a script only one. */
function emittedText({ plans, settings }: PlannedWaves, what: Language | 'plan', part: number | undefined): string {
  if ((part ?? 1) > plans.length) throw new CommandError(`--part ${part} does not exist: the last window is ${plans.length}`);
  if (what === 'plan') return part === undefined ? plans.join('---\n') : plans[part - 1]!;
  if (part === undefined && plans.length > 1) note(`this is window 1 of ${plans.length}: print the others with --part`);
  return (what === 'shell' ? scriptWith : playbookWith)(settings((part ?? 1) - 1));
}
