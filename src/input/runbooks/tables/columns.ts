/** Recognizes the columns of a step table by their titles. */
import type { Excerpt } from '../markdown/session.js';
import type { FileSpan } from '../runbook.js';

export interface Cell extends Excerpt {
  /** Its text in the file, with markup and escapes. */
  readonly written?: string;
}

export interface Row {
  readonly at: FileSpan;
  readonly cells: readonly Cell[];
  /** It is hidden in a workbook, or on a hidden sheet. */
  readonly isHidden?: boolean;
}

export const filledCells = ({ cells }: Row): string[] => cells.map(({ text }) => text).filter(Boolean);
export const textOfRow = (row: Row): string => filledCells(row).join(' ').trim();

const TITLES = {
  number: /^(?:|no|nr|id|seq|order|number|step ?(?:no|number)|序号|编号)$/,
  action:
    /^(?:(?:action|activity|operation|task|instruction|procedure)s?|what|(?:操作|变更|实施|执行|步骤)(?:内容|步骤|项|描述)|操作|动作|任务)$/,
  description: /^(?:(?:step |task )?description|details|内容|描述)$/,
  step: /^(?:steps?|步骤)$/,
  target:
    /^(?:(?:target )?(?:node|host|server|machine)s?(?: ?name)?|targets?|where|ip|(?:操作|变更|目标|执行)?(?:对象|节点|主机名?|服务器)|目标)$/,
  command: /^(?:commands?|cmd|script|(?:操作|执行)?(?:命令|指令|脚本))$/,
  duration:
    /^(?:(?:est |estimated |expected )?duration(?: \w+)?|(?:est|estimated) time|minutes|how long|(?:预计)?(?:耗时|时长|用时)|预计时间)$/,
  date: /^(?:date|day|日期)$/,
  start: /^(?:start(?: time)?|time|when|(?:开始|计划|执行)?时间)$/,
  end: /^(?:(?:end|finish)(?: time)?|结束时间)$/,
  wait: /^(?:wait(?: after| time)?|pause|soak(?: time)?|interval|(?:等待|间隔|观察)(?:时间)?)$/,
  wave: /^(?:wave|round|批次)$/,
  parallel: /^(?:parallel|concurrent|(?:是否)?并行)$/,
  after: /^(?:depends on|dependency|dependencies|predecessors?|前置步骤|依赖)$/,
  check:
    /^(?:checks?|verify|verification|validation|gate|expected(?: result)?|success criteria|(?:验证|检查)(?:方法|方式|项|标准)?|预期结果)$/,
  rollback: /^(?:(?:roll ?back|back ?out)(?: \w+)?|undo|回[退滚].{0,2})$/,
  pace: /^(?:pace|batch(?: size)?|concurrency|mode|(?:执行)?方式|并发数?)$/,
  phase: /^(?:phase|stage|section|阶段)$/,
} as const;

export type Column = keyof typeof TITLES;
export type Columns = Readonly<Partial<Record<Column, number>>>;

const normalized = (title: string): string =>
  title
    .slice(0, 100)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[([/].*/s, '')
    .replaceAll(/[^\p{L}\d]+/gu, ' ')
    .trim();

export function titlesOf({ cells }: Row): Columns {
  const columns: Partial<Record<Column, number>> = {};
  for (const [index, { text }] of cells.entries()) {
    const title = normalized(text);
    const column = text && (Object.keys(TITLES) as Column[]).find((name) => TITLES[name].test(title));
    if (column) columns[column] ??= index;
  }
  return columns;
}

/** Undefined unless the titles alone show that the row is the header of a step table. */
export function columnsOf(row: Row): Columns | undefined {
  const columns = titlesOf(row);
  const number = columns.number ?? columns.step;
  const isSequence = (number ?? columns.start) !== undefined;
  const action = columns.action ?? (isSequence ? columns.description : undefined) ?? columns.step;
  if (action === undefined && (columns.command === undefined || !(isSequence || columns.target !== undefined))) return undefined;
  return { ...columns, ...(action !== undefined && { action }), ...(number !== undefined && { number }) };
}

/** The position of the header, or -1. A title row may hold a column title too, so the row with the most wins. */
export function headerIndex(rows: readonly Row[]): number {
  const first = rows.findIndex((row) => columnsOf(row));
  if (first < 0) return first;
  const widths = rows.slice(first, first + 10).map(headerWidth);
  return widths[0]! > 1 ? first : first + widths.indexOf(Math.max(...widths));
}

export const headerWidth = (row: Row | undefined): number => new Set(Object.values((row && columnsOf(row)) ?? {})).size;
