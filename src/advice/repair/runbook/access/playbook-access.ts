/** How the tasks of a playbook reach the cluster: where they run, as whom, and with which context and kubeconfig. */
import { uniqueBy } from '../../../../model/collections.js';
import { shellWord } from '../../../../model/shell-words.js';
import { isRecord, recordOf } from '../../../../model/values.js';
import { openText } from '../../../../source/open.js';
import type { Source } from '../../../../source/source.js';
import { isUnclear, type Unclear } from './calls.js';
import { clientAt } from './clients.js';
import { scriptText } from './script-text.js';

/** The keywords of a task that decide which credentials its command finds. */
export interface Runner {
  readonly delegate_to: string;
  readonly become: boolean;
  readonly become_user?: unknown;
  readonly environment?: unknown;
}

export interface TaskAccess {
  /** The words to write in place of the program. They may contain templates. */
  readonly client: string;
  readonly runner?: Runner;
}

type Task = Readonly<Record<string, unknown>>;

const LISTS = ['pre_tasks', 'tasks', 'post_tasks', 'handlers', 'block', 'rescue', 'always'];
const INHERITED = ['hosts', 'connection', 'delegate_to', 'become', 'become_user', 'environment', 'module_defaults'];
const LOCAL = /^(?:localhost|127\.0\.0\.1)$/;

/** Each task, with the keywords that it inherits from its blocks and its play. */
function tasksIn(items: unknown, outer: Task): Task[] {
  return (Array.isArray(items) ? items : []).filter(isRecord).flatMap((item): Task[] => {
    const own = { ...outer, ...item };
    const inherited = Object.fromEntries(Object.entries(own).filter(([key]) => INHERITED.includes(key)));
    const lists = LISTS.filter((key) => key in item);
    const isPlayWithRoles = 'roles' in item;
    return [...(lists.length === 0 || isPlayWithRoles ? [own] : []), ...lists.flatMap((key) => tasksIn(item[key], inherited))];
  });
}

/** A template is kept as one word of the shell. */
const protectTemplates = (text: string): string =>
  text.replaceAll(/\{\{.*?\}\}/g, (template) => `\uFDE4${Buffer.from(template).toString('hex')}\uFDE3`);
const restoreTemplates = (text: string): string =>
  text.replaceAll(/\uFDE4(\w*)\uFDE3/g, (_, hex: string) => Buffer.from(hex, 'hex').toString());

/** What a task runs, as shell text. A module of kubernetes.core is written as a call of kubectl. */
function commandOf(task: Task): string | undefined {
  const [module, value] = Object.entries(task).find(([key]) => /(?:^|\.)(?:command|shell|raw|local_action|k8s\w*)$/.test(key)) ?? [];
  if (module === undefined) return undefined;
  const args = { ...recordOf(recordOf(task['module_defaults'])[module]), ...recordOf(task['args']), ...recordOf(value) };
  if (module.includes('k8s')) {
    const options = ['kubeconfig', 'context'].flatMap((name) => (typeof args[name] === 'string' ? [`--${name}`, args[name]] : []));
    return ['kubectl', ...options.map((word) => (word.includes('{{') ? protectTemplates(word) : shellWord(word))), 'get'].join(' ');
  }
  const text = typeof value === 'string' ? value : (args['cmd'] ?? (Array.isArray(args['argv']) ? args['argv'].join(' ') : undefined));
  if (typeof text !== 'string') return undefined;
  return protectTemplates(
    text.replace(/^(?:ansible\.builtin\.)?(?:command|shell) /, '').replace(/^\{\{ *(\w*kubectl\w*) *\}\}/, '$&/kubectl'),
  );
}

/** Undefined for a task that runs on the host of its play. */
function runnerOf(task: Task): Runner | undefined {
  const isLocal = 'local_action' in task || task['connection'] === 'local' || LOCAL.test(String(task['hosts']));
  const host = task['delegate_to'] ?? (isLocal ? 'localhost' : undefined);
  if (typeof host !== 'string' || /\b(?:item|inventory_hostname)\b/.test(host)) return undefined;
  const become = /^(?:true|yes)$/i.test(String(task['become']));
  return {
    delegate_to: LOCAL.test(host) ? 'localhost' : host,
    become,
    ...(become && task['become_user'] !== undefined && { become_user: task['become_user'] }),
    ...(task['environment'] !== undefined && { environment: task['environment'] }),
  };
}

const tasksOf = (files: readonly Pick<Source, 'file' | 'text'>[]): Task[] =>
  files.flatMap(({ file, text }) => openText(file, text).documents.flatMap((document) => tasksIn(document, {})));

export interface ShellTask {
  /** Each template is a variable, which `templateOf` turns back. A module has no text, because it needs no program. */
  readonly text: string;
  readonly isRemote: boolean;
  readonly becomes: boolean;
}

const TEMPLATE_VARIABLE = 'template_';

const asVariable = (template: string): string =>
  `\${${TEMPLATE_VARIABLE}${Buffer.from(`{{ ${template.slice(2, -2).trim()} }}`).toString('hex')}}`;

export const templateOf = (variable: string): string | undefined =>
  variable.startsWith(TEMPLATE_VARIABLE) ? Buffer.from(variable.slice(TEMPLATE_VARIABLE.length), 'hex').toString() : undefined;

export const tasksAsShell = (files: readonly Pick<Source, 'file' | 'text'>[]): ShellTask[] =>
  tasksOf(files).map((task) => {
    const isModule = Object.keys(task).some((key) => /(?:^|\.)k8s\w*$/.test(key));
    const text = isModule ? '' : restoreTemplates(commandOf(task) ?? '').replaceAll(/\{\{.*?\}\}/g, asVariable);
    return {
      text,
      isRemote: runnerOf(task)?.delegate_to !== 'localhost',
      becomes: !/^(?:undefined|false|no)$/i.test(String(task['become'])),
    };
  });

export function accessInPlaybook(program: string, sources: readonly Source[]): TaskAccess | Unclear {
  const ways = tasksOf(sources).flatMap((task) => {
    const text = commandOf(task) ?? '';
    const script = scriptText([{ file: '', offset: 0, text }]);
    const client = clientAt(program, script, { file: '', offset: text.length + 1 }, '');
    return client === '' ? [] : { client, runner: runnerOf(task) };
  });
  const delegated = uniqueBy(
    ways.filter(({ runner }) => runner),
    (way) => JSON.stringify(way).replaceAll('=', ' '),
  );
  const [first] = delegated;
  if (!first) return ways.length > 0 ? { unclear: `the playbook runs ${program} only on the hosts of its plays` } : { client: program };
  if (delegated.length > 1) return { unclear: `the tasks that run ${program} differ in their host, user, context or kubeconfig` };
  if (isUnclear(first.client)) return { unclear: restoreTemplates(first.client.unclear) };
  const client = restoreTemplates(first.client).replace(/^(\{\{ *\w*kubectl\w* *\}\})\/kubectl/, '$1');
  return /\$|\bitem\b/.test(client) ? { unclear: `\`${client}\` may mean something else here` } : { client, runner: first.runner! };
}
