import { recordOf, stringOf } from '../../model/values.js';
import { ListParser } from '../../collect/list-parser.js';
import { candidatesOf } from '../../collect/references.js';
import { isGraphSource, NAME_SOURCES } from '../../read/kubectl/snapshot-sources.js';
import { CONFIG_MAPS, type Resource } from '../../collect/resources.js';
import { type Item, itemOf, type Source } from '../../collect/snapshot.js';
import { trimObject } from '../../collect/trim.js';
import { qualifiedKind } from '../../model/resource.js';
import { groupOf } from '../../read/kubectl/objects.js';
import { CommandError } from '../command.js';
import { type Failure, type Kubectl, outputOf } from './kubectl.js';

/** A request failed, and may succeed later. */
export class CollectionError extends CommandError {}

const cannotCollect = (name: string, why: string): CommandError =>
  new CollectionError(`cannot collect ${name}: ${why}`, 'nothing was written');

/** Runs a parser. Its own message is not shown, because it quotes the text, which may hold credentials. */
function parsing<T>(name: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw error instanceof SyntaxError ? cannotCollect(name, 'kubectl printed incomplete or invalid JSON') : error;
  }
}

/**
 * Missing permissions and missing optional types are recorded. Any other failure ends the command, unless only the graph uses the source.
 */
function unavailable(name: string, { status, message }: Failure, optional: boolean): Source {
  if (status === 'forbidden' || (status === 'not-served' && optional) || isGraphSource(name)) return { name, status, items: [] };
  throw cannotCollect(name, message);
}

/** The API server's version. Throws a CommandError if the cluster cannot be reached. */
export async function getServerVersion(kubectl: Kubectl): Promise<string> {
  const name = 'the server version';
  const output = await outputOf(kubectl, ['version', '-o', 'json']);
  if (typeof output !== 'string') throw cannotCollect(name, output.message);
  const { serverVersion } = parsing(name, () => recordOf(JSON.parse(output)));
  const version = stringOf(recordOf(serverVersion).gitVersion);
  if (version === '') throw cannotCollect(name, 'kubectl did not print it');
  return version;
}

/** Lists a resource in all namespaces, trimming each object as it arrives. */
export async function listResource(kubectl: Kubectl, resource: Resource, flags = ['--show-managed-fields']): Promise<Source> {
  const { name } = resource;
  const parser = new ListParser();
  const items: Item[] = [];
  let listed = 0;
  const failure = await kubectl(['get', name, '--all-namespaces', '-o', 'json', ...flags], (chunk) => {
    for (const object of parsing(name, () => parser.write(chunk))) {
      const trimmed = trimObject(object, resource);
      if (trimmed) items.push(itemOf(trimmed, candidatesOf(object, resource.kind)));
      listed++;
    }
  });
  // A kubectl that predates the flag always prints managed fields.
  if (flags.length > 0 && failure?.message.includes('unknown flag')) return listResource(kubectl, resource, []);
  if (failure) return unavailable(name, failure, resource.optional === true);
  parsing(name, () => parser.end());
  return { name, status: listed === 0 ? 'empty' : 'collected', items };
}

/** Lists several resources with one kubectl process. Undefined if that fails, because the error does not say which lists are complete. */
export async function listTogether(kubectl: Kubectl, resources: readonly Resource[]): Promise<Source[] | undefined> {
  const names = resources.map(({ name }) => name).join();
  const parser = new ListParser();
  const lists = new Map(resources.map((resource) => [qualifiedKind(resource), { resource, items: [] as Item[], listed: 0 }]));
  let isAttributed = lists.size === resources.length;
  const failure = await kubectl(['get', names, '--all-namespaces', '-o', 'json', '--show-managed-fields'], (chunk) => {
    for (const object of parsing(names, () => parser.write(chunk))) {
      const list = lists.get(qualifiedKind({ group: groupOf(stringOf(object.apiVersion)), kind: stringOf(object.kind) }));
      isAttributed &&= list !== undefined;
      if (!list) continue;
      const trimmed = trimObject(object, list.resource);
      if (trimmed) list.items.push(itemOf(trimmed, candidatesOf(object, list.resource.kind)));
      list.listed++;
    }
  });
  if (failure || !isAttributed) return undefined;
  parsing(names, () => parser.end());
  return [...lists.values()].map(({ resource, items, listed }) => ({
    name: resource.name,
    status: listed === 0 ? 'empty' : 'collected',
    items,
  }));
}

/** Gets one ConfigMap; `empty` if it does not exist. */
export async function getConfigMap(kubectl: Kubectl, namespace: string, configMap: string): Promise<Source> {
  const name = `configmaps/${namespace}/${configMap}`;
  const output = await outputOf(kubectl, ['get', 'configmaps', configMap, '-n', namespace, '--ignore-not-found', '-o', 'json']);
  if (typeof output !== 'string') return unavailable(name, output, false);
  if (output.trim() === '') return { name, status: 'empty', items: [] };
  const object = parsing(name, () => recordOf(JSON.parse(output)));
  return { name, status: 'collected', items: [itemOf(trimObject(object, CONFIG_MAPS)!, candidatesOf(object, CONFIG_MAPS.kind))] };
}

/** Lists names from kubectl's table, for which the API server sends metadata and no data. */
export async function listNames(kubectl: Kubectl, kind: keyof typeof NAME_SOURCES): Promise<Source & { readonly names: string[] }> {
  const name = NAME_SOURCES[kind];
  const output = await outputOf(kubectl, ['get', `${kind.toLowerCase()}s`, '--all-namespaces', '--no-headers']);
  if (typeof output !== 'string') return { name, status: output.status === 'forbidden' ? 'forbidden' : 'failed', items: [], names: [] };
  const rows = output.split('\n').flatMap((row) => (row.trim() === '' ? [] : [/^([a-z\d-]+) +([a-z\d.-]+) /.exec(row)]));
  if (rows.includes(null)) return { name, status: 'failed', items: [], names: [] };
  return { name, status: rows.length === 0 ? 'empty' : 'collected', items: [], names: rows.map((row) => `${row![1]}/${row![2]}`).sort() };
}
