import type { Checked } from '../../engine/judge/checked.js';
import { check } from '../../check.js';
import { isManifestRule } from '../../engine/judge/manifests/judge.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import { describeDuration, milliseconds } from '../../model/duration.js';
import type { Node } from '../../model/inventory.js';
import { matchesWildcard as fitsPattern } from '../../model/pattern.js';
import { type Impact } from '../../model/timeline.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { applyAlone } from '../../gitops/desired/graph.js';
import { objectsIn } from '../../input/read/desired-object.js';
import { parseInput } from '../../input/read/parse.js';
import type { CaseFailure, CaseOutcome } from '../../report/rules/test-results.js';
import { locator } from '../../source/location.js';
import { didYouMean } from '../../source/nearest.js';
import { manifestHazards } from '../../gitops/merge/hazards.js';
import { isGapFinding } from '../../input/runbooks/plan/gaps.js';

/** A rule's test case. `bad*.yaml` must trigger it at the lines marked `# <-`, and `good*.yaml` must not. */
export interface RuleCase {
  readonly rule: string;
  readonly file: string;
  readonly text: string;
}

const isBad = (file: string): boolean => /(^|\/)bad[^/]*$/.test(file);

/** The case of a rule over manifests consists of manifests. */
function checkCase(file: string, text: string, rule: Rule): Checked {
  const parsed = parseInput({ file, text });
  const checked = check([parsed], [rule], { skipsHiddenHarms: true });
  if (!isManifestRule(rule)) return checked;
  const findings = [...parsed.problems, ...manifestHazards(applyAlone(objectsIn(parsed)), undefined, [rule])];
  return { ...checked, report: { ...checked.report, findings } };
}

/**
 * Runs one test case of a rule: compares findings with the marks, and checks unknown facts and timing comments. Never throws on bad input.
 */
export function runCase({ rule: id, file, text }: RuleCase, rule: Rule): CaseOutcome {
  // The warnings about a custom rule are printed once, and fail no case.
  const withoutWarnings = rule.warnings ? { ...rule, warnings: [] } : rule;
  const { report, sources, simulated } = checkCase(file, text, withoutWarnings);
  const locate = locator(sources);
  const lineOf = (place: Parameters<typeof locate>[0]) => locate(place).line;
  const marked = text.split('\n').flatMap((line, i) => (line.includes('# <-') ? [i + 1] : []));
  const found = report.findings.filter((finding) => finding.rule === id);
  // A good case may have an outage that is only an info.
  const counted = isBad(file) || !id.startsWith('outage/') ? found : found.filter(({ severity }) => severity !== 'info');
  const blamed = [...new Set(counted.map(({ evidence }) => lineOf(evidence[0].place)))].sort((a, b) => a - b);
  const failures: CaseFailure[] = [];
  // A note about an unrecognized command does not invalidate a case.
  const relevant = report.findings
    .filter(({ rule: by, severity }) => by !== 'input/plan' || severity !== 'info')
    .filter((finding) => !isGapFinding(finding, report.timelines));
  for (const { rule: by, message, evidence, missing } of relevant)
    if (by.startsWith('input/') && (by !== 'input/unknown' || missing !== undefined))
      failures.push({
        line: lineOf(evidence[0].place),
        message: by === 'input/unknown' ? `the rule cannot evaluate this case: ${message}` : message,
        here: true,
        ...(by === 'input/rule' && rule.source && { in: { file: rule.source.file, text: rule.source.text } }),
      });
  if (report.timelines.length !== 1 && !isManifestRule(rule))
    failures.push({
      line: 1,
      message: `a case needs one inventory and one plan, but this one produces ${report.timelines.length} timelines`,
      here: false,
    });
  for (const line of marked)
    if (!blamed.includes(line)) failures.push({ line, message: 'marked, but the rule reports nothing here', here: true });
  for (const line of blamed)
    if (!marked.includes(line)) {
      const reported = counted.find(({ evidence }) => lineOf(evidence[0].place) === line)!.message;
      failures.push({ line, message: `not marked, but the rule reports: ${reported}`, here: true });
    }
  if (isBad(file) && marked.length === 0)
    failures.push({ line: 1, message: 'a bad case must mark the line of the first blame entry with # <-', here: false });
  const impacts = report.timelines[0]?.impacts ?? [];
  const nodes = simulated[0]?.inventory.nodes ?? [];
  for (const [i, line] of text.split('\n').entries()) {
    const wanted = /^\s*# at (.+)$/.exec(line)?.[1];
    const wrong = wanted === undefined ? undefined : timingMismatch(wanted, impacts, nodes);
    if (wrong !== undefined) failures.push({ line: i + 1, message: wrong, here: true });
  }
  return { failures: failures.sort((a, b) => a.line - b.line), marked, blamed };
}

