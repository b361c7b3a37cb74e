/**
 * One missing variable can hide the need for another, as when a loop over unknown nodes is not entered.
 * The runbook is read again with sample values, so that one finding names them all. Nothing else of these readings is kept.
 */
import { type Inventory, isControlPlane } from '../../model/inventory.js';
import { commandCaveats } from '../commands/caveats.js';
import { parseCommand } from '../commands/parse.js';
import { leavesOf } from './groups.js';
import { addressOf, nodesOf } from './hosts.js';
import type { RunbookContext, RunbookProblem, RunbookStep } from './runbook.js';

const MAX_READINGS = 4;
/** `--var NAME=VALUE` itself names no variable, and the sections of a document are a choice. */
const OPTION = /--var '?(?!(?:NAME|SECTION|OPTION)=)([\w.-]+)=((?:[^\s,']|,(?=\S))*)'?/g;

interface Request {
  readonly option: string;
  /** A placeholder such as `NODE`, or the value itself. */
  readonly value: string;
}

/** The options that a problem asks for, by variable. */
const optionsOf = ({ severity, message, advice }: RunbookProblem): [name: string, request: Request][] =>
  severity === 'error' || (severity === 'warning' && /not simulated|dry run|no items|not run|skip/.test(message))
    ? [...advice.matchAll(OPTION)].map(([option, name, value]) => [name!, { option, value: value! }])
    : [];

/** What the plan reader will report about the commands of some steps, such as an unknown version. */
export const caveatsOf = (steps: readonly RunbookStep[]): RunbookProblem[] =>
  leavesOf(steps).flatMap(({ at, document: { command } }) =>
    typeof command === 'string' ? commandCaveats(parseCommand(command)).map((caveat) => ({ ...caveat, at })) : [],
  );

/** A runbook may skip an upgrade to the current version. */
const nextPatch = (version: string): string => version.replace(/(?<=\d\.\d+\.)\d+/, (patch) => `${Number(patch) + 1}`);

function sampleValue(name: string, { value }: Request, text: string, inventory: Inventory): string {
  if (!/^(?:VALUE|VERSION|NODE|NAME|HOST)\b/.test(value)) return value;
  if (/version|release|(?:^|_)(?:ver|tag)$/i.test(name)) return nextPatch(inventory.kubernetesVersion ?? '1');
  const isCounted = new RegExp(`(?:\\bseq [^\\n;)]{0,20}|-[lg][te] "?|[<>]=? ?)\\$\\{?${name}\\b`).test(text);
  if (isCounted || /count|timeout|seconds|batch|size|(?:^|_)(?:max|num)/i.test(name)) return '1';
  const nodes = nodesOf(inventory);
  const isServer = /master|control|server|(?:^|[_.-])cp/i.test(name);
  const sample = nodes.find(({ node }) => isControlPlane(node) === isServer) ?? nodes[0];
  if (!sample) return name;
  return /(?:^|_)(?:ips?|addr\w*)(?:_|$)/i.test(name) ? addressOf(sample.name, sample.node) : sample.name;
}

/** `read` gives the problems with other variables, or undefined if that is too costly or fails. */
export function withAllVariables(
  problems: readonly RunbookProblem[],
  { text, given, inventory }: { readonly text: string; readonly given: RunbookContext['variables']; readonly inventory: Inventory },
  read: (variables: RunbookContext['variables']) => readonly RunbookProblem[] | undefined,
): readonly RunbookProblem[] {
  const options = new Map(problems.flatMap(optionsOf).filter(([name]) => !given.has(name)));
  const reported = options.size;
  for (let readings = 0, tried = 0; readings < MAX_READINGS && options.size > tried; readings++) {
    tried = options.size;
    const samples = [...options].map(([name, request]) => [name, sampleValue(name, request, text, inventory)] as const);
    for (const [name, option] of read(new Map([...given, ...samples]))?.flatMap(optionsOf) ?? [])
      if (!given.has(name)) options.set(name, option);
  }
  if (options.size === reported) return problems;
  const asking = problems.filter((problem) => optionsOf(problem).length > 0);
  const first = asking.find(({ severity }) => severity === 'error') ?? asking[0]!;
  const [, { option: last }] = optionsOf(first).at(-1)!;
  const advice = first.advice.replace(last, () => [last, ...[...options.values()].slice(reported).map(({ option }) => option)].join(' '));
  return problems.map((problem) => (problem === first ? { ...problem, advice } : problem));
}
