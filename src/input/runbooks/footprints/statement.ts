/** What a row of the table says that a call does to machines. */
import { machineOfController, parsePower } from '../../../model/power.js';
import { CHANGES_NOTHING, OWN_NODE } from '../../../model/question.js';
import type { Arguments } from '../commands/flags.js';

export interface Stated {
  /** In the words of a comment. */
  readonly does?: string;
  /** A predicate for disruptive work that is not simulated. */
  readonly disrupts?: string;
  /** The host of that work. */
  readonly on?: string;
}

export interface Statement {
  readonly does: string | undefined;
  readonly disrupts: string | undefined;
  /** Empty if they are not known. */
  readonly machines: readonly string[];
  readonly isOnOwnHost: boolean;
  readonly isController: boolean;
  /** The call lacks the arguments without which the program refuses it. */
  readonly isOnlyName: boolean;
  readonly unknownFlags: readonly string[];
}

export interface StatedCall {
  readonly args: Arguments;
  /** The value of `<name>` in the subcommand. */
  readonly name: string | undefined;
  readonly isController: boolean;
  readonly isAmbiguous: boolean;
  readonly unknownFlags: readonly string[];
}

const PLACEHOLDERS = /<([^>]+?)(?: or [^>]+)?>/g;

function wordsOf(source: string, { args, name }: StatedCall): readonly string[] {
  if (source === 'operands') return args.operands;
  if (source === 'name') return name === undefined ? [] : [name];
  return args.all(source.replace(/^-+/, '')).flatMap((value) => value.split(/[\s,]+/));
}

function targetsOf(template: string, call: StatedCall): Pick<Statement, 'machines' | 'isOnOwnHost'> {
  const words = [...template.matchAll(PLACEHOLDERS)].flatMap(([, source]) => wordsOf(source!, call));
  const isOnOwnHost = words.length === 0 && template.includes(OWN_NODE);
  // An operand that the row does not explain may name a further machine, or another operation.
  const hasStrayOperand = call.args.operands.length > 0 && !template.includes('<operands');
  if (call.isAmbiguous || hasStrayOperand) return { machines: [], isOnOwnHost };
  return { machines: call.isController ? words.map(machineOfController) : words, isOnOwnHost };
}

/** No footprint describes such a call. */
export const actsOnMachines = ({ does, disrupts }: Stated): boolean =>
  disrupts !== undefined || (does !== undefined && does !== CHANGES_NOTHING);

/** An option overrides its row. Undefined if neither says anything, or if the options contradict each other. */
export function statementOf(ofRow: Stated, ofOptions: readonly Stated[], call: StatedCall): Statement | undefined {
  const [does = ofRow.does, ...others] = new Set(ofOptions.flatMap(({ does }) => does ?? []));
  const { disrupts, on = OWN_NODE } = ofOptions.find((option) => option.disrupts !== undefined) ?? ofRow;
  if (others.length > 0 || (does ?? disrupts) === undefined) return undefined;
  const template = parsePower(does ?? '')?.machines ?? on;
  const { args, name, isController, unknownFlags } = call;
  const hasArguments = args.operands.length + args.given.length + unknownFlags.length > 0 || name !== undefined;
  const isOnlyName = !hasArguments && template.startsWith('<') && !template.includes(' or ');
  return { does, disrupts, ...targetsOf(template, call), isController, isOnlyName, unknownFlags };
}
