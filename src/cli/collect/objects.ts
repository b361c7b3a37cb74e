import { withEditRecord } from '../../gitops/edits/edit-record.js';
import { DEFINITIONS } from '../../input/collect/health.js';
import { currentReleases, RELEASE_SECRETS, type Revision, revisionOf } from '../../input/collect/helm-releases.js';
import { HELM_SOURCE, type HelmRelease } from '../../input/read/kubectl/helm-releases.js';
import { maskedMessage } from '../../input/read/kubectl/allow-lists/messages.js';
import { type Json, recordOf, stringOf } from '../../model/values.js';
import { ListParser } from '../../input/collect/list-parser.js';
import { candidatesOf } from '../../input/collect/references.js';
import { isGraphSource, NAME_SOURCES } from '../../input/read/kubectl/snapshot-sources.js';
import { configMaps, type Resource } from '../../input/collect/resources.js';
import { type Item, itemOf, type Source } from '../../input/collect/snapshot.js';
import { keptPartOf, trimObject } from '../../input/collect/trim.js';
import { qualifiedKind } from '../../model/resource.js';
import { groupOf } from '../../input/read/kubectl/objects.js';
import { CommandError } from '../../model/command-error.js';
import { manifestOf } from './helm-secret.js';
import { type Failure, type Kubectl, mapConcurrently, outputOf } from './kubectl.js';

/** A request failed, and may succeed later. */
export class CollectionError extends CommandError {}

const cannotCollect = (name: string, why: string): CommandError =>
  new CollectionError(`cannot collect ${name}: ${why}`, 'nothing was written');

/** How much of the start of an output is kept for an error. */
const HEAD = 1000;

/** Runs a parser. Only the text before the JSON is quoted: the rest, which the parser's own message quotes, may hold credentials. */
function parsing<T>(name: string, output: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const text = maskedMessage(output.slice(0, HEAD).split('{')[0]!);
    const printed =
      output.trim() === '' ? 'nothing' : text === '' ? 'incomplete or invalid JSON' : `text that is not JSON: ${JSON.stringify(text)}`;
    throw cannotCollect(name, `kubectl printed ${printed}`);
  }
}

/**
 * Missing permissions and missing optional types are recorded. Any other failure ends the command, unless only the graph or the gate uses
 * the source.
 */
function unavailable(
  { name, optional, isForGate }: Pick<Resource, 'name' | 'optional' | 'isForGate'>,
  { status, message }: Failure,
): Source {
  if (status === 'forbidden' || (status === 'not-served' && optional) || isForGate || isGraphSource(name))
    return { name, status, items: [], isForGate, error: message };
  throw cannotCollect(name, message);
}

/** The API server's version. Throws a CommandError if the cluster cannot be reached. */
export async function getServerVersion(kubectl: Kubectl): Promise<string> {
  const name = 'the server version';
  const output = await outputOf(kubectl, ['version', '-o', 'json']);
  if (typeof output !== 'string') throw cannotCollect(name, output.message);
  const { serverVersion } = parsing(name, output, () => recordOf(JSON.parse(output)));
  const version = stringOf(recordOf(serverVersion).gitVersion);
  if (version === '') throw cannotCollect(name, 'kubectl did not print it');
  return version;
}

/** Turns an object as the API gives it into what is kept, if anything. */
export type Keep = (object: Json, resource: Resource) => Item | undefined;

export const keepAsText: Keep = (object, resource) => {
  const kept = keptPartOf(object, resource);
  if (!kept || kept.isForGate) return kept && { ...itemOf(kept.content, []), isForGate: true };
  return { ...itemOf(withEditRecord(kept.content, object), candidatesOf(object, resource.kind)), isForGate: false };
};

/** Lists resources in all namespaces with one kubectl process, trimming each object as it arrives. A failure does not say which is complete. */
async function request(
  kubectl: Kubectl,
  resources: readonly Resource[],
  keep: Keep,
  flags = ['--show-managed-fields'],
): Promise<Source[] | Failure> {
  const names = resources.map(({ name }) => name).join();
  const parser = new ListParser();
  const lists = resources.map((resource) => ({ resource, items: [] as Item[], listed: 0 }));
  const byKind = new Map(lists.map((list) => [qualifiedKind(list.resource), list]));
  const selector = resources.flatMap(({ fieldSelector, labelSelector }) => [
    ...(fieldSelector ? ['--field-selector', fieldSelector] : []),
    ...(labelSelector ? ['--selector', labelSelector] : []),
  ]);
  let [head, isAttributed] = ['', byKind.size === lists.length];
  const failure = await kubectl(['get', names, '--all-namespaces', '-o', 'json', ...selector, ...flags], (chunk) => {
    if (head.length < HEAD) head += chunk.slice(0, HEAD);
    for (const object of parsing(names, head, () => parser.write(chunk))) {
      const list =
        lists.length === 1
          ? lists[0]
          : byKind.get(qualifiedKind({ group: groupOf(stringOf(object.apiVersion)), kind: stringOf(object.kind) }));
      isAttributed &&= list !== undefined;
      if (!list) continue;
      const item = keep(object, list.resource);
      if (item) list.items.push(item);
      list.listed++;
    }
  });
  // A kubectl that predates the flag always prints managed fields.
  if (flags.length > 0 && failure?.message.includes('unknown flag')) return request(kubectl, resources, keep, []);
  // kubectl goes on after a list that is forbidden, and prints the others.
  const forbidden =
    lists.length > 1 && failure?.forbidden?.every((name) => resources.some((one) => one.name === name)) ? failure.forbidden : [];
  if (failure && forbidden.length === 0) return failure;
  if (!isAttributed) return { status: 'failed', message: 'kubectl printed objects of other kinds' };
  if (forbidden.length < lists.length) parsing(names, head, () => parser.end());
  return lists.map(({ resource: { name, isForGate }, items, listed }) => {
    const status = forbidden.includes(name) ? 'forbidden' : listed === 0 ? 'empty' : 'collected';
    return { name, status, items, isForGate };
  });
}

