/** The steps of a playbook in their written order, with its roles and included files. */
import { dirname, join } from 'node:path';
import { parseYaml } from '../../../src/source/yaml/parse.js';
import type { Source } from '../../../src/source/source.js';
import { effectsOfScript } from './effects.js';
import { type Edit, type Effect, lineStart, type Part, type Read, type Step } from './steps.js';

/** A play, a role or a task, with the names of modules shortened. */
interface Item {
  readonly value;
  readonly source: Source;
  readonly pointer: string;
}

interface Context {
  readonly path: readonly Part[];
  /** Where included files are looked for, after the folder of the including file. */
  readonly folders: readonly string[];
  readonly playbookFolder: string;
  /** An enclosing part ignores or rescues a failure. */
  readonly isCaught?: boolean;
  readonly parallel?: Edit;
}

const FILLER = 'ansible.builtin.meta: noop';
const MAX_DEPTH = 20;
const LOOP = /^(?:loop|with_\w+)$/;

const has = (value: object, key: RegExp) => Object.keys(value).some((name) => key.test(name));

function itemsAt(source: Source, pointer: string, list: unknown): Item[] {
  if (!Array.isArray(list)) return [];
  const shortened = (value) => Object.fromEntries(Object.entries(value ?? {}).map(([key, one]) => [key.split('.').at(-1), one]));
  return list.map((one, index) => ({
    source,
    pointer: `${pointer}/${index}`,
    value: typeof one === 'string' ? { role: one } : shortened(one),
  }));
}

const section = ({ source, pointer, value }: Item, key: string) => itemsAt(source, `${pointer}/${key}`, value[key]);

function partOf({ source, pointer }: Item, sequence: object): Part {
  const { start, end } = source.locate(pointer);
  return { file: source.file, start, end, text: source.text.slice(start, end), sequence };
}

function scriptOf(task: Item['value']): string {
  const given = task.shell ?? task.command ?? task.raw ?? task.local_action ?? '';
  const script = typeof given === 'string' ? given : (given.cmd ?? given.argv?.join?.(' ') ?? '');
  return String(script).replaceAll(/\{\{(.*?)\}\}/gs, (_, expression) => (/kubectl/.test(expression) ? 'kubectl' : 'value'));
}

function effectsOfTask(task: Item['value']): Effect[] {
  const given = (...modules: string[]) => modules.map((name) => JSON.stringify(task[name]) ?? '').join('');
  const service = given('service', 'systemd', 'systemd_service');
  const isRestart = /restarted|stopped/.test(service);
  const shown: Partial<Record<Effect, boolean>> = {
    drain: 'k8s_drain' in task && (task.k8s_drain?.state ?? 'drain') === 'drain',
    uncordon: task.k8s_drain?.state === 'uncordon',
    work:
      'reboot' in task ||
      (isRestart && /kubelet|containerd|crio|docker|k3s|rke2/.test(service)) ||
      /kubelet|upgrade\W+(?:dist|full|yes|true|safe)|"\*"/.test(given('apt', 'dnf', 'yum', 'package')),
    outage: isRestart && /kubelet/.test(service),
    // The reboot module waits for the host.
    wait: has(task, /^(?:wait_for|wait_for_connection|until|pause|reboot)$/) || /wait/.test(given('k8s_info')),
    pods: /Pod/.test(given('k8s_info')),
    prompt: /prompt/.test(given('pause')),
    message: has(task, /^(?:debug|set_fact|meta|dpkg_selections)$/),
    unread: 'script' in task || /unschedulable/.test(given('k8s', 'k8s_json_patch')),
  };
  return [...(Object.keys(shown) as Effect[]).filter((effect) => shown[effect]), ...effectsOfScript(scriptOf(task))];
}

