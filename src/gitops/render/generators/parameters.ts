/** Puts the parameters of an ApplicationSet into its templates: `Replace` in argoproj/argo-cd `applicationset/utils/utils.go`. */
import { type Json, valueAt, valueAtKeys } from '../../../model/values.js';

/** Argo CD may well generate Applications, but which ones is unknown. The message continues "the ApplicationSet". */
export class NotExpanded extends Error {}

/** Only a server or the cluster knows the parameters. */
export class UnknownParameters extends NotExpanded {}

export interface Dialect {
  readonly isGo: boolean;
  /** The option `missingkey=error` is set. */
  readonly isStrict: boolean;
}

export const PARAMETER = /\{\{\s*\.?([\w./[\]-]+)\s*\}\}/g;
const TAG = /\{\{\s*([^\s{}.][^\s{}]*)\s*\}\}/g;
const FIELD = /\{\{\s*(?:\.(\w+(?:\.\w+)*)|index \.((?:\w+\.)?path\.segments) (\d+))\s*\}\}/g;

export const parameterOf = (parameters: Json, name: string): unknown =>
  parameters[name] ?? valueAtKeys(parameters, name.split('.')) ?? undefined;

/** Go prints a larger number with an exponent. */
const isPlain = (value: unknown): boolean =>
  typeof value === 'string' || (typeof value !== 'object' && /^(?:true|false|-?\d{1,6}(?:\.\d{1,4})?)$/.test(String(value)));

/** Inserts the parameters that are known. A Go template that does more than insert fields stays as it is. */
export function fill(text: string, parameters: Json, { isGo }: Dialect): string {
  const print = (value: unknown, whole: string): string => (isPlain(value) ? String(value) : whole);
  if (!isGo) return text.replace(TAG, (whole, name: string) => print(parameterOf(parameters, name), whole));
  if (text.replace(FIELD, '').includes('{{')) return text;
  return text.replace(FIELD, (whole, name: string | undefined, list: string, index: string) => {
    if (name === undefined) return print((valueAt(parameters, list) as unknown[] | undefined)?.[Number(index)], whole);
    // The label of a cluster that was inferred from a path has a flat key.
    return print(name.startsWith('metadata.') ? parameterOf(parameters, name) : valueAt(parameters, name), whole);
  });
}
