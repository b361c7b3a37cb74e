/** Built-in models of well-known Galaxy roles and playbooks, for projects that do not have them installed. */
import { registered } from '../../../../model/registry.js';
import { findResult } from '../../../../model/collections.js';
import { lazy } from '../../../../model/memoize.js';
import { lookUp } from '../../../../model/values.js';
import type { FileSpan } from '../../runbook.js';
import type { Located } from '../documents.js';
import { render } from '../jinja/evaluate.js';
import { containsUnknown, listOf, type Mapping } from '../jinja/values.js';
import type { Options } from '../options.js';
import type { Role } from '../roles.js';
import { report, type Run, type TaskScope, targetOf } from '../state.js';
import { environmentOf, unknownConditions } from '../variables.js';
import type { PlaybookModel, RoleModel } from './model.js';

const roleModels = lazy(
  (): Readonly<Record<string, RoleModel>> => Object.assign({}, ...registered('platformGalaxy').map(({ roles }) => roles)),
);
/** Starts the folder of a modelled role, which no repository has. */
const FOLDER = '<galaxy>/';

/** Every part of the value is located at the reference to it. */
export const locatedAt = (value: unknown, { file, start, end }: FileSpan): Located => ({
  value,
  pointer: `/${start}`,
  source: { file, text: '', locate: () => ({ start, end }), comments: () => [], raw: () => undefined },
});

function noteModel(run: Run, { origin, omits }: Pick<PlaybookModel, 'origin' | 'omits'>, at: FileSpan): void {
  const message = `this is not installed, and is simulated from a model of ${origin}${omits ? ` without ${omits}` : ''}`;
  report(run, omits ? 'warning' : 'info', at, message, 'install it in the repository to have its own tasks read');
}

export const isModelled = (folder: string): boolean => folder.startsWith(FOLDER);

export const modelledDefaults = (folder: string): Mapping | undefined =>
  isModelled(folder) ? roleModels()[folder.slice(FOLDER.length)]?.defaults : undefined;

/** Undefined if there is no model, or if the variables of a host select tasks that it lacks. */
export function modelledRole(name: string, outer: TaskScope, at: FileSpan): Role | undefined {
  const model = lookUp(roleModels(), name);
  if (!model) return undefined;
  const { run, hosts } = outer.batch;
  const folder = FOLDER + name;
  const scope = { ...outer, roles: [...outer.roles, folder] };
  const isExcluded = (host: string): boolean =>
    unknownConditions([model.unless ?? false], environmentOf(scope, targetOf(host), at)) !== undefined;
  if (hosts.some(isExcluded)) return undefined;
  const order = listOf(render(model.rolling?.hosts, environmentOf(scope, targetOf(hosts[0]!), at)));
  if (containsUnknown(order)) return undefined;
  const rolling = order.map((host) => ({ when: `inventory_hostname == ${JSON.stringify(host)}`, block: model.rolling!.tasks }));
  noteModel(run, model, at);
  return { folder, scope, tasks: [locatedAt([...model.tasks, ...rolling], at)], identity: undefined };
}

const playbookModel = (path: string, options: Options): PlaybookModel | undefined =>
  findResult(registered('platformGalaxy'), ({ playbook }) => playbook?.(path.replace(/\.ya?ml$/, ''), options.all('extra-vars')));

export const isModelledPlaybook = (path: string, options: Options): boolean => playbookModel(path, options) !== undefined;

const playbookModels = new WeakMap<Located['source'], PlaybookModel>();

/** Undefined for a play of the repository. */
export const modelOf = (play: Located): PlaybookModel | undefined => playbookModels.get(play.source);

export function modelledPlaybook(run: Run, path: string, at: FileSpan): Located | undefined {
  const model = playbookModel(path, run.options);
  if (!model) return undefined;
  noteModel(run, model, at);
  const playbook = locatedAt(model.plays, at);
  playbookModels.set(playbook.source, model);
  return playbook;
}