/**
 * Why a timing comment does not hold, or undefined if it does. `9m10s: dns-resolution, worker-*, 26m to 30m` expects an impact of that
 * kind and start, on a matching node, workload or member, with that duration. `until restarted` expects an endless one.
 */
function timingMismatch(text: string, impacts: readonly Impact[], nodes: readonly Node[]): string | undefined {
  const parts = /^(\S+):\s*([^,]+?)\s*(?:,\s*(.*))?$/.exec(text.trim());
  const at = parts ? milliseconds(parts[1]!) : undefined;
  if (!parts || at === undefined) return 'expected a comment such as: # at 9m10s: dns-resolution, worker-*, 26m to 30m';
  const rest = (parts[3] ?? '')
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
  const span = rest.length > 0 ? lengthOf(rest.at(-1)!) : undefined;
  const pattern = span ? (rest.length > 1 ? rest[0] : undefined) : rest[0];
  if (!(IMPACT_KINDS as readonly string[]).includes(parts[2]!))
    return `there is no impact "${parts[2]}"${didYouMean(parts[2]!, IMPACT_KINDS)}`;
  const ofKind = withMergedIntervals(impacts.filter(({ kind }) => kind === parts[2]));
  if (ofKind.length === 0)
    return `no ${parts[2]} is predicted${impacts.length === 0 ? '' : `; there is ${[...new Set(impacts.map(({ kind }) => kind))].join(', ')}`}`;
  const then = ofKind.filter(({ from }) => Math.round(from / 1000) === Math.round(at / 1000));
  if (then.length === 0)
    return `no ${parts[2]} begins then; one begins at ${[...new Set(ofKind.map(({ from }) => describeDuration(from)))].join(', ')}`;
  const whom = pattern === undefined ? then : then.filter((impact) => hits(impact, pattern, nodes));
  if (whom.length === 0) return `${parts[2]} begins then but does not affect ${pattern}; it affects ${then.map(namesOf).join('; ')}`;
  if (!span) return undefined;
  const { least, most } = span;
  if (whom.some(({ from, to }) => (to === null ? most === null : most !== null && to - from >= least && to - from <= most)))
    return undefined;
  return `it lasts ${whom.map(({ from, to }) => (to === null ? 'until restarted' : describeDuration(to - from))).join(', ')}`;
}

/** The impacts of one kind, plus each run of adjacent ones with the same target, which reports print as one outage. */
function withMergedIntervals(impacts: readonly Impact[]): readonly Impact[] {
  const whom = ({ target, class: shared, names }: Impact) => JSON.stringify([target, shared, names]);
  const merged: Impact[] = [];
  for (const impact of impacts.toSorted((a, b) => a.from - b.from)) {
    const index = merged.findLastIndex((one) => whom(one) === whom(impact) && (one.to === null || impact.from <= one.to));
    const last = merged[index];
    if (!last) merged.push(impact);
    else merged[index] = { ...last, to: last.to === null || impact.to === null ? null : Math.max(last.to, impact.to) };
  }
  return [...impacts, ...merged.filter((one) => !impacts.includes(one))];
}

/** `26m to 30m`, `26m`, `until restarted`. */
function lengthOf(text: string): { readonly least: number; readonly most: number | null } | undefined {
  if (text === 'until restarted') return { least: 0, most: null };
  const [least, most] = text.split(' to ').map(milliseconds);
  return least === undefined ? undefined : { least, most: most ?? least };
}

/** The number of group members whose names are matched. */
const MAX_MEMBERS = 1000;

/** Whether a name matches the target or a node of an impact. If its nodes are not named, the nodes of its class are used. */
function hits(impact: Impact, pattern: string, nodes: readonly Node[]): boolean {
  const named = [impact.target, ...(impact.names ?? []), ...(impact.owners ?? []), ...Object.values(impact.class)].filter(
    (name) => name !== undefined,
  );
  const fitsName = (name: string) => fitsPattern(name, pattern);
  if (named.some(fitsName)) return true;
  if (impact.names !== undefined || impact.target !== undefined) return false;
  const fits = (node: Node): boolean =>
    CLASS.every((field) => impact.class[field] === undefined || node[field] === undefined || node[field] === impact.class[field]);
  return nodes
    .filter(fits)
    .some(({ name, count }) =>
      count === undefined
        ? fitsName(name)
        : Array.from({ length: Math.min(count, MAX_MEMBERS) }, (_, i) => `${name}-${i + 1}`).some(fitsName),
    );
}

/** The class keys that describe nodes. */
const CLASS = [
  'kubeProxyVersion',
  'kubeletVersion',
  'kubeProxyBackend',
  'kubeletBackend',
  'loadBalancer',
  'kubeProxyMode',
  'zone',
] as const;

const namesOf = ({ target, names, class: shared }: Impact): string =>
  [target, ...(names ?? Object.values(shared))].filter(Boolean).join(', ') || 'unnamed nodes';
