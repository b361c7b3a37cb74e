/** Commands that stand on lines of their own in a paragraph, without a fence or backticks. */
import type { Block } from './blocks.js';
import { type Excerpt, slice } from './session.js';

/** Scripts, and programs whose names do not start English sentences. */
const COMMAND_START =
  /^(?:\$ )?(?:sudo |(?:export )?[A-Z][A-Z\d_]*=\S|(?:kubectl|kubeadm|talosctl|etcdctl|eksctl|ssh|az|aws|gcloud|kops|oc|helm|systemctl|apt|apt-get|apt-mark|yum|dnf|zypper|curl|ansible-playbook|terraform|tofu|k0sctl|microk8s|crictl|mv|rm|cp|mkdir) [^\s:]|cd \S+$|sleep \d+$|shutdown -|(?:(?:ba)?sh +[\w./-]+|\.{0,2}\/[\w./-]+|[\w-]+\/[\w./-]+)\.sh(?!\S))/;
const ENGLISH =
  /\s(?:is|are|was|will|can|must|should|does|has|the|a|an|and|or|of|with|into|to|from|on|in|for|that|which|commands?|only)\s|[a-z][.:]$|[`→]|\p{Script=Han}/u;

/** Quoted text, placeholders and comments may hold any words. */
const isCommandLine = (text: string): boolean =>
  COMMAND_START.test(text) &&
  !ENGLISH.test(
    text
      .slice(0, 2_000)
      .replaceAll(/"[^"]*"|'[^']*'|<[^<>]*>| #.*/g, '_')
      .trimEnd(),
  );

/** Words in square brackets after a command. */
const REMARK = / \[+ ?[A-Za-z]+ [a-z]+ [a-z].*/;

/** Without what stands before a command: a checkbox, a number in brackets or the prompt of root. */
function linesOf(block: Block): Excerpt[] {
  return [...block.text.matchAll(/^([ \t>]*(?:\[[\w .]{1,5}\] +)?(?:(?:-- ?)?# +(?=[a-z]))?)(.*?)\r?$/gm)].map(
    ({ index, 1: indent, 2: text }) =>
      slice(block, index + indent!.length, index + indent!.length + (COMMAND_START.test(text!) ? text!.replace(REMARK, '') : text!).length),
  );
}

/** A backslash at the end of a line continues a command, or else is a Markdown line break. */
const continues = (line: Excerpt, next: Excerpt | undefined): boolean =>
  next !== undefined &&
  /(?:\\|&&|\|)\s*$/.test(line.text) &&
  (/(?:&&|\|)\s*\\?\s*$/.test(line.text) || /^(?:[-|&"'$]|\S+(?: \\)?\s*$|\S+ -)/.test(next.text));

function split(block: Block): Block[] {
  const lines = linesOf(block);
  const runs: { isCode: boolean; lines: Excerpt[] }[] = [];
  let isContinued = false;
  for (const [index, line] of lines.entries()) {
    const isCode: boolean = isContinued || isCommandLine(line.text);
    isContinued = isCode && continues(line, lines[index + 1]);
    if (runs.at(-1)?.isCode !== isCode) runs.push({ isCode, lines: [] });
    runs.at(-1)!.lines.push(isCode && !isContinued ? { ...line, text: line.text.replace(/\\\s*$|^\$ /, '') } : line);
  }
  if (!runs.some(({ isCode }) => isCode)) return [block];
  return runs.map(({ isCode, lines: own }) => {
    const excerpt = slice(block, own[0]!.at.start - block.at.start, own.at(-1)!.at.end - block.at.start);
    return isCode ? { ...block, ...excerpt, kind: 'code', language: 'sh', lines: own } : { ...block, ...excerpt };
  });
}

/** What is left of a fence that was copied from a web page. */
const isFenceRemnant = ({ kind, text }: Block): boolean =>
  kind === 'paragraph' && /^(?:(?:(?:ba)?sh|shell|Copy(?: code)?|Edit)\s*)+$/.test(text);

/** `# sudo reboot` is parsed as a heading. The title of a document is no command. */
const mayBePrompt = ({ kind, level, text, at }: Block): boolean =>
  kind === 'heading' && level === 1 && at.start > 0 && /^# [a-z]/.test(text);

/** Such commands become code blocks. A paragraph with inline code may wrap inside it, and stays whole. */
export const withUnfencedCommands = (blocks: readonly Block[]): Block[] =>
  blocks
    .flatMap((block) => ((block.kind === 'paragraph' || mayBePrompt(block)) && !/`|<!--/.test(block.text) ? split(block) : block))
    .filter((block) => !isFenceRemnant(block));
