/** The item with which a text report leads. */
import { normalize } from 'node:path';
import { type Kind, kindOfRule } from './mistake-rules.js';

export interface Item {
  readonly rule: string;
  readonly file?: string;
  readonly line?: number;
}

export interface Expected {
  readonly kind: Kind;
  readonly file: string;
  /** The lines of the edited file that are equally right. */
  readonly lines: readonly number[];
}

/** The first error or warning. It has no location if the next item comes before one. */
export function firstItem(report: string): Item | undefined {
  const [, rule, body] = report.split(/^(?:error|warning)\[([^\]\n]+)\]/m);
  if (rule === undefined) return undefined;
  const location = /-->\s+(.+?):(\d+)/.exec(body);
  return location ? { rule, file: location[1], line: Number(location[2]) } : { rule };
}

export function isExpected(item: Item | undefined, { kind, file, lines }: Expected): boolean {
  if (item?.file === undefined) return false;
  return kindOfRule(item.rule) === kind && normalize(item.file) === normalize(file) && lines.includes(item.line);
}
