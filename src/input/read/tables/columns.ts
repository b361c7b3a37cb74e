import type { Table, TableRow } from '../../../source/kubectl-text.js';

/** The columns that identify each kind (kubernetes `pkg/printers/internalversion/printers.go`). */
const SIGNATURES = [
  ['Node', /^NAME,STATUS,(?:ROLES,)?AGE,VERSION/],
  ['Pod', /^NAME,READY,STATUS,RESTARTS,AGE/],
  ['Deployment', /^NAME,(?:READY|DESIRED,CURRENT),UP-TO-DATE,AVAILABLE,AGE/],
  ['DaemonSet', /^NAME,DESIRED,CURRENT,READY,UP-TO-DATE,AVAILABLE,NODE.SELECTOR/],
  ['StatefulSet', /^NAME,READY,AGE(?:$|,CONTAINERS|,LABELS)/],
  ['PodDisruptionBudget', /^NAME,MIN AVAILABLE,MAX UNAVAILABLE,ALLOWED DISRUPTIONS/],
  ['Service', /^NAME,TYPE,CLUSTER-IP,EXTERNAL-IP,PORT\(S\)/],
] as const;

export type TableKind = (typeof SIGNATURES)[number][0];

export function kindOf({ columns, rows }: Table): TableKind | undefined {
  const header = columns
    .map(({ name }) => name)
    .filter((name) => name !== 'NAMESPACE')
    .join();
  // A signature ends with a whole column.
  const kind = SIGNATURES.find(([, signature]) => signature.test(header) && /^(?:,|$)/.test(header.replace(signature, '')))?.[0];
  // Custom resources have the columns of a StatefulSet too, with a condition under READY.
  return kind === 'StatefulSet' && /^(?:true|false|unknown)$/i.test(rows[0]?.cells.READY ?? '') ? undefined : kind;
}

const AMOUNT = /^(?:\d+%?|N\/A)$/;
const FORMATS: Readonly<Record<string, RegExp>> = {
  NAME: /^\w[\w./-]*$/,
  STATUS: /^\S/,
  AGE: /^[\d<]/,
  READY: /^\d+(?:\/\d+)?$/,
  DESIRED: /^\d+$/,
  VERSION: /^(?:v\d+\.\d+\.\d\S*)?$/,
  NODE: /^\S+$/,
  'MIN AVAILABLE': AMOUNT,
  'MAX UNAVAILABLE': AMOUNT,
};

/** Why a row cannot be read, if it cannot. */
export function rowProblem({ cells }: TableRow): string | undefined {
  if (cells.NAME === undefined) return 'this line does not match the columns of the table: it may be wrapped or truncated';
  const column = Object.keys(cells).find((name) => FORMATS[name]?.test(cells[name]!) === false);
  return column && `the ${column} column of this row is empty or invalid`;
}
