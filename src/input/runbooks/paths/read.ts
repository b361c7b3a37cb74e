/** Reads all paths of a runbook once, without a cluster. */
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import type { Procedure } from '../../../model/procedure.js';
import { firstLine } from '../../../source/lines.js';
import type { Input } from '../../read/fragment.js';
import { createContext, LIMITS } from '../context.js';
import type { Runbook } from '../open.js';
import { placeAt } from '../problems.js';
import { type RunbookContext, RunbookError } from '../runbook.js';
import { STAND_IN_CLUSTER } from './stand-in.js';

/** No loop is unrolled, so a runbook needs far less than for its plan. The project's own limit. */
const OPERATIONS = LIMITS.operations / 10;

/** Undefined for a format that has only one path. */
export function readProcedure(input: Input, runbook: Runbook, answerTo: RunbookContext['guess']): Procedure | undefined {
  const { reader, files, args } = runbook;
  const variables = new Map([...runbook.variables].filter(([, value]) => !namesInventedObject(value)));
  const context = createContext({ inventory: STAND_IN_CLUSTER, files, args, variables, answerTo }, OPERATIONS);
  try {
    return reader.readProcedure?.(input, context);
  } catch (error) {
    if (!(error instanceof RunbookError || error instanceof RangeError)) throw error;
    return { parts: [], unread: placeAt({ file: input.file, ...firstLine(input.text) }) };
  }
}
