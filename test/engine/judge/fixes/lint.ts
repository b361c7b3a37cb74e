import * as assert from 'uvu/assert';
import { check } from '../../../../src/check.js';
import { isManifestRule } from '../../../../src/engine/judge/manifests/judge.js';
import type { Rule } from '../../../../src/engine/judge/rule/rule.js';
import { applyAlone } from '../../../../src/gitops/desired/graph.js';
import { manifestHazards } from '../../../../src/gitops/merge/hazards.js';
import { objectsIn } from '../../../../src/input/read/desired-object.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { sumOf } from '../../../../src/model/collections.js';
import { type Edit, FILE_HEADER } from './case.js';

const RANKS = { info: 1, warning: 2, error: 3 };
const ENDLESS = 1e9;

export const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ').trim();
export const edited = (text: string, edits: readonly Edit[]) => edits.reduce((result, edit) => edit(result), text);

/** What one rule reports about a case. `rank` is that of the worst severity, and 0 without a finding. */
export function lint(rule: Rule, text: string) {
  const parts = ['case.yaml', ...text.split(FILE_HEADER)];
  const inputs = parts.flatMap((file, index) => (index % 2 === 0 ? parseInput({ file, text: parts[index + 1] }) : []));
  const { findings, timelines } = isManifestRule(rule)
    ? { findings: [...inputs[0].problems, ...manifestHazards(applyAlone(objectsIn(inputs[0])), undefined, [rule])], timelines: [] }
    : check(inputs, [rule], { changes: false, skipsHiddenHarms: true }).report;
  const own = findings.filter((finding) => finding.rule === rule.id);
  // A finding must not vanish because the input is invalid, names nothing or lacks a fact.
  const flaws = findings.filter(
    (one) => !own.includes(one) && (one.severity === 'error' || one.missing || ['input/reference', 'input/rule'].includes(one.rule)),
  );
  assert.ok(flaws.length === 0, flaws.map(({ message }) => message).join('; '));
  const impacts = own.flatMap((finding) => finding.impacts ?? []).map((index) => timelines[0].impacts[index]);
  return {
    rank: Math.max(0, ...own.map(({ severity }) => RANKS[severity])),
    harm: sumOf(impacts, ({ from, to, fraction, nodes }) => ((to ?? ENDLESS) - from) * fraction * Math.max(nodes, 1)),
    advice: oneLine(own.map(({ remediation }) => remediation).join(' ')),
    messages: own.map(({ severity, message }) => `${severity}: ${message}`).join('; '),
    stuck: timelines[0]?.stuck?.why,
  };
}
