/** Hands commands to the shell interpreter, with their placeholders filled in. */
import { lazyRegexWith } from '../../../model/regex.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { poolNameOf } from '../../../kubernetes/platforms/rollouts.js';
import { parseShell, simpleCommands } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';
import { leavesOf, namedNodes } from '../groups.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { ShellSyntaxError } from '../shell/script.js';
import { enterFolderOf } from './directory.js';
import { withHost, withoutRepetitions } from './hosts.js';
import { type Binding, fill, hasOpenPool } from './placeholders.js';
import { nodeNamed } from './prose/targets.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { asPasted, startBefore } from './reboots.js';
import { type Excerpt, remember, report, type Session, setAside, spanOf, textOf } from './session.js';
import { isComment, isDisruptiveLine, LOGIN, LOGOUT, splitCommands } from './transcript.js';
import { directiveSteps } from '../directive.js';
import type { Declaration } from '../shell/state.js';

const upgradesPoolPattern = lazyRegexWith('g')`\b${() => fromPlatforms(({ poolUpgradeCommand }) => poolUpgradeCommand)}\b.*`;
const ASSIGNMENT = /\b(\w+)=(?!["']?[<{])|\b(?:for|read(?: -r)?) (\w+)/g;

/** Maps to whole lines, so that a step has the same place whatever the length of its node's name. */
export function locator(lines: readonly Excerpt[]): (span: Span) => Span {
  const owners = lines.flatMap((line) => Array.from({ length: line.text.length + 1 }, () => line));
  const lineAt = (offset: number): Span => (owners[offset] ?? lines.at(-1)!).at;
  return ({ start, end }) => ({ start: lineAt(start).start, end: lineAt(Math.max(start, end - 1)).end });
}

/** An upgrade of `<node-pool>` is carried out for each pool of the cluster. */
function poolsFor(session: Session, commands: string): string[] {
  const upgrades: string[] = commands.replaceAll(/\\\s*\n/g, ' ').match(upgradesPoolPattern()) ?? [];
  return upgrades.some((one) => hasOpenPool(session, one))
    ? [...new Set(session.inventory.nodes.flatMap((node) => poolNameOf(node) ?? []))]
    : [];
}

export function runCommands(session: Session, written: readonly Excerpt[], binding: Binding, polled = false): readonly RunbookStep[] {
  for (const [, variable, loopVariable] of textOf(written).matchAll(ASSIGNMENT)) session.assigned.add(variable ?? loopVariable!);
  const pools = poolsFor(session, textOf(written));
  if (pools.length === 0) return runFilled(session, written, binding, polled);
  const message = `these commands are simulated for each node pool: ${pools.join(', ')}`;
  report(session, written[0]!.at, 'info', message, 'set the placeholder with --var to simulate one');
  return withoutRepetitions(pools.map((pool) => runFilled(session, written, { ...binding, pool }, polled))).flat();
}

function reportInvalid(session: Session, at: FileSpan, severity: 'error' | 'warning', reason: string): RunbookStep[] {
  report(session, at, severity, `these commands are not valid shell and are not simulated: ${reason}`);
  return [];
}

/** The comment above the passage or in the row of some commands, if it stands for one command. */
function declarationAt(session: Session, { start }: FileSpan, { host, rename }: Binding): Declaration | undefined {
  const found = session.declarations.findLast(({ at }) => at.start <= start && start < at.end);
  if (!found) return undefined;
  const { text, at } = found.comment;
  const stepsAt: Declaration['stepsAt'] = ({ hosts, steps }) => {
    const latest = leavesOf(steps)
      .map(({ document }) => namedNodes(document))
      .findLast(({ length }) => length > 0);
    return directiveSteps(rename?.(text) ?? text, at, host ? [host] : (hosts ?? latest ?? session.latest), session.inventory);
  };
  return { key: found.key, stepsAt, isApplied: false };
}

function runFilled(session: Session, written: readonly Excerpt[], binding: Binding, polled: boolean): readonly RunbookStep[] {
  const { shell, inventory } = session;
  const lines = written.map((line) => ({ ...line, text: fill(session, line, binding) }));
  const text = textOf(lines);
  const at = spanOf(lines);
  const locate = locator(lines);
  const [problem] = parseShell(text).problems;
  if (problem) {
    const separate = splitCommands(written);
    if (separate.length > 1) return separate.flatMap((one) => runFilled(session, one, binding, polled));
    const severity = DISRUPTION.test(text) || lines.some(isDisruptiveLine) ? 'error' : 'warning';
    return reportInvalid(session, { ...at, ...locate(problem.span) }, severity, problem.message);
  }
  if (!lines.every(isComment)) setAside(session, at, 'command without a step', { isCode: true });
  const destination = LOGIN.exec(text)?.[1];
  if (destination || LOGOUT.test(text)) {
    const name = destination && shell.run({ text: `echo ${destination}`, at }).stdout.trim();
    const alias = name && session.context.variables.get(name);
    session.login = name && (nodeNamed(inventory, name) ?? (alias && nodeNamed(inventory, alias)) ?? name);
    return [];
  }
  // kubectl does the same wherever it is typed.
  const isAnywhere = !/hostname/i.test(text) && simpleCommands(text).every(({ words }) => words.slice(0, 2).includes('kubectl'));
  const host = isAnywhere ? undefined : (session.login ?? binding.host);
  if (!host) enterFolderOf(session, { text, at });
  let steps: readonly RunbookStep[];
  try {
    ({ steps } = shell.run({
      text,
      at,
      locate,
      polled,
      hosts: host ? [host] : undefined,
      declaration: declarationAt(session, at, binding),
    }));
  } catch (error) {
    // A syntax error within a command, as in `sh -c`, does not make the rest of the document invalid.
    if (error instanceof ShellSyntaxError) return reportInvalid(session, at, 'error', error.message);
    throw error;
  }
  if (leavesOf(steps).some((step) => step.at.file !== at.file))
    for (const line of written.filter((one) => !isComment(one)))
      setAside(session, line.at, 'simulated from another file', { isCode: true });
  if (steps.some(({ document }) => document.action === 'reboot' || document.action === 'shutdown')) session.login = undefined;
  const placed = steps.flatMap((step) => remember(session, [...startBefore(session, step, text), ...withHost(session, step)]));
  return asPasted(placed, at);
}
