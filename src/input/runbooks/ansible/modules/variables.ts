/** Modules that change variables and the inventory. */
import { hasUnknown, replaceUnknown, unknownValue } from '../../../../source/shell.js';
import type { FileSpan } from '../../runbook.js';
import { joinPath, merge } from '../documents.js';
import { render } from '../jinja/evaluate.js';
import { either, isUnknown, isYes, type Mapping, mappingOf, Missing, namesOf, textOf } from '../jinja/values.js';
import { ALTERNATIVE } from '../lookups.js';
import { findFiles } from '../search.js';
import { report, type Run, type TaskScope } from '../state.js';
import type { Task } from '../task.js';
import { type Call, NOTHING, notSimulated, type Outcome } from './call.js';

const allUnknown = (variables: Mapping): Mapping => Object.fromEntries(Object.keys(variables).map((name) => [name, unknownValue(name)]));

/** If it is unknown which file is meant, the variables of all candidates are unknown. */
export function loadVariables(name: string, scope: TaskScope, at: FileSpan): Mapping {
  const { run } = scope.batch;
  const found = findFiles(name, 'vars', scope, at).map((file) => mappingOf(run.documents.read(file)?.value));
  run.unset.lacksFiles ||= found.length === 0;
  if (hasUnknown(name)) return allUnknown(merge(found));
  if (found.length === 0 && !name.includes(ALTERNATIVE))
    report(
      run,
      'warning',
      at,
      `the variables file ${name} is not in the repository`,
      'pass the variables that affect the procedure with --var',
    );
  return found[0] ?? {};
}

export function includeVariables({ args, scope, at, run, target }: Call): Outcome {
  const { file, _raw, dir, name } = args();
  const folder = scope.roles.length > 0 ? joinPath(scope.roles.at(-1)!, 'vars') : scope.batch.folder;
  const loaded =
    dir === undefined ? loadVariables(textOf(file ?? _raw), scope, at) : run.documents.variables(joinPath(folder, textOf(dir)));
  const variables = name === undefined ? loaded : { [textOf(name)]: loaded };
  const { included } = run.host(target.host);
  included.delete(variables);
  included.add(target.assumptions.length > 0 ? allUnknown(variables) : variables);
  return NOTHING;
}

/**
 * A fact that is set under an unknown condition is unknown if it is a Boolean or replaces another value. A list that grows keeps its
 * candidates.
 */
export function setFact({ args, run, environment, target }: Call): Outcome {
  const facts = Object.entries(args()).map(([key, written]) => {
    const name = textOf(render(key, environment));
    // Reading the text also evaluates lazy mappings, while their variables still have their present values.
    const text = textOf(written);
    const value = /^(?:true|false|yes|no)$/i.test(text) ? isYes(text) : written instanceof Missing ? text : written;
    const previous = target.assumptions.length === 0 ? value : environment.variable(name);
    const isCertain = previous instanceof Missing ? typeof value !== 'boolean' : previous === value;
    if (previous instanceof Missing) run.host(target.host).tentative.add(name);
    else if (target.assumptions.length === 0) run.host(target.host).tentative.delete(name);
    return [name, isCertain ? value : either(previous, value, unknownValue(name))];
  });
  return { steps: [], facts: Object.fromEntries(facts) };
}

function joinGroups(call: Call, host: string, groups: readonly string[], variables: Mapping): Outcome {
  const { run, target, at } = call;
  for (const group of groups) if (run.inventory.derivedGroups.delete(group)) run.inventory.group(group).hosts.clear();
  if ([host, ...groups].some(isUnknown)) {
    for (const group of groups) run.unfilledGroups.add(group);
    return notSimulated(call, [host, groups]);
  }
  if (target.assumptions.length > 0)
    report(run, 'info', at, `assuming that every host joins ${groups.join(', ')}`, 'set the variables of the condition with --var');
  for (const group of groups) run.inventory.addHost(group, host, variables);
  run.context.spend(at, run.inventory.hosts.size / 50);
  run.inventory.reconcile();
  return NOTHING;
}

/** A group that no host joins is empty, but its name is no mistake. */
export function declareGroup({ inventory }: Run, { args }: Task): void {
  const name = textOf(mappingOf(args)['key']);
  if (/^[\w-]+$/.test(name) && !inventory.groups.has(name)) inventory.addChild('all', name);
}

export function groupBy(call: Call): Outcome {
  const group = textOf(call.args()['key']).replaceAll(' ', '-');
  if (hasUnknown(group)) {
    const glob = replaceUnknown(group, () => '*');
    const { unknownGroups } = call.run;
    if (!unknownGroups.has(glob)) unknownGroups.set(glob, { hosts: new Set(), names: [] });
    unknownGroups.get(glob)!.hosts.add(call.target.host);
    return NOTHING;
  }
  for (const parent of namesOf(call.args()['parents'])) call.run.inventory.addChild(parent, group);
  return joinGroups(call, call.target.host, [group], {});
}

export function addHost(call: Call): Outcome {
  const { name, host, hostname, groups, group, groupname, ...variables } = call.args();
  return joinGroups(call, textOf(name ?? host ?? hostname), namesOf(groups ?? group ?? groupname ?? 'ungrouped'), variables);
}
