import type { Description } from '../engine/judge/rule/describe.js';
import { compareText } from '../model/compare-text.js';
import { catalogue } from '../report/rules/catalogue.js';
import type { Values } from './command.js';
import { writeOutput, outputCapabilities } from './output.js';
import { terminal } from './terminal/streams.js';

/** Prints one line per rule, sorted by id and truncated to the terminal's width. */
export function listRules(rules: readonly Description[], values: Values): void {
  const sorted = rules.toSorted((a, b) => compareText(a.id, b.id)).map((rule) => ({ ...rule, severity: rule.grade }));
  const columns = (values.output === undefined ? terminal('stdout')?.columns : undefined) ?? Infinity;
  writeOutput(catalogue(sorted, outputCapabilities(values), columns), values.output);
}
