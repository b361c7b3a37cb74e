/**
 * Detects a `kubectl cluster-info dump` that ends early. kubectl prints the nodes, and then for one namespace after another its lists, with
 * the pods last, and the log of each container (kubectl `pkg/cmd/clusterinfo/clusterinfo_dump.go`). The dump does not list the namespaces.
 */
import type { Finding } from '../../model/finding.js';
import { recordOf, textAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import type { Opened } from '../../source/open.js';
import type { Span, SyntaxProblem } from '../../source/source.js';
import { offsets, unusedInput } from './explain/problem.js';

const LAST_MARKER = /==== END logs for container (\S+) of pod \S+\/(\S+) ====$/;

const lastOf = (list: unknown): unknown => (Array.isArray(list) ? list.at(-1) : undefined);
const listsOf = ({ documents }: Opened, kind: string): unknown[] => documents.filter((document) => recordOf(document).kind === kind);
const isDump = ({ documents }: Opened): boolean => documents.length > 1 && recordOf(documents[0]).kind === 'NodeList';

function lastLineOf({ source: { text } }: Opened): Span {
  const end = text.trimEnd().length;
  return { start: text.lastIndexOf('\n', end - 1) + 1, end };
}

/** YAML that is cut off is often valid. kubectl sorts keys, so a list that ends within its `items` has no `kind`. */
export function unfinishedList(opened: Opened): SyntaxProblem[] {
  const last = recordOf(opened.documents.at(-1));
  if (opened.syntax !== 'yaml' || !isDump(opened) || !('items' in last) || last.kind !== undefined) return [];
  return [{ ...identified('the dump ends inside a list of objects: collect it again', 'dump/unfinished-list'), span: lastLineOf(opened) }];
}

/** Whether the text ends with the whole log of a container other than the last one. */
function endsBetweenLogs(opened: Opened, lastPod: unknown): boolean {
  const { start, end } = lastLineOf(opened);
  const [, container, pod] = LAST_MARKER.exec(opened.source.text.slice(start, end)) ?? [];
  if (pod === undefined || lastPod === undefined) return false;
  return pod !== textAt(lastPod, 'metadata.name') || container !== textAt(lastOf(recordOf(recordOf(lastPod).spec).containers), 'name');
}

/** The warning for a dump that is cut off outside its objects. A cut exactly between two namespaces leaves no trace. */
export function cutOffWarning(opened: Opened): Finding | undefined {
  if (!opened.unfinishedLog && !isDump(opened)) return undefined;
  const podLists = listsOf(opened, 'PodList');
  const lastPod = lastOf(recordOf(podLists.at(-1)).items);
  const isInLogs = opened.unfinishedLog !== undefined || endsBetweenLogs(opened, lastPod);
  if (!isInLogs && listsOf(opened, 'EventList').length <= podLists.length) return undefined;
  const { start, end } = opened.unfinishedLog ?? lastLineOf(opened);
  const namespace = /of pod (\S+)\//.exec(opened.source.text.slice(start, end))?.[1] ?? textAt(lastPod, 'metadata.namespace');
  const loss = isInLogs
    ? `in the logs${namespace ? ` of namespace ${namespace}` : ''}: any later namespaces`
    : 'before the pods of a namespace: these pods and any later namespaces';
  const message = identified(`the dump is cut off ${loss} are missing, and their workloads are not checked`, 'dump/cut-off');
  return unusedInput('input/ignored', offsets(opened.source.file, start, end), message, 'the dump ends here', {
    remediation: 'run premortem collect, which needs no logs',
    doubt: {},
  });
}
