/** Adds a diagnosis to the findings of a report. */
import { overlaps } from '../../input/read/explain/problem.js';
import { type Finding, worstSeverity } from '../../model/finding.js';
import type { Attribution, Mistake } from '../../model/mistake.js';
import { type Place, placeKey } from '../../model/place.js';
import { identityText } from '../../model/wording.js';
import type { Diagnosis } from './diagnose.js';
import type { Diagnosed } from './diagnosed.js';

type About = Required<Pick<Finding, 'plan' | 'cluster'>>;

const keyOf = (finding: Finding): string => `${finding.rule} ${placeKey(finding.evidence[0].place)} ${identityText(finding)}`;

/** If it stands for its consequences, it is a note until the policy has settled those. */
function findingOf({ rule, message, step, mistake }: Diagnosed, about: About): Finding {
  const { consequences } = mistake;
  return {
    rule,
    severity: worstSeverity(consequences ?? []),
    meaning: 'harm',
    confidence: 'high',
    ...about,
    message,
    identity: step,
    evidence: [{ place: mistake.place, label: '' }],
    steps: [step],
    references: [],
    remediation: mistake.repair,
    mistake: consequences ? mistake : { ...mistake, isDerived: true },
  };
}

/** For a line that no reader has reported, such as a prompt. */
function questionFinding(place: Place, mistake: Mistake, about: About): Finding {
  const remediation = 'say what it waits for in a premortem: comment';
  const message = 'what this line waits for is unknown';
  return {
    rule: 'input/plan',
    severity: 'info',
    confidence: 'high',
    ...about,
    message,
    evidence: [{ place, label: '' }],
    references: [],
    remediation,
    mistake,
  };
}

/** `findings` may also be those of other plans and clusters. */
export function withDiagnosis(findings: readonly Finding[], { mistakes, attributed }: Diagnosis, about: About): Finding[] {
  const isOwn = ({ plan = about.plan, cluster = about.cluster }: Finding): boolean => plan === about.plan && cluster === about.cluster;
  const own = findings.filter(isOwn);
  const marks = new Map<string, Mistake>();
  const renamed = new Map<string, string>();
  const added: Finding[] = [];
  for (const one of mistakes) {
    const { unread, mistake } = one;
    for (const finding of one.findings) marks.set(keyOf(finding), mistake);
    if (one.findings.length > 0) continue;
    if (!unread) {
      added.push(findingOf(one, about));
      continue;
    }
    const atLine = [...own, ...added].filter(
      ({ rule, evidence }) => rule === 'input/plan' && evidence.some(({ place }) => overlaps(place, unread)),
    );
    const asked = atLine.find(({ doubt }) => doubt) ?? atLine[0];
    // A prompt or a poll that is no doubt is taken at its word, unless an outage depends on it.
    if (mistake.consequences && !asked?.doubt && worstSeverity(mistake.consequences) !== 'error') continue;
    const earlier = asked && (asked.mistake ?? marks.get(keyOf(asked)));
    const question: Mistake = { ...mistake, isQuestion: true };
    if (earlier) renamed.set(mistake.key, earlier.key);
    else if (asked) marks.set(keyOf(asked), question);
    else added.push(questionFinding(unread, { ...question, isDerived: true }, about));
    if (mistake.consequences && !mistake.isAboutReboot)
      added.push(
        findingOf({ ...one, mistake: { ...mistake, key: mistake.key.replace(/\?$/, ''), question: (earlier ?? question).key } }, about),
      );
  }
  const withCause = (one: Attribution): Attribution => ({ ...one, cause: renamed.get(one.cause) ?? one.cause });
  const causes = new Map(attributed.map(({ finding, attributions }) => [keyOf(finding), attributions.map(withCause)]));
  const marked = findings.map((finding) => {
    const mistake = isOwn(finding) && marks.get(keyOf(finding));
    const attributions = isOwn(finding) && causes.get(keyOf(finding));
    return mistake || attributions ? { ...finding, ...(mistake && { mistake }), ...(attributions && { attributions }) } : finding;
  });
  return [...marked, ...added];
}
