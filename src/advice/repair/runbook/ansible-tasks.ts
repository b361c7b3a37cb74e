/** Commands as tasks of a playbook. */
import { ADDRESS, type Command, isPerNode, needsShell, NODE } from '../../../kubernetes/platforms/command.js';
import { hasTrait } from '../../../model/actions.js';
import { isRecord } from '../../../model/values.js';
import type { Site } from '../../../model/site.js';
import { INTERVAL, needsBash, oneLine, remoteWords, SSH, withWords } from '../../../kubernetes/procedure/shell.js';
import { listItem, yamlFlow, yamlLines } from '../write.js';
import { withClient } from './access/clients.js';
import type { Runner } from './access/playbook-access.js';
import type { InsertedCommand } from './insertions.js';
import type { TaskConditions } from './task-conditions.js';
import { directive } from './directive.js';
import { PROMPT_TIMEOUT, SKIP } from './script-lines.js';

export interface TaskScope {
  readonly site: Site;
  /** The expression for the name of the node of the play's host. */
  readonly node: string;
  /** Set if the task is for these nodes, whichever hosts the play has. */
  readonly nodes?: readonly string[];
  readonly when?: string;
  /** Those of the user's task beside which it stands. */
  readonly conditions?: TaskConditions;
  readonly variables?: object;
  /** The task is in a block with a `rescue`. */
  readonly isRescued?: boolean;
}

