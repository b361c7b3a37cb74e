/** What the id of a doubt or finding is bound to. It never depends on the wording of a message, or on a credential. */
import { withoutPodNames } from '../../input/runbooks/content/names.js';
import { stepUses, usesAt, stepContent } from '../../input/runbooks/content/step-uses.js';
import { countBy } from '../../model/collections.js';
import { literalPattern } from '../../model/command-pattern.js';
import type { Concern } from '../../model/concern.js';
import { isAboutStep } from '../../model/coverage.js';
import { type DoubtContent, type Doubt, isGeneral } from '../../model/doubt.js';
import { type ReportedFinding, placesOf } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import type { Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { widestUse } from '../../model/use.js';
import { identityText } from '../../model/wording.js';
import { significantText } from '../../source/secrets/significant.js';
import { concernId, ERROR_MARK } from './concern-id.js';
import { type MaskedLines, textAt } from './masked-lines.js';

/** Where a finding comes from. */
export interface FindingOrigin {
  readonly sources: MaskedLines;
  readonly timeline?: Timeline | undefined;
  readonly inventory?: Inventory | undefined;
  /** Absent for a single drain or wave, whose steps differ from those of the next. */
  readonly plan?: Plan | undefined;
}

const TIMES = /\bT\+\w+|~\d+|\b(?:\d+(?:ms|[hms]))+\b/g;
const COUNTS = /(?<![\w.-])\d+(?: nodes?)?(?![\w.-])/g;

const stepIdsOf = memoize(({ steps }: Timeline) => new Set(steps.flatMap(({ id, step }) => [id, step.id])));

/** The identity of a finding without what a harmless edit changes: times, and the names of steps and pods. */
function identitiesOf(finding: ReportedFinding, { timeline, inventory, plan }: FindingOrigin): string[] {
  const identities = finding.mergedIdentities ?? [identityText(finding)];
  if (!timeline || !inventory) return [...identities];
  return identities.map((identity) => {
    const words = identity.replaceAll(TIMES, '').split(/[\s,:;()]+/);
    const text = words.filter((word) => !stepIdsOf(timeline).has(word)).join(' ');
    return withoutPodNames(plan ? text : text.replaceAll(COUNTS, ''), inventory);
  });
}

/** The steps of a finding. If the plan is stuck at one of them, the finding also hides all later steps. */
function stepsOf({ steps = [], evidence }: ReportedFinding, { timeline, inventory, plan }: FindingOrigin): ReturnType<typeof stepUses> {
  if (!timeline || !inventory || !plan) return [];
  if (steps.length === 0) return usesAt(evidence[0].place, { plan, inventory });
  const all = stepUses(plan, inventory);
  if (timeline.stuck && steps.includes(timeline.stuck.step)) return all;
  const ids = new Set(steps.map((id) => id.replace(/(?:#\d+)+$/, '')));
  return all.filter(([{ id }]) => ids.has(id));
}

function contentOfRule(finding: ReportedFinding, origin: FindingOrigin): DoubtContent {
  const { targets = [], evidence } = finding;
  const steps = stepsOf(finding, origin);
  const fields = steps.flatMap(([step]) => stepContent(step)).map((text) => withoutPodNames(text, origin.inventory!));
  const ofGeneratedStep = isAboutStep(finding) && !origin.plan ? [textAt(evidence[0].place, origin.sources)] : [];
  return {
    subject: '',
    texts: [...identitiesOf(finding, origin), ...fields, ...ofGeneratedStep, ...targets.map((name) => `target ${name}`)],
    use: widestUse(steps.map(([, use]) => use)),
  };
}

/** A doubt about the cluster has one id in all plans and commands. The lines of a dump change with each snapshot, unlike those of a setting. */
function contentOfCluster(finding: ReportedFinding, { workloads = [], downtime, dataLoss }: Doubt, origin: FindingOrigin): DoubtContent {
  const { sources, inventory } = origin;
  const identity = inventory ? withoutPodNames(identityText(finding), inventory) : identityText(finding);
  const settings = placesOf(finding).filter(({ pointer }) => pointer.startsWith('/#'));
  const members = (downtime ?? dataLoss) ? workloads : [];
  return { subject: '', texts: [identity, ...members, ...settings.map((place) => textAt(place, sources))] };
}

const isInPlan = (finding: ReportedFinding): boolean => isAboutStep(finding) || (finding.plan !== undefined && isGeneral(finding.doubt!));

/** Whether a finding is a doubt about its cluster, whatever the plan. */
export const isOfCluster = (finding: ReportedFinding): boolean =>
  finding.doubt !== undefined && !finding.doubt.content && !isInPlan(finding);

function contentOf(finding: ReportedFinding, origin: FindingOrigin): DoubtContent {
  if (isOfCluster(finding)) return contentOfCluster(finding, finding.doubt!, origin);
  return finding.doubt?.content ?? contentOfRule(finding, origin);
}

/** Many doubts are bound to the same files. */
const hiddenText = memoizePerKey((sources: MaskedLines, text: string) => significantText(sources.mask(text)));

const WORD = /[\p{L}\d]+/gu;

/** The words of a text that its masked form has less often. */
function maskedWords(text: string, masked: string): string[] {
  const [all, kept] = [text, masked].map((one) => countBy(one.match(WORD) ?? [], (word) => word));
  return [...all!].flatMap(([word, count]) => (count > (kept!.get(word) ?? 0) && /^\p{L}{3,}$/u.test(word) ? word : []));
}

/** The id of a doubt, or of a finding that has no target. Unknown work can also be written as its commands and the id of the rest. */
export function idOfFinding(finding: ReportedFinding, origin: FindingOrigin): Ids & Pick<Concern, 'idsWithNode'> {
  const content = contentOf(finding, origin);
  const own = idsOfContent(content, finding, origin);
  if (!content.namedOrigins) return own;
  const named = idsOfContent({ ...content, origins: content.namedOrigins }, finding, origin);
  return { ...own, idsWithNode: { whole: named.id, inWords: named.inWords?.doubt } };
}

type Ids = { readonly id: string } & Pick<Concern, 'inWords'>;

function idsOfContent(content: DoubtContent, finding: ReportedFinding, origin: FindingOrigin): Ids {
  const { rule, plan, doubt, severity, ruled = severity } = finding;
  const { subject, texts, inWords, origins = [], use = widestUse([]) } = content;
  const hide = (text: string): string => (text === ERROR_MARK ? text : hiddenText(origin.sources, text));
  const ownPlan = doubt && isInPlan(finding) ? plan : undefined;
  const marks = doubt !== undefined && ruled === 'error' ? [ERROR_MARK] : [];
  const shared = [...origins.map((text) => `from ${text}`), ...marks];
  const idOf = (own: readonly string[]): string =>
    concernId(JSON.stringify([rule, ownPlan, hide(subject)]), [...own, ...shared].map(hide), use);
  const id = idOf(texts);
  if (!inWords) return { id };
  const credentials = new Set(inWords.resolved.flatMap((text) => maskedWords(text, origin.sources.mask(text))));
  const withoutCredentials = (text: string): string => hide(text).replaceAll(WORD, (word) => (credentials.has(word) ? '**' : word));
  const commands = [...new Set(inWords.commands.map((text) => literalPattern(withoutCredentials(text).replaceAll('**', '<hidden>'))))];
  return { id, inWords: { command: commands.length === 1 ? commands[0]! : commands, doubt: idOf(inWords.texts) } };
}
