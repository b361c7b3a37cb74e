/**
 * One missing variable can hide the need for another, as when a loop over unknown nodes is not entered.
 * The runbook is read again with sample values, so that one finding names them all. Nothing else of these readings is kept.
 */
import { type Inventory, isControlPlane } from '../../model/inventory.js';
import { addressOf, nodesOf } from './hosts.js';
import type { RunbookContext, RunbookProblem } from './runbook.js';

const MAX_READINGS = 4;
const OPTION = /--var (?!NAME=)(\w+)=(?:VALUE|NODE)\b/g;

/** The options that a problem asks for, by variable. */
const optionsOf = ({ severity, message, advice }: RunbookProblem): [name: string, option: string][] =>
  severity === 'error' || (severity === 'warning' && message.includes('not simulated'))
    ? [...advice.matchAll(OPTION)].map(([option, name]) => [name!, option])
    : [];

function sampleValue(name: string, inventory: Inventory): string {
  if (/version|release|(?:^|_)(?:ver|tag)$/i.test(name)) return inventory.kubernetesVersion ?? '1';
  if (/count|timeout|seconds|batch|size|(?:^|_)(?:max|num)/i.test(name)) return '1';
  const nodes = nodesOf(inventory);
  const isServer = /master|control|server|(?:^|_)cp/i.test(name);
  const sample = nodes.find(({ node }) => isControlPlane(node) === isServer) ?? nodes[0];
  if (!sample) return name;
  return /(?:^|_)(?:ips?|addr\w*)(?:_|$)/i.test(name) ? addressOf(sample.name, sample.node) : sample.name;
}

/** `read` gives the problems with other variables, or undefined if that is too costly or fails. */
export function withAllVariables(
  problems: readonly RunbookProblem[],
  given: RunbookContext['variables'],
  inventory: Inventory,
  read: (variables: RunbookContext['variables']) => readonly RunbookProblem[] | undefined,
): readonly RunbookProblem[] {
  const options = new Map(problems.flatMap(optionsOf).filter(([name]) => !given.has(name)));
  const reported = options.size;
  for (let readings = 0, tried = 0; readings < MAX_READINGS && options.size > tried; readings++) {
    tried = options.size;
    const samples = [...options.keys()].map((name) => [name, sampleValue(name, inventory)] as const);
    for (const [name, option] of read(new Map([...given, ...samples]))?.flatMap(optionsOf) ?? [])
      if (!given.has(name)) options.set(name, option);
  }
  if (options.size === reported) return problems;
  const asking = problems.filter((problem) => optionsOf(problem).length > 0);
  const first = asking.find(({ severity }) => severity === 'error') ?? asking[0]!;
  const [, last] = optionsOf(first).at(-1)!;
  const advice = first.advice.replace(last, [last, ...[...options.values()].slice(reported)].join(' '));
  return problems.map((problem) => (problem === first ? { ...problem, advice } : problem));
}
