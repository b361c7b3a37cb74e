/** The command of an `action: run` step, read by the shell interpreter. */
import type { Inventory } from '../../model/inventory.js';
import { showUnknown } from '../../source/shell.js';
import { parseCommand } from './commands/parse.js';
import { traitsOf } from './commands/programs.js';
import { isKnownCommand, isReadOnlyCommand, OWN_NODES } from './commands/steps.js';
import { createContext } from './context.js';
import { documentsOf } from './documents.js';
import { hasTarget, leavesOf, namedNodes } from './groups.js';
import { type RepositoryFiles, RunbookError, type RunbookProblem, type RunbookStep } from './runbook.js';
import { type StepDocument } from '../../model/step-document.js';
import { loadScript } from './shell/script.js';
import { initialState, runWithFailures } from './shell/shell.js';
import { unreachedCommands } from './shell/unreached.js';
import { simplify } from './simplify.js';
import type { StepDraft } from '../../model/step-document.js';
import { definedFields } from '../../model/values.js';

const TEMPLATE_PLACEHOLDER = /\{\{\s*\w[\w.]*\s*\}\}|(?<![$%])\{(?!end\})\w+\}/g;
const COMPOUND = /[;\n&|`]|\$\(/;
/** Subcommands with which a program such as vagrant or kubectl opens a shell on a node. */
const OPENS_SHELL = /\s(?:ssh|exec|debug|node-shell|run-command|send-command)\s/;
const CONTROL_FLOW = /[`(]|<<|\|\|(?!\s*(?:true|:))|(?<![&>])&(?![&>])|\b(?:if|while|until|case|xargs)\s/;
const MAX_PARTS = 200;

/** The cluster of a plan, its file, and the repository with the playbooks that it calls. */
export interface Surroundings {
  readonly inventory?: Inventory | undefined;
  readonly file?: string;
  readonly files?: RepositoryFiles | undefined;
}

/** Whether a command has several parts, or a wrapper that only the interpreter can follow. */
const isCompound = (command: string): boolean =>
  COMPOUND.test(command.trim()) ||
  parseCommand(command).calls.some(
    ({ program, effect }) => effect.kind === 'unknown' && (traitsOf(program).runsCommands ?? OPENS_SHELL.test(command)),
  );

/** Whether the meaning of a command may depend on the cluster. */
export const needsInventory = (command: string): boolean =>
  isCompound(command) &&
  (/\b(?:get|ping)\s/.test(command) ||
    OPENS_SHELL.test(command) ||
    command.split(/[^\w-]+/).some((word) => traitsOf(word).actsRemotely && !traitsOf(word).callsApi));

/** Undefined unless all of the command is understood. */
function interpret(
  command: string,
  hasNodes: boolean,
  { inventory, file = '', files }: Surroundings,
): { steps: readonly RunbookStep[]; assumptions: readonly RunbookProblem[] } | undefined {
  const callsAnsible = /\bansible\b/.test(command);
  const context = createContext({ inventory, ...(callsAnsible && files && { files }) });
  try {
    const script = loadScript(hasNodes ? command.replaceAll(TEMPLATE_PLACEHOLDER, OWN_NODES) : command, (span) => ({ file, ...span }));
    // In a step with nodes, a variable that the command does not set is the node, unless the command only tests it.
    const untested = command.replaceAll(/(?:\[|\btest) [^\];&|\n]*/g, (test) => (/\$\{?NODE\b/.test(test) ? '$NODE' : ''));
    const free = [...untested.matchAll(/\$\{?([A-Za-z_]\w*)(?![\w:-])/g)]
      .map((match) => match[1]!)
      .filter((name) => hasNodes && !script.assigned.has(name));
    const state = initialState(context, script, { variables: new Map(free.map((name) => [name, OWN_NODES])) });
    state.hosts = hasNodes ? [OWN_NODES] : undefined;
    state.listsCommands = !CONTROL_FLOW.test(command) && !callsAnsible;
    const { steps } = runWithFailures(state);
    if (context.problems.some(({ severity }) => severity !== 'info') || unreachedCommands(state).length > 0) return undefined;
    return state.listsCommands ? { steps, assumptions: [] } : { steps: simplify(steps, inventory), assumptions: context.problems };
  } catch (error) {
    if (error instanceof RunbookError || error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Gives the parts what the written step says about all of them. */
function inherit(steps: readonly RunbookStep[], shared: StepDraft, target: StepDraft): RunbookStep[] {
  return steps.map((step) => {
    if (step.steps) return { ...step, steps: inherit(step.steps, shared, target) };
    const { node: _node, nodes: _nodes, ...rest } = step.document;
    const own =
      namedNodes(step.document)
        .join()
        .replace(/\.[\w.-]+$/, '') === OWN_NODES
        ? Object.assign(rest, target)
        : step.document;
    const { command } = own;
    return {
      ...step,
      document: Object.assign({}, shared, own, command && { command: showUnknown(command).replaceAll(OWN_NODES, '$NODE') }),
    };
  });
}

/**
 * The steps that a compound command consists of. Undefined if it is known as a whole, if none of its parts is known, or if the step
 * declares its effect. The step's gate and wait follow the last part.
 */
export function partsOf(
  document: StepDraft,
  hasNodes: boolean,
  surroundings: Surroundings,
  note: (assumption: RunbookProblem) => void,
): readonly StepDocument[] | undefined {
  const { id: _id, action, command, gate, wait, node, nodes, role, ...shared } = document;
  if (action !== 'run' || typeof command !== 'string' || !isCompound(command)) return undefined;
  if ((shared.affects ?? shared.duration ?? shared.batch ?? shared.maxUnavailable ?? shared.async) !== undefined) return undefined;
  if ((isReadOnlyCommand(command) && !/\b(?:while|until)\s/.test(command)) || isKnownCommand(document, hasNodes)) return undefined;
  const result = interpret(command, hasNodes, surroundings);
  if (!result) return undefined;
  const steps = inherit(result.steps, shared, definedFields({ node, nodes, role }));
  const leaves = leavesOf(steps).map((step) => step.document);
  const isKnown = (part: StepDocument): boolean => part.action !== 'run' || isKnownCommand(part, hasNodes || hasTarget(part));
  const text = JSON.stringify(documentsOf(steps));
  if (!leaves.some(isKnown) || leaves.length > MAX_PARTS || text.includes(OWN_NODES)) return undefined;

  for (const assumption of result.assumptions) note({ ...assumption, advice: 'write separate steps to be exact' });
  const parts = JSON.parse(text) as StepDocument[];
  // Whether the plan waits for a final reboot is up to the written step.
  const { async: _async, ...last } = parts.pop()!;
  const after = { ...(gate !== undefined && { gate }), ...(wait !== undefined && { wait }) };
  const isTaken = Object.keys(after).length > 0 && ['each', 'gate', 'wait'].some((field) => field in last);
  return [...parts, isTaken ? { sequence: [last], ...after } : { ...last, ...after }];
}
