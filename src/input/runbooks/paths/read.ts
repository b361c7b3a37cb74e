/** Reads all paths of a runbook once, without a cluster. */
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import { everyPart, type Procedure } from '../../../model/procedure.js';
import { firstLine } from '../../../source/lines.js';
import { overlaps } from '../../read/explain/problem.js';
import type { Input } from '../../read/fragment.js';
import { createContext, LIMITS } from '../context.js';
import { leavesOf } from '../groups.js';
import type { Runbook } from '../open.js';
import { placeAt } from '../problems.js';
import { type RunbookContext, RunbookError, type RunbookProblem } from '../runbook.js';
import { withServerChecks } from './servers.js';
import { STAND_IN_CLUSTER } from './stand-in.js';

/** No loop is unrolled, so a runbook needs far less than for its plan. The project's own limit. */
const OPERATIONS = LIMITS.operations / 10;

const ON_OTHER_PATH = {
  severity: 'warning',
  message: 'this command runs with other arguments or on another cluster, and is not simulated',
  advice: 'pass the arguments that you will use after --',
  isDestructive: true,
} as const;

/** The procedure rests on no node that an assumed cluster has filled in. */
export const givenVariables = ({ variables, filled }: Runbook): [string, string][] =>
  [...variables].filter(([name, value]) => !filled?.has(name) && !namesInventedObject(value));

/** Undefined for a format that has only one path. */
export function readProcedure(input: Input, runbook: Runbook, answerTo: RunbookContext['guess']): Procedure | undefined {
  const { reader, files, args, vocabulary } = runbook;
  const variables = new Map(givenVariables(runbook));
  const context = createContext({ inventory: STAND_IN_CLUSTER, files, args, variables, vocabulary, answerTo }, OPERATIONS);
  try {
    const procedure = reader.readProcedure?.(input, context);
    return procedure && withServerChecks(procedure);
  } catch (error) {
    if (!(error instanceof RunbookError || error instanceof RangeError)) throw error;
    return { parts: [], unread: placeAt({ file: input.file, ...firstLine(input.text) }) };
  }
}

/**
 * A command that the plan does not reach is a doubt if the checker cannot judge it, and other arguments or another cluster would run it.
 * A snapshot settles the conditions on the cluster.
 */
export function withOtherPaths(
  problems: readonly RunbookProblem[],
  procedure: Procedure | undefined,
  { assumed }: Inventory,
): readonly RunbookProblem[] {
  const parts = everyPart(procedure?.parts ?? []);
  const steps = parts.filter((part) => part.kind === 'step');
  const destructive = steps.filter(({ needsSimulation, alsoNeeds }) => needsSimulation ?? alsoNeeds).map(({ at }) => at);
  if (destructive.length === 0 || !(assumed || parts.some((part) => part.kind === 'branch' && part.isChoice))) return problems;
  const simulated = problems.flatMap(({ recovery }) => leavesOf(recovery?.steps ?? [])).map(({ at }) => placeAt(at));
  const isOnOtherPath = ({ at, isUnreached }: RunbookProblem): boolean => {
    const isHere = (place: Place): boolean => overlaps(place, placeAt(at));
    return isUnreached === true && destructive.some(isHere) && !simulated.some(isHere);
  };
  return problems.map((problem) => (isOnOtherPath(problem) ? { ...problem, ...ON_OTHER_PATH } : problem));
}

/** The checker takes a name for one node, which is only true within one cluster. */
export function onOneCluster(procedure: Procedure, problems: readonly RunbookProblem[]): Procedure {
  const other = problems.find(({ isOnOtherCluster }) => isOnOtherCluster);
  return other ? { ...procedure, unread: procedure.unread ?? placeAt(other.at) } : procedure;
}
