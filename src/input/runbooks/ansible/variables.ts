/** Resolves variables in the precedence order of ansible-core's vars/manager.py. */
import { memoize, memoizePerKey } from '../../../model/memoize.js';
import { isList, lookUp } from '../../../model/values.js';
import { baseName } from '../../../source/paths.js';
import { unknownValue } from '../../../source/shell.js';
import { resolveHost } from '../hosts.js';
import type { FileSpan } from '../runbook.js';
import { markVariable } from '../secrets.js';
import { cached, joinPath, merge } from './documents.js';
import { factOf } from './facts.js';
import { asInput, asList, attributeOf, withAttributes } from './inputs.js';
import { isLocalhost, matchHosts } from './inventory.js';
import { type Environment, isTemplate, render } from './jinja/evaluate.js';
import { isMapping, isUnknown, lazyMapping, type Mapping, Missing, namesOf, OpenMapping, textOf, truthOf } from './jinja/values.js';
import { lookup } from './lookups.js';
import { nodeByAlias } from './node-names.js';
import type { Project } from './project.js';
import { clusterLookup } from './queries.js';
import { fileLookup, templateLookup } from './search.js';
import { type Batch, type TaskScope, type Target, targetOf } from './state.js';
import { bindArguments, LOOKUP_SIGNATURES } from './jinja/signatures.js';
import { readsOf } from './environment-variables.js';
import { undefinedIn } from './unset-variables.js';

/** The value of `omit`: an argument that has it is left out. */
export const OMIT = '\uFDD3';
const MAX_HOSTVARS_DEPTH = 5;

export const emptyScope = (batch: Batch): TaskScope => ({
  batch,
  keywords: {},
  conditions: [],
  tags: [],
  environments: [],
  roles: [],
  variables: [],
  parameters: [],
});

/** The variables that the inventory and its variable files give a host, in rising precedence. */
export function inventoryLayers({ inventory, documents }: Project, folder: string, host: string): Mapping[] {
  const groups = inventory.groupsOf(host);
  const fromFiles = (kind: string, names: readonly string[]): Mapping[] =>
    [...inventory.folders, folder].flatMap((parent) => names.map((name) => documents.variables(joinPath(parent, `${kind}/${name}`))));
  return [
    ...groups.map((group) => inventory.groups.get(group)!.variables),
    ...fromFiles('group_vars', ['all']),
    ...fromFiles(
      'group_vars',
      groups.filter((group) => group !== 'all'),
    ),
    inventory.hosts.get(host) ?? {},
    ...fromFiles('host_vars', [host]),
  ];
}

/** Finds the layer that decides the value of a variable. */
type LayerSearch = (name: string) => Mapping | undefined;

const lastDefining = (layers: readonly Mapping[], name: string): Mapping | undefined =>
  layers.findLast((layer) => Object.hasOwn(layer, name));
const searchIn = memoize((layers: readonly Mapping[]): LayerSearch => cached((name) => lastDefining(layers, name)));

const searchesOfRoles = memoizePerKey(
  ({ roleVariables }: Batch['run'], roles: readonly string[]): Record<'defaults' | 'variables', LayerSearch> => {
    const all = roles.map(roleVariables);
    return { defaults: searchIn(all.map((role) => role.defaults)), variables: searchIn(all.map((role) => role.variables)) };
  },
  (roles) => roles.join('\n'),
);

/** All tasks of a role share their list of roles, which belongs to one batch. The public roles of a batch only grow. */
const visibleRoles = memoizePerKey(
  (roles: readonly string[], { run, publicRoles }: Batch) => searchesOfRoles(run, [...publicRoles, ...roles]),
  ({ publicRoles }) => publicRoles.size,
);

/** Searches the layers that facts override, as they are at this moment. */
function lowerLayers({ batch, roles, variables }: TaskScope, host: string): LayerSearch {
  const ofRoles = visibleRoles(roles, batch);
  const ofTasks = [...variables, ...batch.run.host(host).included];
  const ofPlay = [...batch.variables, ...(batch.variableFiles.get(host) ?? [])];
  const inInventory = searchIn(hostLayers(batch, host));
  return (name) =>
    lastDefining(ofTasks, name) ?? ofRoles.variables(name) ?? lastDefining(ofPlay, name) ?? inInventory(name) ?? ofRoles.defaults(name);
}

