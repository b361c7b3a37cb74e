/** Built-in models of well-known Galaxy roles and playbooks, for projects that do not have them installed. */
import { baseName } from '../../../source/paths.js';
import type { FileSpan } from '../../runbook.js';
import type { Located } from '../documents.js';
import { render } from '../jinja/evaluate.js';
import { containsUnknown, listOf, type Mapping, own } from '../jinja/values.js';
import type { Role } from '../roles.js';
import { report, type Run, type Scope, targetOf } from '../state.js';
import { environmentOf, unknownConditions } from '../variables.js';
import { K3S_PLAYBOOKS, K3S_ROLES } from '../../../platforms/k3s/galaxy.js';
import { KUBESPRAY_CHECKS, KUBESPRAY_REMOVE, KUBESPRAY_UPGRADE } from '../../../platforms/kubespray/galaxy.js';
import { LABLABS_RKE2 } from '../../../platforms/rke2/galaxy.js';
import type { PlaybookModel, RoleModel } from './model.js';
import { XANMANNING_K3S } from '../../../platforms/k3s/xanmanning.js';

const ROLES: Readonly<Record<string, RoleModel>> = { ...K3S_ROLES, 'xanmanning.k3s': XANMANNING_K3S, 'lablabs.rke2': LABLABS_RKE2 };
/** Starts the folder of a modelled role, which no repository has. */
const FOLDER = '<galaxy>/';

/** Every part of the value is located at the reference to it. */
const locatedAt = (value: unknown, { file, start, end }: FileSpan): Located => ({
  value,
  pointer: `/${start}`,
  source: { file, text: '', locate: () => ({ start, end }), comments: () => [], raw: () => undefined },
});

function noteModel(run: Run, { origin, omits }: Pick<PlaybookModel, 'origin' | 'omits'>, at: FileSpan): void {
  const message = `this is not installed, and is simulated from a model of ${origin}${omits ? ` without ${omits}` : ''}`;
  report(run, omits ? 'warning' : 'info', at, message, 'install it in the repository to have its own tasks read');
}

export const modelledDefaults = (folder: string): Mapping | undefined =>
  folder.startsWith(FOLDER) ? ROLES[folder.slice(FOLDER.length)]?.defaults : undefined;

/** Undefined if there is no model, or if the variables of a host select tasks that it lacks. */
export function modelledRole(name: string, outer: Scope, at: FileSpan): Role | undefined {
  const model = own(ROLES, name);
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

/** By its name in a collection, or by its path in a submodule. */
function playbookModel(path: string): PlaybookModel | undefined {
  const name = path.replace(/\.ya?ml$/, '');
  const [, kubespray] = /(?:^|\/)(?:kubernetes_sigs\.kubespray\.|kubespray[\w.-]*\/(?:playbooks\/)?)([\w-]+)$/.exec(name) ?? [];
  if (/^upgrade[-_]cluster$/.test(kubespray ?? '')) return KUBESPRAY_UPGRADE;
  if (/^remove[-_]node$/.test(kubespray ?? '')) return KUBESPRAY_REMOVE;
  if (/^(?:boilerplate|ansible_version|(?:internal_)?facts)$/.test(kubespray ?? '')) return KUBESPRAY_CHECKS;
  return own(K3S_PLAYBOOKS, baseName(name.replace(/k3s-ansible\/playbooks?\//, 'k3s.orchestration.')));
}

export const isModelledPlaybook = (path: string): boolean => playbookModel(path) !== undefined;

export function modelledPlaybook(run: Run, path: string, at: FileSpan): Located | undefined {
  const model = playbookModel(path);
  if (model) noteModel(run, model, at);
  return model && locatedAt(model.plays, at);
}
