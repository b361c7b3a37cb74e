import '../../registry/all.js';
import { approximateDuration, MAX_DURATION, milliseconds } from '../../model/duration.js';
import { quoted } from '../../project/errors.js';
import type { Language } from '../../project/fix/emit.js';
import { emittedLines } from '../../project/fix/summary.js';
import { withCurrentVersion } from '../../project/maintenance/current-version.js';
import { versionOfWaves } from '../../project/maintenance/target-version.js';
import { type PlannedWaves, planWaves } from '../../project/maintenance/waves.js';
import { isComplete, isUsable, wavesJson, wavesLines, wavesMarkdown } from '../../report/maintenance/waves.js';
import { versionSourceText } from '../../report/sections/readiness.js';
import { paint } from '../../report/text/paint.js';
import { CommandError } from '../command.js';
import type { NextValues } from '../next-wave.js';
import { note, outputCapabilities, writeOutput } from '../output.js';
import { selectFromArguments, type SelectionValues } from '../selected-nodes.js';
import { terminalProgress } from '../terminal/progress.js';
import { printToStderr } from '../terminal/streams.js';

interface WavesValues extends SelectionValues, NextValues {
  readonly next?: boolean;
  readonly from?: string;
  readonly reboot?: boolean;
  readonly window?: string;
  readonly 'max-wave'?: string;
  readonly emit?: Language | 'plan';
  readonly part?: string;
  readonly 'in-place'?: boolean;
  readonly prepare?: boolean;
}

function countOf(values: WavesValues, name: 'max-wave' | 'part'): number | undefined {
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
  'current',
  'forecast',
  'marked',
  'wait',
  'settle',
  'interval',
  'check',
  'alerts',
  'accept',
  'strict',
] as const;
const NEVER_WITH_NEXT = ['emit', 'window', 'part', 'from'] as const;

export async function run(words: readonly string[], values: WavesValues): Promise<number> {
  const { run: commands = [], emit, format } = values;
  if (commands.some((command) => command.trim() === '')) throw new CommandError('--run needs a value: COMMAND');
  const misplaced = (values.next ? NEVER_WITH_NEXT : ONLY_WITH_NEXT).find((name) => values[name] !== undefined);
  if (misplaced) throw new CommandError(values.next ? `--next and --${misplaced} exclude each other` : `--${misplaced} needs --next`);
  if (emit && format) throw new CommandError('--emit and --format exclude each other');
  const [maxWave, part, window] = [countOf(values, 'max-wave'), countOf(values, 'part'), windowOf(values)];
  if (part !== undefined && !emit) throw new CommandError('--part needs --emit');
  if (values.from !== undefined && values.to === undefined) throw new CommandError('--from needs --to');
  const reboots = values.reboot === true || (commands.length === 0 && values.to === undefined);
  const manner = { maxWave, isInPlace: values['in-place'] === true, prepares: values.prepare === true };
  if (values.next)
    return (await import('../next-wave.js')).runNextWave(words, values, { ...manner, work: { commands, reboots, upgradesTo: values.to } });
  const progress = terminalProgress(values.quiet === true);
  const { cluster: opened, nodes, named } = await selectFromArguments(words, values, progress).finally(progress.end);
  const versioned = values.to === undefined ? undefined : withCurrentVersion(opened, values.from);
  const cluster = versioned ?? opened;
  const upgradesTo = versioned && versionOfWaves(versioned, values.to!, nodes);
  const selection = values.selector === undefined ? named : named.length === 0 ? ['-l', values.selector] : undefined;
  const request = { ...manner, nodes, selection, window, work: { commands, reboots, upgradesTo } };
  const planned = await planWaves(cluster, request, progress).finally(progress.end);
  const assumed = (versioned && versionSourceText(versioned.current.version.text, versioned.current.source)) ?? [];
  const upgrade = versioned && { from: versioned.current.version.text.replace(/^v/, ''), fromSource: versioned.current.source };
  const result = planned.mask({ ...planned.result, upgrade, notChecked: [assumed, planned.result.notChecked].flat() });
  const display = outputCapabilities(values);
  const pretty = (): string => paint(wavesLines(result, display), !emit && display.colour);
  if (!emit) writeOutput(format === 'json' ? wavesJson(result) : format === 'markdown' ? wavesMarkdown(result) : pretty(), values.output);
  else {
    if (result.pools.length > 0)
      throw new CommandError(
        `${result.pools[0]!.provider} replaces the nodes of its pools itself`,
        'leave out --emit for its settings, or add --in-place',
      );
    if (!values.quiet || !isComplete(result)) printToStderr(pretty());
    const text = await emittedText(planned, emit, part).finally(progress.end);
    if (text === undefined) return 1;
    writeOutput(planned.mask(text), values.output);
    if (planned.mask(text) !== text) note('a credential in it is masked: put it back before you run it');
  }
  return isComplete(result) ? 0 : 1;
}

const NOTABLY_LONGER = 1.1;

/** Undefined if there is nothing that passes `lint`. A plan holds all windows, and a script only one. */
async function emittedText(
  { result, plans, emit, loop, mask }: PlannedWaves,
  what: Language | 'plan',
  part?: number,
): Promise<string | undefined> {
  const { parts } = result;
  if (parts.length === 0 || !isUsable(result)) return undefined;
  if ((part ?? 1) > parts.length) throw new CommandError(`--part ${part} does not exist: the last window is ${parts.length}`);
  if (what === 'plan') return part === undefined ? plans.join('---\n') : plans[part - 1];
  if (part === undefined && parts.length > 1) note(`this is window 1 of ${parts.length}: print the others with --part`);
  const looped = loop((part ?? 1) - 1, what);
  if ('text' in looped) return looped.text;
  const emitted = await emit((part ?? 1) - 1, what);
  const { noun, text, failures, takes = 0 } = emitted;
  note(`the ${noun} has a fixed order and does not ask waves --next, because ${looped.obstacle}`);
  const isSlower = takes > parts[(part ?? 1) - 1]!.takes * NOTABLY_LONGER;
  if (isSlower)
    note(
      `lint estimates ${approximateDuration(takes)} for the ${noun}: each command gets a default duration, and some run on one node at a time`,
    );
  if (text !== '' && failures.length === 0) return text;
  printToStderr(`${emittedLines(mask(emitted)).join('\n')}\n`);
  return undefined;
}
