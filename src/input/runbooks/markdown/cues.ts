/** What a code block says about the nodes of its commands: in a comment, in a placeholder, or by the service that it names. */
import { lazyRegex, lazyRegexWith } from '../../../model/regex.js';
import { agentUnits, distributionNames, osNames } from '../../../kubernetes/platforms/names.js';
import { installerPatterns } from '../commands/installers.js';
import { inEnglish } from './languages.js';
import { isSameNodes } from './outline.js';
import { roleOfPlaceholders } from './placeholders.js';
import { namedTarget, paceOf, targetOf, withoutPace } from './prose/targets.js';
import { isFiller, withoutNumber } from './prose/vocabulary.js';
import type { InstructionScope } from './schedule.js';
import { type Excerpt, type Session, textOf } from './session.js';
import { hasDisruptiveLine, isDisruptiveLine, LOGIN, onlyKubectl, splitCommands } from './transcript.js';
import { pattern } from './words/words.js';

export interface Cue extends InstructionScope {
  readonly source: 'comment' | 'placeholder' | 'service';
  /** The comment names these nodes, and not their role. */
  readonly isByName?: boolean;
}

interface CuedLines {
  readonly lines: Excerpt[];
  readonly cue: Cue | undefined;
}

/** The words of a comment that is about nothing but its nodes, as in "Upgrade the agents (one at a time)". */
const besideNodesPattern = lazyRegexWith(
  'gi',
)`\b(?:upgrad(?:e|ing)|updat(?:e|ing)|patch|reboot|restart|drain|run|do|only|last|each|${distributionNames}|${osNames}|kubernetes|k8s|kubelet|components)\b|\bv?\d+\.[\dx.]+|\([^()]*\)`;

const agentPattern = lazyRegex`\b${agentUnits}\b|${() => installerPatterns().map(({ installsAgent }) => installsAgent)}`;

function cueOfComment({ inventory }: Session, comment: string, { at }: Excerpt, visited: readonly string[]): Cue | undefined {
  if (comment.length > 200) return undefined;
  const words = inEnglish(withoutNumber(comment));
  const target = targetOf(withoutPace(words), inventory, visited);
  if (!target || !isFiller(target.rest.replaceAll(besideNodesPattern(), '').replace(pattern('upgrade'), ''))) return undefined;
  const batch = paceOf(words, target.nodes.length);
  return { ...target, at, batch, source: 'comment', isByName: namedTarget(words, inventory) !== undefined };
}

function cueOfCommand(session: Session, command: readonly Excerpt[], code: string): Cue | undefined {
  const text = textOf(command).replaceAll(/\\\n|(?:^|\s)#.*/g, ' ');
  const acts = command.some(isDisruptiveLine) || /\b(?:un)?cordon /.test(text);
  const named = acts || LOGIN.test(text) ? roleOfPlaceholders(session, text, code) : undefined;
  const role = named ?? (acts && agentPattern().test(text) ? 'workers' : undefined);
  // A login on a control plane node may only serve to run kubectl.
  if (!role || (!acts && role !== 'workers')) return undefined;
  return { nodes: targetOf(role, session.inventory)!.nodes, kind: 'any', at: command[0]!.at, source: named ? 'placeholder' : 'service' };
}

/** A comment on a line of its own applies until the next such comment, and one at the end of a line to its command. */
export function splitByCues(session: Session, lines: readonly Excerpt[], code: string, earlier: readonly string[]): CuedLines[] {
  if (!hasDisruptiveLine(textOf(lines)) && !/cordon |\bssh /.test(textOf(lines))) return [{ lines: [...lines], cue: undefined }];
  const parts: CuedLines[] = [];
  const visited = [...earlier];
  let open: Cue | undefined;
  for (const command of splitCommands(lines)) {
    const [, typed = '', comment = ''] = /^(.*?)(?:(?:^|\s)#(.*))?$/.exec(command.at(-1)!.text) ?? [];
    // Beside a command that names its node, a comment can only say where it is typed.
    const namesNode = onlyKubectl([typed]) && namedTarget(typed, session.inventory) !== undefined;
    const commented = namesNode ? undefined : cueOfComment(session, comment, command[0]!, visited);
    if (commented?.kind === 'named') visited.push(...commented.nodes);
    const own = commented ?? cueOfCommand(session, command, code);
    const isAtLineEnd = commented !== undefined && typed.trim() !== '';
    if (!isAtLineEnd && (commented || (own && open?.source !== 'comment' && !isSameNodes(own, open)))) open = own;
    const cue = isAtLineEnd ? commented : open;
    if (parts.length === 0 || parts.at(-1)!.cue !== cue) parts.push({ lines: [], cue });
    parts.at(-1)!.lines.push(...command);
  }
  return parts;
}
