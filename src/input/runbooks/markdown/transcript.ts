/** Separates the commands of a code block from prompts and output. */
import { splitBefore } from '../../../model/collections.js';
import { parseShell } from '../../../source/shell.js';
import { isKnownProgram, traitsOf } from '../commands/programs.js';
import { looksDisruptive } from '../commands/steps.js';
import { isDirective } from '../directive.js';
import { type Excerpt, slice, spanOf, textOf } from './session.js';
import { says } from './words/words.js';

/** Consecutive commands that are typed in one place. */
export interface Typed {
  readonly lines: Excerpt[];
  /** From the prompt. */
  readonly host?: string | undefined;
}

export const PROMPT =
  /^\s*(?:\([\w.:|/-]{1,60}\) )?(?:PS(?: [^>]{0,200})?>|➜ {2}\S+(?: git:\S+(?: ✗)?)? |\[[\w.-]+@([\w.-]+)[^\]]{0,200}\] ?[$#]|[\w.-]+@(?:([\w.-]+)|<[\w -]{1,40}>)(?:[: ][^\s$#]{0,200})? ?[$#%]|([a-z][\w.-]*)(?::~ ?| (?=\$))?[$#] |[$%❯➜] ) */;
/** Keywords, the usual alias of kubectl, paths, assignments and functions. */
const SHELL_WORD = /^(?:for|while|until|if|do|done|then|else|fi|wait|exit|logout|source|k|[.~]{0,2}\/[\w./-]+|\S+\.sh|\w+=.*|\w+\(\))$/;
/** Opens a shell on a host, whose name it captures. */
export const LOGIN =
  /^\s*(?:ssh(?: +-[ipJlo] +\S+| +-[AtT]+)* +(?:[^\s@]+@)?|(?:oc|kubectl) debug +(?:-it +)?nodes?\/|kubectl node-shell +)(<[^>]+>|[^\s;&|-][^\s;&|]*)(?: +(?:-it|--image[= ]\S+|--profile=\S+))*\s*(?:#.*)?$/;
export const LOGOUT = /^\s*(?:exit|logout)\s*(?:#.*)?$/;
/** What kubectl and kubeadm print, which is often pasted below a command. */
export const OUTPUT =
  /^(?:NAME(?:SPACE)? {2}|\[[a-z][\w/-]+\] |(?:node|pod|\w+\.apps)(?:\/| ")\S+ \w+|evicting pod|(?:WARNING|Warning|error):|\S+ +(?:Not)?Ready\b|(?:\S+ +){1,2}\d+\/\d+ {2}|\.\.\.|\+--|\| .*\|$|[A-Z][\w /]*: )/;

export function isCommand(text: string): boolean {
  const [program = ''] = text.trim().split(/[\s;]/, 1);
  if (program === 'make') return /^\s*make (?!sure\b)\S/.test(text);
  if (program === 'just' || program === 'task') return /^\s*\w+ (?:\S*[:_-]|\S+$|\S+ \S*[\d=<])/.test(text);
  return isKnownProgram(program) || (SHELL_WORD.test(program) && !/^[^=]*\.(?:db|ya?ml|json|toml|conf|log)$/.test(program));
}

/** The program and its subcommand. */
export const headOf = (command: string): string =>
  command
    .replace(/^\s*(?:\$ )?(?:sudo )?/, '')
    .split(/\s+/)
    .filter((word) => /^[a-z.][\w./-]*$/.test(word))
    .slice(0, 2)
    .join(' ');

/** A call of an unknown program, such as `nodectl upgrade prod`. */
export const isUnknownDisruption = (text: string): boolean =>
  /^\s*[a-z][\w./-]* (?!(?:the|an?) )[\w-]/.test(text) && !/ {2}\S.* {2}|: /.test(text) && looksDisruptive(text);

/** A link, a rule, a bullet or a symbol, which names no program even in a script. */
const DECORATION = /^\s*(?:https?:\/\/\S+\s*$|--|- |[^\s -~])/;
const SENTENCE = /^\s*[A-Z][a-z]+ [a-z][\w ,'()-]*(?:[.:]\s*)?$/;

export const isComment = ({ text }: Excerpt): boolean => /^\s*#/.test(text);
/** kubectl does the same wherever it is typed. */
export const onlyKubectl = (lines: readonly string[]): boolean =>
  lines.every((line) => /^\s*(?:-|$)/.test(line) || traitsOf(line.replace(/^\s*(?:\$ )?(?:sudo )?/, '').split(' ', 1)[0]!).isKubectl);

export const hasPrompt = ({ text }: Excerpt): boolean => PROMPT.test(text);
export const isDisruptiveLine = ({ text }: Pick<Excerpt, 'text'>): boolean => {
  const command = text
    .replace(PROMPT, '')
    .replace(/^[#>] /, '')
    .replaceAll(/[<>]/g, '');
  return isCommand(command) && looksDisruptive(command);
};

/** Lines that end in a backslash are joined with the next. */
export const joinContinued = (lines: readonly Excerpt[]): Excerpt[] =>
  splitBefore(lines, (_, above) => !above.text.endsWith('\\')).map((run) => ({
    at: spanOf(run),
    text: textOf(run).replaceAll('\\\n', ''),
  }));

/** A cordon is no disruption, but shows which node the commands are about. */
export const actsOnNode = (line: Excerpt): boolean => isDisruptiveLine(line) || /\b(?:un)?cordon /.test(line.text);
export const hasDisruptiveLine = (commands: string): boolean => commands.split('\n').some((text) => isDisruptiveLine({ text }));

/** Whether the shell would ask for another line. */
function isIncomplete(lines: readonly Excerpt[]): boolean {
  if (lines.length === 0 || lines.length > 200) return false;
  const text = textOf(lines).replace(/ \([\w ,.'-]+\)\s*$/, '');
  const delimiter = /(?<!<)<<-? ?['"]?(\w+)/.exec(text)?.[1];
  if (delimiter) return !lines.some((line) => line.text.trim() === delimiter);
  return text.endsWith('\\') || parseShell(text.replaceAll(/[<>]/g, '')).problems.length > 0;
}

/** Each command with its continuation lines, so that one which is not valid shell does not take the others with it. */
export const splitCommands = (lines: readonly Excerpt[]): Excerpt[][] => splitBefore(lines, (_line, _previous, run) => !isIncomplete(run));

/** Whether most lines are neither commands nor comments. A script may call unknown programs. */
function isMostlyOutput(lines: readonly Excerpt[], isScript: boolean): boolean {
  const commands = splitCommands(
    lines.filter((line, index) => !isComment(line) && !(isScript && DECORATION.test(line.text)) && !lines[index - 1]?.text.endsWith('\\')),
  );
  const isCall = (text: string): boolean =>
    isCommand(text) || (isScript && /^\s*(?:[a-z_{}()]|"?\$[\w{])\S*(?: |$)(?! )/.test(text) && !OUTPUT.test(text));
  return commands.filter(([first]) => !isCall(first!.text)).length * 2 > commands.length;
}

/** `isScript`: the block is declared to be shell, so a line need not start with a known program. `other`: lines that may be either. */
export function splitTranscript(lines: readonly Excerpt[], isScript: boolean): { typed: Typed[]; output: Excerpt[]; other: Excerpt[] } {
  const isRootPrompt = ({ text }: Excerpt): boolean => /^[#>] /.test(text) && isCommand(text.slice(2));
  // Without other signs, `# reboot` among commands is a comment. But a comment prints nothing, and output is often indented.
  const isBare = ({ text }: Excerpt, index: number): boolean =>
    (isScript || !text.startsWith('    ')) && isCommand(text) && !lines[index - 1]?.text.endsWith('\\');
  const prints = (line: Excerpt, index: number): boolean => isRootPrompt(line) && OUTPUT.test(lines[index + 1]?.text ?? '');
  const usesRootPrompt = !lines.some(hasPrompt) && (lines.some(prints) || !lines.some(isBare));
  const promptOf = (line: Excerpt): readonly string[] | null =>
    PROMPT.exec(line.text) ?? (usesRootPrompt && isRootPrompt(line) ? ['# '] : null);
  const isPrompted = lines.some(promptOf);
  const isPasted = !isPrompted && isMostlyOutput(lines, isScript);
  const typed: Typed[] = [];
  const [output, other]: [Excerpt[], Excerpt[]] = [[], []];
  let command: Excerpt[] = [];
  let startsGroup = true;
  let isInTable = false;
  for (const [index, line] of lines.entries()) {
    const [prompt, ...hosts] = promptOf(line) ?? [];
    if (!prompt && isIncomplete(command)) {
      command.push(slice(line, isPrompted ? (/^> ?/.exec(line.text)?.[0].length ?? 0) : 0));
      typed.at(-1)!.lines.push(command.at(-1)!);
      continue;
    }
    const isRemark = isComment(line) && !prompt;
    isInTable = /^[A-Z][A-Z-]+ {2,}[A-Z]/.test(line.text) || (isInTable && / {2}/.test(line.text) && !isRemark && !isCommand(line.text));
    // Pasted output starts at the first line that is no command.
    const isCertain = isPrompted || (isPasted && output.length > 0);
    const isOutput =
      isCertain ||
      isInTable ||
      OUTPUT.test(line.text) ||
      !((isScript && !isPasted && !DECORATION.test(line.text) && !SENTENCE.test(line.text)) || isRemark || isCommand(line.text));
    if (isOutput && !prompt && !/^\s*# ?premortem:/.test(line.text)) {
      // A program that suggests a command indents it or announces it.
      const isSuggested = /^\s/.test(line.text) || (lines[index - 1] === output.at(-1) && /:\s*$/.test(output.at(-1)?.text ?? ''));
      const mayBeTyped = isCommand(line.text) ? !isSuggested : !isPrompted && !OUTPUT.test(line.text.replace(':', ''));
      if (mayBeTyped) other.push(line);
      output.push(line);
      continue;
    }
    const entered = slice(line, prompt?.length ?? 0);
    // A `premortem:` comment belongs to the command below it.
    const promptBelow = isRemark && isDirective(line.text.replace('#', '')) ? PROMPT.exec(lines[index + 1]?.text ?? '') : null;
    const host = (promptBelow?.slice(1) ?? hosts).find(Boolean);
    const standsAlone = LOGIN.test(entered.text) || LOGOUT.test(entered.text) || (isRemark && isLeadInComment(entered.text));
    if (startsGroup || standsAlone || typed.at(-1)!.host !== host) typed.push({ lines: [], host });
    typed.at(-1)!.lines.push(entered);
    startsGroup = standsAlone;
    command = [entered];
  }
  return { typed, output, other };
}

/** A comment that says where the next lines run, or that stands for a manual step. */
export const isLeadInComment = (text: string): boolean => says(/^\s*#[\s\d.()]*(?:step \d+\W+)?(.*)/i.exec(text)?.[1] ?? '', 'leadIn');