export async function listResource(kubectl: Kubectl, resource: Resource, keep = keepAsText): Promise<Source> {
  const result = await request(kubectl, [resource], keep);
  return Array.isArray(result) ? result[0]! : unavailable(resource, result);
}

/**
 * Lists the APIServices. The API server registers one named `VERSION.GROUP` for each group that it serves, its own and custom ones included.
 * No group counts as absent unless the list has `apps`.
 */
export async function listServedGroups(
  kubectl: Kubectl,
  services: Resource,
): Promise<{ readonly source: Source; readonly isAbsent: (resource: Resource) => boolean }> {
  const groups = new Set<string>();
  const source = await listResource(kubectl, services, (object, resource) => {
    groups.add(stringOf(recordOf(object.metadata).name).replace(/^[^.]*\./, ''));
    return keepAsText(object, resource);
  });
  const isWhole = source.status === 'collected' && groups.has('apps');
  return { source, isAbsent: ({ group }) => isWhole && group !== '' && !groups.has(group) };
}

export const notServed = (resource: Resource): Source =>
  unavailable(resource, { status: 'not-served', message: `the server has no API group ${resource.group}` });

/** So many errors fit in what is kept of kubectl's standard error. */
const MOST_TOGETHER = 64;

/** Starting kubectl costs more than a small list, so many share one process. If that fails, each is listed alone. */
export async function listTogether(kubectl: Kubectl, resources: readonly Resource[], keep = keepAsText): Promise<Source[]> {
  const plain = resources.filter(({ fieldSelector }) => !fieldSelector);
  const batches = [
    ...Map.groupBy(plain, (resource) => Math.floor(plain.indexOf(resource) / MOST_TOGETHER)).values(),
    ...resources.flatMap((resource) => (resource.fieldSelector ? [[resource]] : [])),
  ];
  const results = await mapConcurrently(batches, async (batch) => {
    const result = batch.length > 1 ? await request(kubectl, batch, keep) : undefined;
    return Array.isArray(result) ? result : mapConcurrently(batch, (resource) => listResource(kubectl, resource, keep));
  });
  return results.flat();
}

/** Gets one ConfigMap; `empty` if it does not exist. */
export async function getConfigMap(kubectl: Kubectl, namespace: string, configMap: string): Promise<Source> {
  const name = `configmaps/${namespace}/${configMap}`;
  const output = await outputOf(kubectl, ['get', 'configmaps', configMap, '-n', namespace, '--ignore-not-found', '-o', 'json']);
  if (typeof output !== 'string') return unavailable({ name }, output);
  if (output.trim() === '') return { name, status: 'empty', items: [] };
  const object = parsing(name, output, () => recordOf(JSON.parse(output)));
  const kept = withEditRecord(trimObject(object, configMaps())!, object);
  return { name, status: 'collected', items: [itemOf(kept, candidatesOf(object, configMaps().kind))] };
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

/** Each Secret is reduced as it arrives. `releases` is absent if they could not be listed. */
export async function listHelmReleases(kubectl: Kubectl): Promise<Source & { readonly releases?: HelmRelease[] }> {
  const revisions: Revision[] = [];
  const result = await request(kubectl, [RELEASE_SECRETS], (secret) => void revisions.push(revisionOf(secret, manifestOf(secret))), []);
  if (!Array.isArray(result)) return { name: HELM_SOURCE, status: result.status === 'forbidden' ? 'forbidden' : 'failed', items: [] };
  return { name: HELM_SOURCE, status: result[0]!.status, items: [], releases: currentReleases(revisions) };
}

/** The names of the CustomResourceDefinitions, without downloading their schemas. Undefined if they cannot be listed. */
export async function listDefinitionNames(kubectl: Kubectl): Promise<string[] | undefined> {
  const output = await outputOf(kubectl, ['get', DEFINITIONS, '--no-headers']);
  const names = typeof output === 'string' ? output.split('\n').flatMap((row) => row.split(' ')[0] || []) : undefined;
  return names?.every((name) => /^[a-z\d-]+\.[a-z\d.-]+$/.test(name)) ? names : undefined;
}