/** The removal of `serial`, if the play names a group and nothing else limits it. */
function withoutSerial(play: Item): Edit | undefined {
  const { source, pointer, value } = play;
  if (!/^\d$|^\{\{.*default\(\W?1\W?\)/.test(String(value.serial)) || has(value, /^(?:throttle|strategy)$/)) return undefined;
  if (/\[-?\d+\]|localhost|first|primary|^\{\{(?!.*default)/.test(String(value.hosts))) return undefined;
  const { start } = source.locate(`${pointer}/serial`, true);
  return { file: source.file, start, end: source.locate(`${pointer}/serial`).end, text: '' };
}

export function ansibleSteps(entry: string, read: Read): Step[] {
  const steps: Step[] = [];

  function open(candidates: readonly string[]): Item[] | undefined {
    const file = candidates.find((name) => read(name) !== undefined);
    if (file === undefined) return undefined;
    const { source, documents } = parseYaml(file, read(file)!);
    return itemsAt(source, '/0', documents[0]);
  }

  function readFile(candidates: readonly string[], context: Context): void {
    const tasks = context.path.length < MAX_DEPTH ? open(candidates) : undefined;
    if (tasks) readTasks(tasks, {}, context);
    else steps.push({ effects: ['unread'], path: context.path });
  }

  function readRole(name: string, from: string, context: Context): void {
    const roots = ['roles', '.', '../roles', '../../roles'].map((folder) => join(context.playbookFolder, folder, name));
    const filesOf = (root: string, folder: string, base: string) => ['', '.yml', '.yaml'].map((end) => join(root, folder, base + end));
    const root = roots.find((one) => filesOf(one, 'tasks', from).some((file) => read(file) !== undefined)) ?? roots[0];
    readFile(filesOf(root, 'tasks', from), { ...context, folders: [join(root, 'tasks'), ...context.folders] });
    readHandlers(open(filesOf(root, 'handlers', 'main')) ?? [], context);
  }

  /** The text does not show when a handler runs, so one that uncordons or waits may do so anywhere. */
  function readHandlers(handlers: readonly Item[], { path }: Context): void {
    const matters = handlers.some(({ value }) => effectsOfTask(value).some((effect) => effect === 'uncordon' || effect === 'wait'));
    if (matters) steps.push({ effects: ['unread'], path });
  }

  function readAction(task: Item, { path, isCaught, parallel }: Context): void {
    const { value, source } = task;
    const { file, start, end, text } = path.at(-1)!;
    const indent = ' '.repeat(start - lineStart(source.text, start));
    const mentions = (within: string) => within.split(new RegExp(`\\b${RegExp.escape(String(value.register))}\\b`)).length;
    const isResultUsed = 'register' in value && mentions(source.text) > mentions(text);
    const isEditable = !isResultUsed && !text.startsWith('{');
    const stops = !isCaught && !('failed_when' in value) && !/[|;]|[^\\]\n\s*\S/.test(scriptOf(value));
    steps.push({
      effects: effectsOfTask(value),
      path,
      parallel,
      sets: [...(value.register ? [value.register] : []), ...Object.keys(value.set_fact ?? {})],
      ...(isEditable && { removal: [{ file, start, end, text: FILLER }] }),
      ...(isEditable && stops && { ignoring: { file, start: end, end, text: `\n${indent}ignore_errors: true` } }),
    });
  }

  function readTasks(tasks: readonly Item[], sequence: object, outer: Context): void {
    for (const task of tasks) {
      const { value, source } = task;
      const isLoop = has(value, LOOP);
      const context = {
        ...outer,
        path: [...outer.path, { ...partOf(task, sequence), isLoop, ...(!value.role && { filler: FILLER }) }],
        isCaught: outer.isCaught || has(value, /^(?:ignore_errors|rescue)$/),
        parallel: isLoop || has(value, /^(?:throttle|run_once)$/) ? undefined : outer.parallel,
      };
      const included = value.include_tasks ?? value.import_tasks ?? value.include;
      const role = value.include_role ?? value.import_role ?? (value.role && { name: value.role });
      if (value.block) {
        readTasks([...section(task, 'block'), ...section(task, 'always')], {}, context);
        readTasks(section(task, 'rescue'), {}, context);
      } else if (included) {
        const folders = [dirname(source.file), ...context.folders];
        const name = String(included.file ?? included);
        readFile(
          folders.map((folder) => join(folder, name)),
          context,
        );
      } else if (role) readRole(String(role.name), String(role.tasks_from ?? 'main'), context);
      else readAction(task, context);
    }
  }

  function readPlaybook(file: string, outer: readonly Part[]): void {
    const plays = outer.length < MAX_DEPTH ? open([file]) : undefined;
    if (!plays) steps.push({ effects: ['unread'], path: outer });
    for (const play of plays ?? []) {
      const parallel = withoutSerial(play);
      const path = [...outer, { ...partOf(play, plays!), isLoop: parallel !== undefined }];
      if (play.value.import_playbook) readPlaybook(join(dirname(file), play.value.import_playbook), path);
      if (!play.value.hosts) continue;
      const context = { path, folders: [dirname(file)], playbookFolder: dirname(file), isCaught: 'ignore_errors' in play.value, parallel };
      const roles = section(play, 'roles').map((role) => ({ ...role, value: { role: role.value.name, ...role.value } }));
      readTasks([...section(play, 'pre_tasks'), ...roles, ...section(play, 'tasks'), ...section(play, 'post_tasks')], {}, context);
      readHandlers(section(play, 'handlers'), context);
    }
  }

  readPlaybook(entry, []);
  return steps;
}
