/** How to declare the effect of a step, in the syntax of its plan. */
import type { ActionStep } from '../../../model/plan.js';
import { callsOf, isReadOnlyCall } from '../../../model/effects.js';
import { programReaders } from '../../runbooks/commands/programs.js';

/** A name for the command, without arguments, which may hold credentials or need quotes. */
function commandName(step: ActionStep): string {
  const call = callsOf(step).find((one) => !isReadOnlyCall(one));
  const name = [call?.program, call?.subcommand].join(' ').trim();
  // A step from prose stands for a program that its author never named.
  return /^[a-z][\w. -]*$/i.test(name) && step.command?.includes(call?.program ?? '') ? name : 'work';
}

const LIST_STOPS = 'Otherwise list what it stops, as in `affects: { nodes: [NAME] }`, or describe a network cut with `action: disconnect`.';
const SEE_DRAINABLE = 'If it drains nodes, see `premortem drainable`.';

/** An unknown program on the operator's machine may be a tool that upgrades the cluster. */
const mayDrainNodes = (step: ActionStep): boolean =>
  step.nodes === undefined &&
  callsOf(step).some(({ program, host, effect }) => effect.kind === 'unknown' && host === undefined && !programReaders().has(program));

/** The remediation for a command whose effect is unknown. */
export function declarationAdvice(step: ActionStep): string {
  const otherwise = mayDrainNodes(step) ? `${LIST_STOPS} ${SEE_DRAINABLE}` : LIST_STOPS;
  const { file, pointer } = step.at;
  if (pointer.startsWith('/#')) {
    // The default duration of a command would pass for a wait.
    const comment = `# premortem: { action: run, command: ${commandName(step)}, duration: 1s, affects: {} }`;
    return `If the command stops nothing, give it a line or task of its own, and write \`${comment}\` above that. ${otherwise}`;
  }
  const isGenerated = file.endsWith('>');
  if (isGenerated) return `If the command stops nothing, end it with \` # premortem: { affects: {} }\` inside its quotes. ${otherwise}`;
  return `If the step stops nothing, add \`affects: {}\` to it. ${otherwise}`;
}