/** Keeps Ansible from reading a text as a template. `NODE` becomes a template later, which no brace may precede. */
export const literal = (text: string): string => text.replace(/\{[{%#]|\{(?=\uFDE0)/g, (opening) => `{{ '${opening}' }}`);

export const nested = (key: string, lines: readonly string[]): string[] => [`${key}:`, ...lines.map((line) => `  ${line}`)];

function moduleOf(command: Command, text: string, title: string): Record<string, unknown> {
  if (command.manual)
    return { 'ansible.builtin.pause': { prompt: `${title}${text && `: ${text}`}. Then press Enter` }, timeout: PROMPT_TIMEOUT };
  if (command.disconnects === 'reboot') return { 'ansible.builtin.reboot': { reboot_timeout: 900 } };
  if (command.appliance) return { 'ansible.builtin.command': `${SSH} {{ ${command.appliance.variable} }} ${remoteWords(text)}` };
  if (needsBash(command)) return { 'ansible.builtin.shell': { cmd: text, executable: 'bash' } };
  return { [needsShell(command.text) ? 'ansible.builtin.shell' : 'ansible.builtin.command']: text };
}

/** How a task records its result, is retried, or survives the loss of its connection. */
function keywordsOf({ timeout, bootId, mayStayUp, mayTimeOut, disconnects, host }: Command, mayBeDryRun: boolean): Record<string, unknown> {
  if (mayStayUp === 'probe') return { register: 'steady_boot_id', changed_when: false, failed_when: false, ignore_unreachable: true };
  if (bootId === 'record') return { register: 'old_boot_id', changed_when: false };
  if (disconnects === 'other')
    return host === undefined ? { register: 'task_result', failed_when: 'task_result.rc not in [0, 255]' } : { ignore_unreachable: true };
  if (timeout === undefined) return {};
  // With `--check`, Ansible skips the command and still evaluates `until`.
  const hasRebooted = `${mayBeDryRun ? 'ansible_check_mode or ' : ''}task_result is succeeded and task_result.stdout != old_boot_id.stdout`;
  const until = bootId ? hasRebooted : 'task_result is succeeded';
  const retries = { register: 'task_result', until, retries: Math.ceil(timeout / INTERVAL), delay: INTERVAL, changed_when: false };
  const unlessUp = mayStayUp && { until: `${until} or steady_boot_id.stdout | default('') == old_boot_id.stdout` };
  return { ...retries, ...unlessUp, ...(mayTimeOut && { ignore_errors: true }) };
}

/** An unreachable host runs no `rescue` (https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_blocks.html), but a failure does. */
const TOLERATES_UNREACHABLE = { register: 'task_result', ignore_unreachable: true };

/** `run_once` makes an unreachable host fatal unless errors are ignored too, so then this also fails for an error. */
function reachedCheck({ bootId }: Command, isOnce: boolean): Record<string, unknown> {
  const result = bootId === 'record' ? 'old_boot_id' : 'task_result';
  const inLoop = `${result}.results | default([]) | selectattr('unreachable', 'defined') | list != []`;
  const when = [`${result}.unreachable is defined`, ...(isOnce ? [`${result} is failed`, inLoop] : [])].join(' or ');
  const msg = `The host is unreachable${isOnce ? ', or the task has failed' : ''}`;
  return { name: 'Check the result', 'ansible.builtin.fail': { msg }, when };
}

const OLD_BOOT_IDS = "{{ ansible_play_batch | map('extract', hostvars) | map(attribute='old_boot_id.stdout', default='') | join(' ') }}";

/** `until` does not retry a connection, so the waits for a host that is still down begin with this. */
const awaitsHost = ({ host, bootId, text }: Command): boolean => host !== undefined && (bootId === 'compare' || text === 'true');

/** In characters, without indentation. Our own choice. */
const WIDTH = 110;

/** A long mapping becomes a block. YAML joins the lines of a folded text with one space. */
function foldedLines(key: string, value: unknown): string[] {
  if (isRecord(value) && yamlFlow(value).length > WIDTH)
    return nested(
      key,
      Object.entries(value).flatMap(([name, inner]) => foldedLines(name, inner)),
    );
  if (typeof value !== 'string' || value.length <= WIDTH || !/^[!-~]+(?: [!-~]+)*$/.test(value)) return yamlLines({ [key]: value });
  const lines = value.match(new RegExp(String.raw`\S.{0,${WIDTH}}(?= |$)|\S+`, 'g'))!;
  return [`${key}: >-`, ...lines.map((line) => `  ${line}`)];
}

/** A generated script of several lines is printed as it is. */
const fieldLines = ([key, value]: [string, unknown]): string[] =>
  key === 'ansible.builtin.shell' && /^\S[ -~]*(?:\n[ -~]+)+$/.test(String(value))
    ? [
        `${key}: |`,
        ...String(value)
          .split('\n')
          .map((line) => `  ${line}`),
      ]
    : foldedLines(key, value);

/** ansible-lint asks for the uri module in place of curl, but a task runs the same command as a script. */
const withLintException = ({ text }: Command, lines: readonly string[]): readonly string[] =>
  text.startsWith('curl ') ? lines.with(0, `${lines[0]} # noqa: command-instead-of-module`) : lines;

/** A placeholder for the playbook's own call of a program, whose templates must stay templates. */
const CLIENT = '\uFDE5';

const isOnController = (runner: Runner | undefined): boolean => !runner || (runner.delegate_to === 'localhost' && !runner.become);

/** The tasks for a command, as the lines of list items. In a rollback, every failure is ignored, so that the rest of it runs. */
export function taskLines(
  command: InsertedCommand,
  { site, node, nodes, when, conditions, variables, isRescued }: TaskScope,
  isRollback = false,
): string[] {
  const { host, manual, declares, access } = command;
  if (command.isPlaceholder) return [`# ${withWords(command.title, { node: 'the node', address: '' })}`];
  const perNode = isPerNode(command);
  const loop = perNode && !manual ? nodes : undefined;
  const own = loop ? 'item' : node;
  const name = manual ? (nodes?.join(', ') ?? "{{ ansible_play_batch | join(', ') }}") : `{{ ${own} }}`;
  const hasAddresses = site.addresses.length > 0 && command.text.includes(ADDRESS);
  const words = { node: name, address: hasAddresses ? `{{ addresses.get(${own}, ${own}) }}` : name, oldBootIds: OLD_BOOT_IDS };
  const title = literal(oneLine(command.title));
  const delegate = host === undefined ? 'localhost' : host === NODE ? loop && '{{ item }}' : literal(host);
  const isRemoteWait = host !== undefined && command.timeout !== undefined;
  const whens = [conditions?.when ?? [], when ?? []].flat();
  const isOnce = (loop !== undefined || !perNode) && whens.length === 0 && !manual && !isRemoteWait;
  const vars = {
    ...((hasAddresses || perNode || when) && variables),
    ...(hasAddresses && { addresses: Object.fromEntries(site.addresses) }),
    // `ansible_become` in an inventory overrides the keyword, and kubectl would then use the kubeconfig of root.
    ...(!manual && host === undefined && isOnController(access?.runner) && { ansible_become: false }),
  };
  const scope = {
    ...(Object.keys(vars).length > 0 && { vars }),
    ...(!manual && { ...(delegate && { delegate_to: delegate }), become: host !== undefined, ...access?.runner }),
    ...(loop && { loop }),
    ...(isOnce && { run_once: true }),
    ...conditions,
    ...(whens.length > 0 && { when: whens.length === 1 ? whens[0] : whens }),
  };
  const isChecked =
    isRescued === true && host !== undefined && !manual && !isRollback && command.disconnects !== 'other' && command.mayStayUp !== 'probe';
  const text = withWords(literal(access ? withClient(command.text, access.program, CLIENT) : command.text), words);
  const fields = {
    name: withWords(title, { node: 'the node', address: '' }),
    ...moduleOf(
      command,
      text.replaceAll(CLIENT, () => access!.client),
      withWords(title, words),
    ),
    ...scope,
    ...(isChecked && { ...TOLERATES_UNREACHABLE, ...(isOnce && { ignore_errors: true }) }),
    ...(conditions && !manual && { changed_when: true }),
    ...keywordsOf(command, conditions !== undefined),
    ...(isRollback && { ignore_errors: true, ignore_unreachable: true }),
  };
  // Without nodes, a step on pods applies to all of them, and a step of a delegated task to none.
  const namesNode = declares !== undefined && (hasTrait(declares.action, 'targetsPods') || (host === undefined && !manual));
  const declaredNodes = perNode ? (nodes ?? (namesNode ? ['$NODE'] : [])) : [];
  const connection = { name: 'Wait for a connection', 'ansible.builtin.wait_for_connection': { timeout: command.timeout }, ...scope };
  return [
    ...(awaitsHost(command) ? listItem(yamlLines({ ...connection, ...(command.mayTimeOut && { ignore_errors: true }) })) : []),
    ...(declares ? [directive(declares, declaredNodes)] : command.isPrecaution ? [SKIP] : []),
    ...listItem(withLintException(command, Object.entries(fields).flatMap(fieldLines))),
    ...(isChecked && !command.mayTimeOut ? listItem(yamlLines(reachedCheck(command, isOnce || loop !== undefined))) : []),
  ];
}

/**
 * Tasks that run `rollback` and stop if one of them fails. `isWholePlay`: the other hosts of the batch finish the block, and then the play
 * ends. With `any_errors_fatal` on the block, ansible-core 2.14 would drop them at once, without their rollback.
 */
export function withRescue(tasks: readonly string[], rollback: readonly (readonly [Command, TaskScope])[], isWholePlay = false): string[] {
  if (rollback.length === 0 && !isWholePlay) return [...tasks];
  const undo = rollback.flatMap(([{ declares: _declares, ...command }, scope]) => taskLines(command.unattended ?? command, scope, true));
  const msg = `A task failed${undo.length > 0 ? '. Check that each task of the rollback above has succeeded' : ''}`;
  const fatal = (value: boolean): string[] => (isWholePlay ? [`any_errors_fatal: ${value}`] : []);
  const stop = listItem(['name: Stop', `ansible.builtin.fail: ${yamlFlow({ msg })}`, ...fatal(true)]);
  return listItem([...nested('block', tasks), ...nested('rescue', [...undo, ...stop]), ...fatal(false)]);
}
