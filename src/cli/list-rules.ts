import { compareText } from '../model/compare-text.js';
import type { Description } from '../model/rule-description.js';
import { catalogue } from '../report/rules/catalogue.js';
import type { Values } from './command.js';
import { note, writeOutput, outputCapabilities } from './output.js';
import { terminal } from './terminal/streams.js';
import type { Rule } from '../engine/judge/rule/rule.js';
import { locationOf } from '../source/location.js';

/** Prints one line per rule, sorted by id and truncated to the terminal's width. */
export function listRules(rules: readonly Description[], values: Values): void {
  const sorted = rules.toSorted((a, b) => compareText(a.id, b.id)).map((rule) => ({ ...rule, severity: rule.grade }));
  const columns = (values.output === undefined ? terminal('stdout')?.columns : undefined) ?? Infinity;
  writeOutput(catalogue(sorted, outputCapabilities(values), columns), values.output);
}

/** Prints the mistakes in rules that have loaded all the same. */
export function printRuleWarnings(rules: readonly Rule[]): void {
  for (const { source, warnings } of rules) {
    if (!source || !warnings) continue;
    for (const { message, place } of warnings) {
      const { file, line, column } = locationOf(source, source.locate(place.pointer));
      note(`${file}:${line}:${column}: warning: ${message}`);
    }
  }
}
