/** The parameters of an ApplicationSet, in templates that only insert them. */
import { type Json, valueAt } from '../../../model/values.js';

export const PARAMETER = /\{\{\s*\.?([\w./[\]-]+)\s*\}\}/g;

export function fill(text: string, parameters: Json): string {
  const uniform = text.replace(/index \.path\.segments (\d+)/g, 'path[$1]');
  return uniform.replace(PARAMETER, (whole, name: string) => String(parameterOf(parameters, name) ?? whole));
}

export const parameterOf = (parameters: Json, name: string): unknown => parameters[name] ?? valueAt(parameters, name);
