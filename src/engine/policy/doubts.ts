/** Names each unsettled doubt so that it can be accepted alone, and applies `failOnDoubt`. */
import { counts } from '../../model/decision.js';
import { isGeneral } from '../../model/doubt.js';
import type { Finding } from '../../model/finding.js';
import { fnv1a } from '../../model/fnv1a.js';
import type { Timeline } from '../../model/timeline.js';
import { identityText } from '../../model/wording.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { harmsAfterPolicy } from '../decision/decide.js';
import { isAbout } from '../decision/doubt-scope.js';
import { identityOf } from '../judge/findings/fingerprint.js';
import type { Place } from '../../model/place.js';
import { isAboutStep } from '../../model/coverage.js';
import type { Locate } from '../../source/source.js';

/** A lower severity gives no reason, and so settles no doubt. A toleration does. */
function isUnsettled(finding: Finding, timelines: readonly Timeline[]): boolean {
  const { doubt, severity } = finding;
  if (!doubt) return severity === 'warning';
  return isGeneral(doubt) || timelines.some((timeline) => harmsAfterPolicy({ ...finding, severity: 'warning' }, timeline).some(counts));
}

/** The text of the input, without credentials. */
export interface MaskedLines {
  readonly locate: Locate;
  readonly line: (file: string, n: number) => string | undefined;
}

function textAt(place: Place, sources: MaskedLines): string {
  const { line, endLine } = sources.locate(place);
  return Array.from({ length: endLine - line + 1 }, (_, index) => sources.line(place.file, line + index)?.trim()).join('\n');
}

interface DoubtPolicy {
  readonly timelines: readonly Timeline[];
  readonly sources: MaskedLines;
  readonly fails: boolean;
}

/** A doubt about the cluster has one id in all plans and commands. The id of a doubt about a step changes with the text of that step. */
function idOf(finding: Finding, { timelines, sources }: DoubtPolicy): string {
  const { rule, plan, cluster, doubt, evidence } = finding;
  if (!doubt) return fnv1a(identityOf(finding));
  const [{ place }] = evidence;
  const isInPlan =
    isAboutStep(finding) || (plan !== undefined && isGeneral(doubt) && timelines.some(({ planFile }) => planFile === place.file));
  const subject = isInPlan ? [plan, textAt(place, sources)] : [cluster, doubt.downtime && doubt.workloads];
  return fnv1a(JSON.stringify([rule, withoutSecrets(identityText(finding)), subject]));
}

/** Gives an unsettled doubt or condition its id, and makes it an error if the policy `fails` on doubts. Other findings stay as they are. */
export function withDoubtPolicy(finding: Finding, policy: DoubtPolicy): Finding {
  const { timelines, fails } = policy;
  const { doubt, conditions, severity, ruled = severity } = finding;
  if (!doubt && !conditions) return finding;
  const own = timelines.filter((timeline) => isAbout(timeline, finding));
  if (!isUnsettled(finding, own)) return finding;
  const named = { ...finding, doubtId: idOf(finding, policy) };
  return fails && severity !== 'error' ? { ...named, severity: 'error', ruled, isRaised: true } : named;
}