function hostLayers(batch: Batch, host: string): readonly Mapping[] {
  if (host === '') return [];
  const groups = batch.run.inventory.groupsOf(host);
  if (!batch.inventoryLayers.has(groups)) batch.inventoryLayers.set(groups, inventoryLayers(batch.run, batch.folder, host));
  return batch.inventoryLayers.get(groups)!;
}

/** Those of the host in the inventory and in host_vars, without those of its groups. */
export const hostVariables = ({ inventory, documents }: Project, folder: string, host: string): Mapping =>
  merge([
    inventory.hosts.get(host) ?? {},
    ...[...inventory.folders, folder].map((parent) => documents.variables(joinPath(parent, `host_vars/${host}`))),
  ]);

/** The cluster's name for an Ansible host; the host's own name if it is no node. */
export function nodeOf(batch: Batch, host: string): string {
  const { context } = batch.run;
  if (isLocalhost(host) && context.variables.has('HOSTNAME')) return context.variables.get('HOSTNAME')!;
  const node =
    resolveHost(context.inventory, host) ?? nodeByAlias(context.inventory, host, hostVariables(batch.run, batch.folder, host)) ?? host;
  if (node !== host) context.aliases.set(host, node);
  return node;
}

function fact(name: string, batch: Batch, host: string, { variable }: Environment): unknown {
  if (name === 'ansible_host') return host;
  if (!name.startsWith('ansible_')) return new Missing(name);
  return factOf(name, nodeOf(batch, host), batch.run.context.inventory, variable) ?? unknownValue(name);
}

function specialVariable(name: string, { batch, roles }: TaskScope, host: string): unknown {
  const { inventory, options } = batch.run;
  switch (name) {
    case 'inventory_hostname':
      return host;
    case 'inventory_hostname_short':
      return host.split('.')[0];
    case 'groups':
      return lazyMapping(inventory.groups.keys(), (group) => inventory.membersOf(group));
    case 'group_names':
      return inventory
        .groupsOf(host)
        .filter((group) => group !== 'all')
        .sort();
    case 'ansible_play_hosts':
    case 'ansible_play_hosts_all':
      return batch.playHosts;
    case 'ansible_play_batch':
    case 'play_hosts':
      return batch.hosts;
    case 'ansible_check_mode':
      return options.last('check') !== undefined;
    case 'ansible_run_tags':
      return options.all('tags').length > 0 ? namesOf(options.all('tags')) : ['all'];
    case 'ansible_skip_tags':
      return namesOf(options.all('skip-tags'));
    case 'ansible_limit':
      return options.last('limit') ?? new Missing(name);
    case 'playbook_dir':
      return batch.folder;
    case 'inventory_dir':
      return inventory.folders[0];
    case 'role_path':
      return roles.at(-1);
    case 'role_name':
      return roles.map(baseName).at(-1);
    case 'omit':
      return OMIT;
    default:
      return undefined;
  }
}

/** `--var NAME=TEXT` for a registered result gives its output. Commas separate its lines. */
function withOutput(result: OpenMapping, stdout: string): OpenMapping {
  const output = { stdout, user_input: stdout, stdout_lines: namesOf(stdout), rc: 0, failed: false };
  const results = result.get('results');
  const ofLoop = isList(results) && { results: results.map((inner) => (inner instanceof OpenMapping ? withOutput(inner, stdout) : inner)) };
  return new OpenMapping(result.name, (key) => lookUp({ ...output, ...ofLoop }, key) ?? result.get(key));
}

