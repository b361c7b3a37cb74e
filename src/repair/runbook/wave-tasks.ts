/** The tasks of the playbook of `waves`. Its plays run on the controller, and delegate to the nodes of the variable `wave`. */
import type { Site } from '../../model/site.js';
import { ADDRESS, type Command, isPerNode, NODE } from '../../kubernetes/platforms/command.js';
import type { Json } from '../../model/values.js';
import type { LoopTask } from '../../procedure/node-cycle.js';
import { oneLine, withWords } from '../../procedure/shell.js';
import { listItem, yamlFlow, yamlLines } from '../write.js';
import { keywordsOf, literal, nested } from './ansible-tasks.js';
import { directive } from './directive.js';

export const flowTask = (fields: Json): string => `- ${yamlFlow(fields)}`;

/** Lines as a block scalar, or as a quoted string if they have characters that a block would not keep. */
export const textLines = (key: string, lines: readonly string[]): string[] =>
  lines.every((line) => /^[ -~]+$/.test(line))
    ? [`${key}: |`, ...lines.map((line) => `  ${line}`)]
    : yamlLines({ [key]: lines.join('\n') });

/** A task that runs templates of Bash after the variable `prelude`. */
export function bashTask(name: string, lines: readonly string[], keywords: Json = {}): string[] {
  const all = ['{{ prelude }}', ...lines];
  if (lines.length === 1) return [flowTask({ name, 'ansible.builtin.shell': { cmd: all.join('\n') }, ...keywords })];
  return listItem([...yamlLines({ name }), ...nested('ansible.builtin.shell', textLines('cmd', all)), ...yamlLines(keywords)]);
}

/** A prompt without a terminal returns at once, with an empty reply. */
export const promptFields = (prompt: string): Json => ({
  'ansible.builtin.pause': { prompt },
  register: 'reply',
  failed_when: "reply.user_input != 'y'",
});

function moduleFields(command: Command, text: string, title: string): Json {
  if (command.manual) return promptFields(`${title}${text && `: ${text}`}. Then enter y`);
  if (command.host === undefined) return { 'ansible.builtin.shell': { cmd: text } };
  // The reboot module would wait for each node before it reboots the next.
  const module =
    command.disconnects === 'reboot' ? { 'ansible.builtin.raw': text } : { 'ansible.builtin.shell': { cmd: text, executable: '/bin/sh' } };
  return { ...module, delegate_to: command.host === NODE ? '{{ item }}' : literal(command.host), become: true };
}

function resultFields(command: Command): Json {
  if (command.bootId === 'record') return { register: 'boot_ids' };
  const keywords = keywordsOf(command.disconnects ? { ...command, disconnects: 'other' } : command);
  const until = 'task_result is succeeded and task_result.stdout != boot_ids.results[wave.index(item)].stdout';
  return { ...keywords, ...(command.bootId && { until }) };
}

/** One line for each task, which a comment for `lint` may precede. */
export const commandTasks = (tasks: readonly LoopTask[], site: Site): string[] =>
  tasks.flatMap(({ command, only, except }) => {
    const hasAddresses = site.addresses.length > 0 && command.text.includes(ADDRESS);
    const words = { node: '{{ item }}', address: hasAddresses ? '{{ addresses.get(item, item) }}' : '{{ item }}' };
    const title = literal(oneLine(command.title));
    const isLooped = isPerNode(command) || (only ?? except) !== undefined;
    const task = flowTask({
      name: withWords(title, { node: 'the node', address: '' }),
      ...moduleFields(command, withWords(literal(command.text), words), withWords(title, words)),
      ...(isLooped && { loop: '{{ wave }}' }),
      ...((only ?? except) && { when: `item ${only ? 'in' : 'not in'} ${JSON.stringify(only ?? except).replaceAll('"', "'")}` }),
      ...(hasAddresses && { vars: { addresses: Object.fromEntries(site.addresses) } }),
      ...resultFields(command),
    });
    return [...(command.declares ? [directive(command.declares, isLooped ? ['$item'] : [])] : []), task];
  });
