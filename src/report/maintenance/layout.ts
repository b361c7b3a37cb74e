/** The paragraphs that follow a table, and both as Markdown. */
import { firstOf } from '../../model/list.js';
import type { ClusterAnswer, ClusterNote } from '../../model/maintenance.js';
import { hanging } from '../text/frame.js';
import { inline } from '../text/markdown.js';
import { type Line } from '../text/paint.js';
import { firstClauses } from '../text/phrases.js';
import { type Row, type Table, textOfCell } from '../text/table.js';

const MAX_CELL = 2000;

export const paragraphLines = (texts: readonly string[], columns: number): Line[] => texts.flatMap((text) => hanging('', text, columns, 2));

const markdownRow = (texts: readonly string[]): string => `| ${texts.map((text) => inline(text, MAX_CELL)).join(' | ')} |`;

/** What a terminal shows below a row ends its last cell. */
function cellsOf({ cells, below = [] }: Row): readonly string[] {
  const texts = cells.map(textOfCell);
  return below.length === 0 ? texts : texts.with(-1, `${texts.at(-1)} (${below.join(' ')})`);
}

export const markdownTable = ({ columns, rows }: Table): string =>
  [
    markdownRow(columns.map(({ head = '' }) => head)),
    `|${'---|'.repeat(columns.length)}`,
    ...rows.map((row) => markdownRow(cellsOf(row))),
  ].join('\n');

export const markdownParagraphs = (texts: readonly string[]): string[] => texts.map((text) => inline(text, MAX_CELL));

const NOTES: Readonly<Record<ClusterNote['kind'], (workloads: string, webhook?: string) => string>> = {
  'eviction-webhook': (workloads, webhook) => `Note: webhook ${webhook} sees evictions, and can stop a drain: ${workloads}.`,
  'api-endpoint': (service) => `Note: when an API server stops, some new connections of pods to ${service} may fail.`,
  'unchecked-host-port': (workloads) =>
    `Note: a host port gets requests before its new pod is Ready, unless the load balancer checks the readiness endpoint: ${workloads}.`,
  'unseen-balancer': (workloads) =>
    `Note: requests from outside may fail when a node stops, because no load balancer is known for ${workloads}. Add its configuration, or use waves --leave-balancer and --join-balancer. In a cloud, use waves --prepare.`,
  'stays-in-balancer': (workloads) =>
    `Note: each node stops while a load balancer sends it requests for ${workloads}. waves --prepare takes the node out first.`,
  'open-connections': (workloads) =>
    `Note: no step saves a stream, a busy keep-alive connection, or a request that a stopping pod does not finish. Such requests enter at ${workloads}.`,
  'no-readiness-probe': (workloads) => `Note: without a readinessProbe, requests may fail while a pod starts: ${workloads}.`,
  'no-prestop-sleep': (workloads) => `Note: without a preStop sleep, a few requests fail when a pod stops: ${workloads}.`,
};

export function clusterRemarks({ notes, alreadyBroken, assumed, notChecked, isCollected }: ClusterAnswer, most: number): string[] {
  const advice = isCollected ? '' : ' Run premortem collect.';
  return [
    ...notes.map(({ kind, workloads, webhook }) => NOTES[kind](firstOf(workloads, most), webhook)),
    ...(alreadyBroken.length > 0 ? [`Already broken, whatever you do: ${firstClauses(alreadyBroken, most)}.`] : []),
    ...assumed.map((clause) => `Note: ${clause}.`),
    ...(notChecked.length > 0 ? [`Not checked: ${notChecked.join('; ')}.${advice}`] : []),
  ];
}