/** The variables of a host at this moment. Values are cached, so each task needs its own. */
export function environmentOf(scope: TaskScope, { host, loopVariables }: Target, at: FileSpan, depth = 0): Environment {
  const { batch } = scope;
  const { run } = batch;
  const values = new Map(Object.entries(loopVariables));
  let searchLower: LayerSearch | undefined;
  const variablesOf = (other: string): unknown => {
    if (depth >= MAX_HOSTVARS_DEPTH) return unknownValue('hostvars');
    const outsidePlay = emptyScope({ ...batch, variables: [], variableFiles: new Map(), publicRoles: new Set() });
    return new OpenMapping('hostvars', environmentOf(outsidePlay, targetOf(other), at, depth + 1).variable);
  };
  const inherited = (name: string): unknown => {
    const { variables, environment: assumed } = run.context;
    if (!variables.has(name)) readsOf(environment).names.push(name);
    return variables.get(name) ?? assumed?.values.get(name) ?? new Missing(name);
  };
  const factValue = (name: string): unknown => {
    const { names = [], templates = [] } = run.factSources.get(name) ?? {};
    readsOf(environment).names.push(...names);
    readsOf(environment).templates.push(...templates);
    return run.host(host).facts.get(name);
  };
  const resolve = (name: string): unknown => {
    if (name === 'hostvars') return lazyMapping([...run.inventory.hosts.keys(), 'localhost'], variablesOf);
    if (name === 'vars') return new OpenMapping(name, environment.variable);
    if (name === 'ansible_facts') return new OpenMapping(name, (key) => environment.variable(`ansible_${key}`));
    const special = specialVariable(name, scope, host);
    if (special !== undefined) return special;
    const lower = (): Mapping | undefined => (searchLower ??= lowerLayers(scope, host))(name);
    const override = lastDefining([...scope.parameters, run.extraVariables], name);
    if (override?.[name] instanceof OpenMapping) {
      const written = lower()?.[name];
      if (isMapping(written)) return withAttributes(render(written, environment), override[name]);
    }
    const { facts } = run.host(host);
    if (!override && facts.has(name)) return factValue(name);
    const given = run.context.variables.get(name);
    const registered = facts.get(name);
    if (given !== undefined && registered instanceof OpenMapping && registered.name === name)
      return withOutput(registered, textOf(render(given, environment)));
    if (given !== undefined && override?.[name] === given && isList(lower()?.[name])) return namesOf(given);
    const layer = override ?? lower();
    if (!layer) {
      const gathered = fact(name, batch, host, environment);
      if (gathered instanceof Missing) undefinedIn(environment).add(name);
      return gathered;
    }
    const { names, templates } = readsOf(environment);
    const { length } = names;
    const value = render(layer[name], environment);
    if (names.length > length) templates.push(textOf(layer[name]));
    markVariable(run.context, name, value, typeof layer[name] === 'string' ? layer[name] : '');
    return value;
  };
  const environment: Environment = {
    templates: run.templates,
    spend: (operations) => run.context.spend(at, operations),
    variable(name) {
      // A variable that refers to itself finds the unknown value.
      if (!values.has(name)) values.set(name, unknownValue(name)).set(name, asInput(run, name, resolve(name)));
      return values.get(name);
    },
    asList: (value) => asList(run, value),
    attribute: (path, value) => attributeOf(run, path, value),
    lookup(plugin, written, options = {}) {
      if (!bindArguments(LOOKUP_SIGNATURES, plugin, written, options)?.args.every((term) => term !== undefined)) return undefined;
      const orDefault = (value: unknown): unknown => (value instanceof Missing && 'default' in options ? options['default'] : value);
      // Ansible renders the terms of a lookup once more.
      const terms = written.map((term) =>
        typeof term === 'string' && plugin !== 'list' && plugin !== 'items' ? render(term, environment) : term,
      );
      if (plugin === 'env') return terms.map(textOf).map(inherited).map(orDefault);
      if (terms.some(isUnknown) && !['list', 'items', 'first_found'].includes(plugin)) return undefined;
      if (plugin === 'file' || plugin === 'fileglob') return fileLookup(plugin, terms.map(textOf), scope, at);
      if (plugin === 'template') return templateLookup(terms.map(textOf), scope, at, environment);
      if (['pipe', 'lines', 'k8s'].includes(plugin)) return clusterLookup(run, plugin, terms, options, at);
      if (plugin === 'vars') return terms.map(textOf).map(environment.variable).map(orDefault);
      return plugin === 'inventory_hostnames' ? matchHosts(run.inventory, terms, at).hosts : lookup(plugin, terms);
    },
  };
  return environment;
}

/** In a condition, unlike in a template, Jinja's escapes apply. */
const asTemplate = (condition: string): string => `{{ ${condition.replaceAll('\\\\', '\\')} }}`;

/** The conditions whose value is unknown; undefined if any condition is false. */
export function unknownConditions(conditions: readonly unknown[], environment: Environment): string[] | undefined {
  const unknown: string[] = [];
  for (const condition of conditions) {
    const expression = typeof condition === 'string' && isTemplate(condition) ? render(condition, environment) : condition;
    const truth = truthOf(
      typeof expression === 'string' && !isUnknown(expression) ? render(asTemplate(expression), environment) : expression,
    );
    if (truth === false) return undefined;
    if (truth === undefined) unknown.push(textOf(condition).trim().replaceAll(/\s+/g, ' '));
  }
  return unknown;
}
